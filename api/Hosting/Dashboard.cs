using Orleans.Dashboard;

namespace Actors.Api.Hosting;

/// <summary>Orleans' own dashboard, for administrators: silos, grains, calls and reminders.</summary>
internal static class Dashboard
{
    private const string Prefix = "/orleans";

    /// <summary>What grains store holds signing keys and people's data, and the logs what the console masks.</summary>
    private static readonly PathString[] s_closed = [$"{Prefix}/GrainState", $"{Prefix}/Trace"];

    public static void MapDashboard(this WebApplication app)
    {
        var dashboard = new Lazy<RequestDelegate>(() => Build(app));
        app.MapGet($"{Prefix}/{{**path}}", (RequestDelegate)(http => ServeAsync(http, dashboard)))
            .RequireScope(Scopes.Admin)
            .AsksForPassword()
            .ExcludeFromDescription();
    }

    /// <summary>
    /// Routes of its own, built when somebody asks: ASP.NET Core compiles the package's handlers at run time, which would cost each
    /// start 0.6 s and 60 MB.
    /// </summary>
    private static RequestDelegate Build(IApplicationBuilder app)
    {
        var branch = app.New();
        branch.UseRouting();
        branch.UseEndpoints(endpoints => endpoints.MapOrleansDashboard(Prefix).ExcludeFromDescription());
        return branch.Build();
    }

    private static async Task ServeAsync(HttpContext http, Lazy<RequestDelegate> dashboard)
    {
        if (s_closed.Any(path => http.Request.Path.StartsWithSegments(path, StringComparison.OrdinalIgnoreCase)))
        {
            http.Response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }

        http.SetEndpoint(null);
        try
        {
            await dashboard.Value(http);
        }
        catch (Exception failure)
            when (failure is not OperationCanceledException && !Outages.Include(failure) && !http.Response.HasStarted)
        {
            // it does not look at addresses before it uses them
            http.Response.StatusCode = StatusCodes.Status404NotFound;
        }
    }
}
