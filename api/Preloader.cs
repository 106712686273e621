using Orleans.Serialization;

namespace Actors.Api;

/// <summary>Uses a second core while the main thread reads the settings and registers the services (ADR 88).</summary>
internal static class Preloader
{
    private static int s_hasStarted;

    /// <summary>Starts loading, once per process. Failures are ignored, because the host repeats each step.</summary>
    public static void Start()
    {
        if (Environment.ProcessorCount > 1 && Interlocked.Exchange(ref s_hasStarted, 1) == 0)
        {
            _ = Task.Run(Load, CancellationToken.None);
        }
    }

    private static void Load()
    {
        var services = new ServiceCollection().AddSerializer();
        _ = Languages.All;

        // Most of the cost of Orleans' serializer is loading the generated types, which happens once per process.
        using var provider = services.BuildServiceProvider();
        provider.GetRequiredService<Serializer>();
    }
}
