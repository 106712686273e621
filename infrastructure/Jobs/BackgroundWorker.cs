namespace Actors.Jobs;

/// <summary>The base class for work that runs until the process stops. A failure before that stops the process.</summary>
/// <remarks>
/// A lack of memory is the exception. It strikes any code that allocates while one request holds too much, and ends
/// with that request, so the work starts again.
/// </remarks>
public abstract class BackgroundWorker : BackgroundService
{
    private static readonly TimeSpan s_waitForMemory = TimeSpan.FromSeconds(1);

    private RestoreGate? _gate;

    /// <summary>
    /// Whether the work also runs while the <see cref="RestoreGate"/> is closed. That is only for work which keeps the
    /// process or the cluster running, and which sends no record anywhere.
    /// </summary>
    protected virtual bool IgnoresRestoreGate => false;

    internal void HoldAt(RestoreGate gate) => _gate = IgnoresRestoreGate ? null : gate;

    protected abstract Task WorkAsync(CancellationToken stoppingToken);

    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            if (_gate is not null)
            {
                await _gate.WaitAsync(stoppingToken);
            }

            while (!await TryWorkAsync(stoppingToken))
            {
                await Task.Delay(s_waitForMemory, TimeProvider.System, stoppingToken);
            }
        }
        catch (Exception) when (stoppingToken.IsCancellationRequested)
        {
            // Interrupted work can fail in any way, such as with a closed connection, and the next start repeats it.
            // The host would turn the exception into a fatal error and a failure exit code.
        }
    }

    private async Task<bool> TryWorkAsync(CancellationToken stoppingToken)
    {
        try
        {
            await WorkAsync(stoppingToken);
            return true;
        }
        catch (Exception exception) when (Failures.IsOutOfMemory(exception))
        {
            return false;
        }
    }
}
