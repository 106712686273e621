using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Api.Demo;

/// <summary>The parts of the demo are there once somebody has run the command <c>demo</c> on this data folder, or where a setting asks for them.</summary>
internal sealed class DemoSwitch(DataOptions data, MeetingOptions meetings, PushOptions notifications)
{
    private bool _wasAsked;

    public bool HasConferences => meetings.Demo ?? WasAsked;

    public bool HasDevices => notifications.Demo ?? WasAsked;

    private bool WasAsked => _wasAsked || (_wasAsked = DemoLinks.Exist(data));
}

/// <summary>Simulated servers and devices for those who try, while this process is alone.</summary>
internal static class DemoExtensions
{
    /// <param name="serves">Whether this process serves; commands run beside it.</param>
    public static void AddDemo(this IServiceCollection services, bool serves)
    {
        services.AddSingleton<DemoSwitch>();
        if (!serves || services.Find<ConnectionStringsOptions>().Actors is not null)
        {
            return;
        }

        var meetings = services.Find<MeetingOptions>();
        if (meetings.Demo is not false && meetings.Servers.Count == 0)
        {
            // without an address: nothing leads there but what is simulated
            meetings.Servers = new Dictionary<string, BbbServerOptions>(StringComparer.Ordinal)
            {
                [DemoBbb.Server] = new(),
            };
            services.AddSingleton<BbbClient>();
            services.AddSingleton<DemoBbb>();
            services.AddSingleton<IBbbApi>(provider => provider.GetRequiredService<DemoBbb>());
        }

        if (services.Find<PushOptions>().Demo is not false)
        {
            services.AddSingleton<DemoDevices>();
            services.AddSingleton<PushSender>();
            services.Replace(ServiceDescriptor.Singleton<IPushSender, DemoPushSender>());
        }
    }

    /// <summary>What nobody asked for is not there; a real server of the name demo is.</summary>
    public static void UseDemoSwitch(this WebApplication app)
    {
        var demo = app.Services.GetRequiredService<DemoSwitch>();
        string[] conferences = app.Services.GetService<DemoBbb>() is null
            ? []
            : ["/demo/bbb", "/bbb/" + DemoBbb.Server];
        app.Use(
            (http, next) =>
            {
                var isMissing = http.Request.Path.StartsWithSegments(
                    DemoDevices.Prefix.TrimEnd('/'),
                    StringComparison.OrdinalIgnoreCase
                )
                    ? !demo.HasDevices
                    : Array.Exists(conferences, path =>
                        http.Request.Path.StartsWithSegments(path, StringComparison.OrdinalIgnoreCase)
                    ) && !demo.HasConferences;
                return isMissing ? http.WriteProblemAsync(Problem.NotFound) : next(http);
            }
        );
    }

    public static void MapDemo(this WebApplication app)
    {
        if (app.Services.GetService<DemoBbb>() is not null)
        {
            app.MapDemoRooms();
        }

        if (app.Services.GetService<DemoDevices>() is { } devices)
        {
            app.MapGet(DemoDevices.Prefix + "{id}", (HttpContext http, string id) => devices.Show(http, id))
                .ExcludeFromDescription();
        }
    }
}
