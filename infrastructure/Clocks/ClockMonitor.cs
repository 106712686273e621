using Actors.Jobs;

namespace Actors.Operations;

/// <summary>Records when the clock is set back, and logs while the date is in doubt.</summary>
internal sealed partial class ClockMonitor(
    DateGuard dates,
    Tables tables,
    TimeProvider time,
    ILogger<ClockMonitor> logger
) : PeriodicService(TimeSpan.FromSeconds(5), time, logger)
{
    /// <summary>Smaller steps are routine corrections, and harm nothing.</summary>
    private static readonly TimeSpan s_minReportedStep = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan s_dateCheckInterval = TimeSpan.FromMinutes(1);

    private DateTimeOffset _previous;
    private long _previousTimestamp;
    private DateTimeOffset _dateCheckedAt;
    private bool _wasInDoubt;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        _previous = Time.GetUtcNow();
        _previousTimestamp = Time.GetTimestamp();
        try
        {
            // This precedes the first job. In a cluster, another process's clock may have stored the time.
            var trusted = await dates.ReadTrustedAsync(cancellationToken);
            if (!tables.IsPostgres && trusted.Time > _previous)
            {
                _previous = trusted.Time;
            }

            await RunOnceAsync(cancellationToken);
        }
        catch (DependencyUnavailableException)
        {
            // The health check reports this, and the next run tries again.
        }

        await base.StartAsync(cancellationToken);
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var timestamp = Time.GetTimestamp();
        var now = Time.GetUtcNow();
        var expected = _previous + Time.GetElapsedTime(_previousTimestamp, timestamp);
        _previous = now;
        _previousTimestamp = timestamp;
        if (expected - now >= s_minReportedStep)
        {
            LogSetBack(Logger, expected, now);
            await dates.SaveSetBackAsync(new ClockSetBack(expected, now), cancellationToken);
        }

        if ((now - _dateCheckedAt).Duration() >= s_dateCheckInterval)
        {
            _dateCheckedAt = now;
            var doubt = await dates.FindDoubtAsync(cancellationToken);
            if (doubt is { } expectedDate && !_wasInDoubt)
            {
                LogDoubt(Logger, expectedDate, now);
            }

            _wasInDoubt = doubt is not null;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The clock was set back from {From:u} to {To:u}.")]
    private static partial void LogSetBack(ILogger logger, DateTimeOffset from, DateTimeOffset to);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The date has jumped from {From:u} to {To:u}. Nothing is deleted by age until the clock is "
            + "corrected, or an administrator confirms the date on the status page."
    )]
    private static partial void LogDoubt(ILogger logger, DateTimeOffset from, DateTimeOffset to);
}
