using Orleans.Dashboard;

namespace Actors.Api.Hosting;

/// <summary>Serves the Orleans dashboard (silos, grains, calls and reminders) to administrators.</summary>
internal static class Dashboard
{
    private const string Prefix = "/orleans";

    /// <summary>
    /// The dashboard routes that are not served. /GrainState would reveal signing keys and personal data, and /Trace
    /// would show logs with their secrets unmasked.
    /// </summary>
    private static readonly PathString[] s_blockedPaths = [$"{Prefix}/GrainState", $"{Prefix}/Trace"];

    public static void MapDashboard(this IEndpointRouteBuilder app)
    {
        var dashboard = new Lazy<RequestDelegate>(() => Build(app));
        app.MapGet($"{Prefix}/{{**path}}", (RequestDelegate)(http => ServeAsync(http, dashboard)))
            .RequireScope(Scopes.Admin)
            .WithBasicChallenge()
            .ExcludeFromDescription();
    }

    /// <summary>
    /// Builds the dashboard's request pipeline. It is called on the first request, because building the pipeline at
    /// startup would cost 0.6 s and 60 MB.
    /// </summary>
    private static RequestDelegate Build(IEndpointRouteBuilder app)
    {
        var branch = app.CreateApplicationBuilder();
        branch.UseRouting();
        branch.UseEndpoints(endpoints => endpoints.MapOrleansDashboard(Prefix).ExcludeFromDescription());
        return branch.Build();
    }

    private static async Task ServeAsync(HttpContext http, Lazy<RequestDelegate> dashboard)
    {
        if (s_blockedPaths.Any(path => http.Request.Path.StartsWithSegments(path, StringComparison.OrdinalIgnoreCase)))
        {
            http.Response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }

        http.SetEndpoint(null);
        try
        {
            await dashboard.Value(http);
        }
        catch (Exception exception)
            when (exception is not OperationCanceledException
                && !Outages.IsOutage(exception)
                && !http.Response.HasStarted
            )
        {
            // The dashboard throws if a route value is invalid. Respond with 404 instead of 500.
            http.Response.StatusCode = StatusCodes.Status404NotFound;
        }
    }
}
