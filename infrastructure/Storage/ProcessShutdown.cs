namespace Actors.Storage;

/// <summary>
/// Terminates a process that cannot continue, so that its supervisor can restart it. Graceful shutdown gets only two
/// seconds: without the database, a silo would take a long time to release its grains, and they would be unavailable
/// until then.
/// </summary>
public static class ProcessShutdown
{
    private static int s_begun;

    /// <summary>Starts the shutdown and returns immediately. Only the first call has an effect.</summary>
    /// <param name="lifetime">The host's lifetime. If it is null, as in tests, this method does nothing.</param>
    public static void Begin(IHostApplicationLifetime? lifetime)
    {
        if (lifetime is not null && Interlocked.Exchange(ref s_begun, 1) == 0)
        {
            _ = ShutDownAsync(lifetime);
        }
    }

    private static async Task ShutDownAsync(IHostApplicationLifetime lifetime)
    {
        Environment.ExitCode = Exit.Failed;
        lifetime.StopApplication();
        await Task.Delay(TimeSpan.FromSeconds(2), TimeProvider.System);
        Environment.Exit(Exit.Failed);
    }
}
