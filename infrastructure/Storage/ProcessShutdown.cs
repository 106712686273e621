namespace Actors.Storage;

/// <summary>
/// Terminates a process that cannot continue, so that its supervisor (such as systemd) can restart it.
/// </summary>
/// <remarks>
/// The process gets only two seconds to shut down gracefully. A silo that has lost the database would take much longer
/// to deactivate its grains, and no other silo could host them in the meantime.
/// </remarks>
public static class ProcessShutdown
{
    private static int s_hasBegun;

    /// <summary>Starts the shutdown and returns immediately. Only the first call has an effect.</summary>
    /// <param name="lifetime">The host's lifetime. If it is null, as in tests, this method does nothing.</param>
    public static void Begin(IHostApplicationLifetime? lifetime)
    {
        if (lifetime is not null && Interlocked.Exchange(ref s_hasBegun, 1) == 0)
        {
            _ = ShutDownAsync(lifetime);
        }
    }

    private static async Task ShutDownAsync(IHostApplicationLifetime lifetime)
    {
        Environment.ExitCode = Exit.Failure;
        lifetime.StopApplication();
        await Task.Delay(TimeSpan.FromSeconds(2), TimeProvider.System);
        Environment.Exit(Exit.Failure);
    }
}
