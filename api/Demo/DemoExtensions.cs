using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Api.Demo;

/// <summary>
/// Registers the simulated BigBlueButton server and simulated Web Push devices. They are available only in single-node
/// mode.
/// </summary>
internal static class DemoExtensions
{
    /// <summary>Adds the demo services.</summary>
    /// <param name="servesHttp">True if this process serves HTTP, false if it only runs a CLI command.</param>
    public static void AddDemo(this IServiceCollection services, bool servesHttp)
    {
        services.AddSingleton<DemoSwitch>();
        if (!servesHttp || services.GetSettings<ConnectionStringsOptions>().Actors is not null)
        {
            return;
        }

        var meetings = services.GetSettings<MeetingOptions>();
        if (meetings.Demo is not false && meetings.Servers.Count == 0)
        {
            // The simulated BigBlueButton server needs no URL, because calls to it never leave this process.
            meetings.Servers = new Dictionary<string, BbbServerOptions>(StringComparer.Ordinal)
            {
                [DemoBbb.ServerName] = new(),
            };
            services.AddSingleton<BbbClient>();
            services.AddSingleton<DemoBbb>();
            services.AddSingleton<IBbbApi>(provider => provider.GetRequiredService<DemoBbb>());
        }

        if (services.GetSettings<PushOptions>().Demo is not false)
        {
            services.AddSingleton<DemoDevices>();
            services.AddSingleton<PushSender>();
            services.Replace(ServiceDescriptor.Singleton<IPushSender, DemoPushSender>());
        }
    }

    /// <summary>
    /// Adds middleware that returns 404 for the routes of a disabled simulator. It does not block the routes of a real
    /// BigBlueButton server that is named "demo".
    /// </summary>
    public static void UseDemoSwitch(this WebApplication app)
    {
        var demo = app.Services.GetRequiredService<DemoSwitch>();
        string[] conferences = app.Services.GetService<DemoBbb>() is null
            ? []
            : ["/demo/bbb", "/bbb/" + DemoBbb.ServerName];
        app.Use(
            (http, next) =>
            {
                var isDisabled = IsUnder(http, DemoDevices.PathPrefix.TrimEnd('/'))
                    ? !demo.SimulatesDevices
                    : Array.Exists(conferences, path => IsUnder(http, path)) && !demo.SimulatesConferences;
                return isDisabled ? http.WriteProblemAsync(Problem.NotFound) : next(http);
            }
        );

        static bool IsUnder(HttpContext context, string prefix) =>
            context.Request.Path.StartsWithSegments(prefix, StringComparison.OrdinalIgnoreCase);
    }

    public static void MapDemo(this WebApplication app)
    {
        if (app.Services.GetService<DemoBbb>() is not null)
        {
            app.MapDemoRooms();
        }

        if (app.Services.GetService<DemoDevices>() is { } devices)
        {
            app.MapGet(DemoDevices.PathPrefix + "{id}", (HttpContext http, string id) =>
                    devices.RenderDevicePage(http, id)
                )
                .ExcludeFromDescription();
        }
    }
}
