namespace Actors.Jobs;

/// <summary>The base class for work that runs until the process stops. A failure before that stops the process.</summary>
public abstract class BackgroundWorker : BackgroundService
{
    protected abstract Task WorkAsync(CancellationToken stoppingToken);

    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            await WorkAsync(stoppingToken);
        }
        catch (Exception) when (stoppingToken.IsCancellationRequested)
        {
            // Interrupted work can fail in any way, such as with a closed connection, and the next start repeats it.
            // The host would turn the exception into a fatal error and a failure exit code.
        }
    }
}
