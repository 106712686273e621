namespace Actors.Jobs;

/// <summary>
/// The base class for background jobs that run on a timer. A failed run is logged and the job continues.
/// The job runs in every process that hosts it. For work on shared data, derive from <see cref="ClusterJob"/>.
/// </summary>
/// <param name="initialDelay">The delay before the first run, or null to wait for one interval.</param>
public abstract partial class PeriodicService(
    TimeSpan interval,
    TimeProvider time,
    ILogger logger,
    TimeSpan? initialDelay = null
) : BackgroundWorker
{
    private const int FailuresBeforeReport = 3;
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_stalledAfter = TimeSpan.FromMinutes(15);

    private volatile JobProblem? _failureStreak;
    private volatile JobProblem? _problemIfStalled;
    private volatile JobTimer? _timer;
    private DateTimeOffset? _sleepUntil;

    /// <summary>Describes a stalled run or repeated failures. Null if the job is healthy.</summary>
    public JobProblem? CurrentProblem
    {
        get
        {
            if (_problemIfStalled is { } round && time.GetUtcNow() - round.Since > s_stalledAfter)
            {
                return round;
            }

            return _failureStreak is { Count: >= FailuresBeforeReport } failing ? failing : null;
        }
    }

    /// <summary>Whether the job is waiting for its next tick.</summary>
    internal bool IsIdle => _timer is { IsIdle: true };

    protected TimeProvider Time => time;

    protected ILogger Logger => logger;

    /// <summary>The signals that end a <see cref="Sleep"/>.</summary>
    protected virtual IEnumerable<Signal> WakeSignals => [];

    /// <summary>
    /// Pauses the job after the current run, unless that fails. A signal ends the pause, even one that arrived during
    /// the run. The pause lasts at most <see cref="SignalBus.SafetyInterval"/>.
    /// </summary>
    /// <param name="until">When stored work becomes due, if there is any. A past time means no pause.</param>
    protected void Sleep(DateTimeOffset? until = null) => _sleepUntil = until ?? DateTimeOffset.MaxValue;

    protected abstract Task RunOnceAsync(CancellationToken cancellationToken);

    private protected virtual Task OnTickAsync(CancellationToken cancellationToken) => RunOnceAsync(cancellationToken);

    protected sealed override async Task WorkAsync(CancellationToken stoppingToken)
    {
        WriteWaitTracker.MarkAsBackground();
        using var timer = new JobTimer(initialDelay ?? interval, interval, WakeSignals, time);
        _timer = timer;
        while (!stoppingToken.IsCancellationRequested)
        {
            await timer.WaitForTickAsync(stoppingToken);
            _sleepUntil = null;
            try
            {
                _problemIfStalled = new(
                    GetType().Name,
                    JobProblemKind.Stalled,
                    time.GetUtcNow(),
                    Count: 0,
                    Error: null
                );
                await OnTickAsync(stoppingToken);
                _failureStreak = null;
                if (_sleepUntil is { } until)
                {
                    timer.Sleep(until);
                }
            }
            catch (Exception exception) when (!stoppingToken.IsCancellationRequested)
            {
                var since = _failureStreak?.Since ?? time.GetUtcNow();
                var count = (_failureStreak?.Count ?? 0) + 1;
                _failureStreak = new(GetType().Name, JobProblemKind.Failing, since, count, exception.GetType().Name)
                {
                    SignInError = (exception as SignInFailedException)?.Message,
                };

                // Retry the first failures after a minute instead of the full interval. The status page reports a job
                // only after three failures, and an hourly job would otherwise take hours to get there.
                var retriesEarly = count < FailuresBeforeReport && interval > s_retryDelay;
                if (retriesEarly)
                {
                    timer.TickAfter(s_retryDelay);
                }

                LogFailed(logger, exception, retriesEarly ? s_retryDelay : interval);
            }
            finally
            {
                _problemIfStalled = null;
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The background job failed and will retry within {Interval}.")]
    private static partial void LogFailed(ILogger logger, Exception exception, TimeSpan interval);
}
