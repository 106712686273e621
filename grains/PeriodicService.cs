using Actors.Operations;

namespace Actors;

/// <summary>Work that a process repeats as long as it runs. A round that fails is logged, and the next one runs all the same.</summary>
/// <param name="first">How long after the start the first round runs; null for one interval.</param>
internal abstract partial class PeriodicService(
    TimeSpan interval,
    TimeProvider time,
    ILogger log,
    TimeSpan? first = null
) : BackgroundService
{
    private const int FailuresBeforeReport = 3;
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_stalledAfter = TimeSpan.FromMinutes(15);

    private volatile JobProblem? _failing;
    private volatile JobProblem? _currentRound;

    /// <summary>A round that does not finish, or repeated failures; null if the job works.</summary>
    public JobProblem? CurrentProblem
    {
        get
        {
            if (_currentRound is { } round && time.GetUtcNow() - round.Since > s_stalledAfter)
            {
                return round;
            }

            return _failing is { Count: >= FailuresBeforeReport } failing ? failing : null;
        }
    }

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
                _currentRound = new(GetType().Name, JobProblemKind.Stalled, time.GetUtcNow(), Count: 0, Error: null);
                await RunOnceAsync(stoppingToken);
                _failing = null;
            }
            catch (Exception failure)
                when (failure is not OutOfMemoryException && !stoppingToken.IsCancellationRequested)
            {
                var since = _failing?.Since ?? time.GetUtcNow();
                var count = (_failing?.Count ?? 0) + 1;
                _failing = new(GetType().Name, JobProblemKind.Failing, since, count, failure.GetType().Name);

                // Without early retries, an hourly job would fail for hours before it is reported.
                if (count < FailuresBeforeReport && interval > s_retryDelay)
                {
                    timer.Period = s_retryDelay;
                }

                LogFailed(log, failure, timer.Period);
            }
            finally
            {
                _currentRound = null;
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "This round failed; the next one runs within {Interval}.")]
    private static partial void LogFailed(ILogger logger, Exception failure, TimeSpan interval);
}
