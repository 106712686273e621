using System.Reflection;

namespace Actors.ApiKit;

/// <summary>The part of the product that the running test project hosts.</summary>
internal static class TestProduct
{
    private static Func<ApiStartOptions, IRunningApi> s_start = options => new ModuleApi(options);

    public static IReadOnlyList<IApiModule> Modules { get; private set; } = [];

    /// <summary>Selects the modules. Call it once, from a module initializer of the test project.</summary>
    /// <param name="start">Starts an API. The default is a <see cref="ModuleApi"/>.</param>
    public static void Use(
        Assembly project,
        IReadOnlyList<IApiModule> modules,
        Func<ApiStartOptions, IRunningApi>? start = null
    )
    {
        TestModules.Use(project, [.. modules.Select(module => module.Grains)]);
        Modules = modules;
        s_start = start ?? s_start;
    }

    public static IRunningApi StartApi(ApiStartOptions options) => s_start(options);
}
