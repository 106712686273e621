namespace Actors;

/// <summary>Work that a process repeats as long as it runs. A round that fails is logged, and the next one runs all the same.</summary>
/// <param name="first">How long after the start the first round runs; null for one interval.</param>
internal abstract partial class PeriodicService(TimeSpan interval, TimeProvider time, ILogger log, TimeSpan? first = null) : BackgroundService
{
    protected TimeProvider Time => time;

    protected ILogger Log => log;

    protected abstract Task RunOnceAsync(CancellationToken cancellationToken);

    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(first ?? interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            timer.Period = interval;
            try
            {
                await RunOnceAsync(stoppingToken);
            }
            catch (Exception failure) when (failure is not OutOfMemoryException && !stoppingToken.IsCancellationRequested)
            {
                LogFailed(log, failure, interval);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "This round failed; the next one runs within {Interval}.")]
    private static partial void LogFailed(ILogger logger, Exception failure, TimeSpan interval);
}
