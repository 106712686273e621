namespace Actors.Api.Demo;

/// <summary>Adds the modules' simulators of external services. They are available only in single-node mode.</summary>
public static class DemoExtensions
{
    /// <summary>Adds the demo services.</summary>
    /// <param name="servesHttp">True if this process serves HTTP, false if it only runs a CLI command.</param>
    public static void AddDemo(this IServiceCollection services, IReadOnlyList<IApiModule> modules, bool servesHttp)
    {
        services.AddSingleton<DemoSwitch>();
        if (!servesHttp || services.GetSettings<ConnectionStringsOptions>().Actors is not null)
        {
            return;
        }

        foreach (var module in modules)
        {
            module.Demo?.AddSimulators(services);
        }
    }

    public static void UseDemo(this WebApplication app, IReadOnlyList<IApiModule> modules)
    {
        foreach (var module in modules)
        {
            module.Demo?.UseSimulators(app);
        }
    }

    public static void MapDemo(this WebApplication app, IReadOnlyList<IApiModule> modules)
    {
        foreach (var module in modules)
        {
            module.Demo?.MapSimulators(app);
        }
    }

    /// <summary>Adds middleware that returns 404 under a simulator's path while the simulator is disabled.</summary>
    /// <param name="setting">The simulator's own setting. See <see cref="DemoSwitch"/>.</param>
    public static void UseDemoSwitch(this WebApplication app, string prefix, bool? setting)
    {
        var demo = app.Services.GetRequiredService<DemoSwitch>();
        var path = new PathString(prefix);
        app.Use(
            (http, next) =>
                http.Request.Path.StartsWithSegments(path, StringComparison.OrdinalIgnoreCase)
                && !demo.IsEnabled(setting)
                    ? http.WriteProblemAsync(Problem.NotFound)
                    : next(http)
        );
    }
}
