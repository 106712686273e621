namespace Actors.Api.Meetings;

/// <summary>The front of meetings.</summary>
internal static class MeetingsExtensions
{
    private const string Prefix = "/bbb";

    public static void AddMeetingsServices(this IServiceCollection services) =>
        services
            .AddConferences()
            .AddSingleton<MeetingService>()
            .AddSingleton<BbbServerService>()
            .AddSingleton(new ErrorShapePath(Prefix, new Envelope()));

    /// <summary>Pages of any site may ask whether a meeting runs: its guid is all that they need.</summary>
    public static void UseMeetingsOrigins(this WebApplication app) =>
        app.UseWhen(
            static context =>
                context.Request.Path.StartsWithSegments(Prefix, StringComparison.OrdinalIgnoreCase)
                && context.Request.Path.Value!.TrimEnd('/').EndsWith("/is-running", StringComparison.OrdinalIgnoreCase),
            static branch =>
                branch.UseCors(static policy =>
                    policy.AllowAnyOrigin().WithMethods("GET").AllowAnyHeader().WithExposedHeaders("Retry-After")
                )
        );

    public static void MapMeetingsEndpoints(this WebApplication app)
    {
        var routes = app.MapGroup("").WithTags("Meetings");
        var meetings = routes.MapGroup(Prefix + "/{slug}/meeting").WithMetadata(new Envelope());
        meetings.MapMeetings();
        meetings.MapJoins();
        meetings.MapLinks();
        routes
            .MapGet("/api/meetings/servers", CheckAsync)
            .RequireScope(Scopes.MeetingsRead)
            .WithName("checkMeetingServers")
            .WithSummary("Tries the BigBlueButton servers: address, secret, clock; and says what to do.")
            .Produces<IReadOnlyList<ServerCheck>>();
        routes.MapMeetingStaff();
        routes.MapLobby();
        app.MapLimitedHub<MeetingsHub>("/hubs/meetings");
    }

    private static async Task<IResult> CheckAsync(Caller caller, MeetingService meetings, HttpContext http)
    {
        return Results.Ok(await meetings.CheckServersAsync(caller, http.RequestAborted));
    }
}
