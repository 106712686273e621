using System.CommandLine;
using Actors.Api.Reports;
using Actors.Api.Samples;
using Actors.Api.StaffConsole.Administration;
using Actors.Api.StaffConsole.Meetings;
using Microsoft.AspNetCore.OpenApi;

namespace Actors.Api.Meetings;

/// <summary>Registers the services, middleware and endpoints for meetings in the API process.</summary>
public sealed class MeetingsApiModule : IApiModule
{
    private const string Prefix = "/bbb";

    public IGrainModule Grains { get; } = new MeetingsGrainModule();

    public ModuleAccess Access => MeetingScopes.Access;

    public IEnumerable<Command> Commands => [new CheckStatusCommand()];

    public IReadOnlyList<SettingTopic> SettingTopics => MeetingsSettingTexts.Topics;

    public IReadOnlyList<AuditAction> AuditActions => AuditAction.ListDeclaredIn(typeof(MeetingAudit));

    public void AddServices(IServiceCollection services)
    {
        services.AddValidation();
        services.AddSingleton<IModuleSample, MeetingsSample>();
        services.AddSingleton<IModuleReport, MeetingsReport>();
        services.AddSingleton<IStartPageCard, MeetingsStartPageCard>();
        services.ConfigureAll<OpenApiOptions>(options => options.AddSchemaTransformer(new MeetingSchemaTransformer()));
        services
            .AddSingleton(new ApiTopic("meetings"))
            .AddSingleton<MeetingService>()
            .AddSingleton<MeetingLinkService>()
            .AddSingleton<MeetingStaffService>()
            .AddSingleton<HostService>()
            .AddSingleton<IDepartureContributor, HostDeparture>()
            .AddSingleton<RecordingService>()
            .AddSingleton<BbbServerService>()
            .AddHostedService<ServerWatch>()
            .AddSingleton(new ErrorFormatPath(Prefix, new BbbEnvelope()));
        services.AddMeetingsConsole();
        services.AddMeetingsOperations();
    }

    /// <summary>
    /// Allows any website to call the <c>is-running</c> endpoint (CORS). That endpoint needs no credentials besides the
    /// meeting's GUID.
    /// </summary>
    public void UseCors(WebApplication app) =>
        app.UseWhen(
            static context =>
                context.Request.Path.StartsWithSegments(Prefix, StringComparison.OrdinalIgnoreCase)
                && context.Request.Path.Value!.TrimEnd('/').EndsWith("/is-running", StringComparison.OrdinalIgnoreCase),
            static branch =>
                branch.UseCors(static policy =>
                    policy.AllowAnyOrigin().WithMethods("GET").AllowAnyHeader().WithExposedHeaders("Retry-After")
                )
        );

    public void MapEndpoints(IEndpointRouteBuilder app)
    {
        var routes = app.MapGroup("").WithTags("Meetings");
        routes.MapMeetings();
        routes.MapBbbServers();
        routes.MapLobby();
        routes.MapJoinRefusals();
        routes.MapSampleRoom();

        var protocol = routes
            .MapGroup(Prefix + "/{slug}/meeting")
            .AsForeignProtocol()
            .WithMetadata(new BbbEnvelope(), BbbEnvelope.ResponseMetadata)
            .AddEndpointFilter(PasserelleErrors.AdaptAsync);
        protocol.MapPasserelleMeetings();
        protocol.MapPasserelleLinks();
        protocol.MapPasserelleRecordings();
        protocol.MapJoins();
        app.MapLimitedHub<MeetingsHub>(
            "/hubs/meetings",
            http => $"{MeetingsHub.FindMeetingId(http)}",
            isAnonymous: true
        );
    }
}
