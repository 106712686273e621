using Actors.Jobs;

namespace Actors.Storage;

/// <summary>Keeps <see cref="EpochStore.Current"/> up to date, and logs each new epoch.</summary>
/// <remarks>
/// On PostgreSQL, it also checks the server within a second of each use, so that <see cref="DatabaseRestoreDetector"/>
/// has a recent log position with which to judge a failover. An idle process checks after each heartbeat, and when it
/// loses its connection.
/// </remarks>
/// <param name="postgres">The cluster's database, or null for the embedded one.</param>
internal sealed partial class EpochMonitor(
    EpochStore epochs,
    SignalBus signals,
    TimeProvider time,
    ILogger<EpochMonitor> logger,
    PostgresDatabase? postgres = null
) : PeriodicService(TimeSpan.FromSeconds(1), time, logger)
{
    private const string SignalName = "epoch";

    /// <summary>A process that starts later than this after an epoch began does not log it.</summary>
    private static readonly TimeSpan s_logPeriod = TimeSpan.FromHours(1);

    private DatabaseEpoch? _previous;

    protected override IEnumerable<Signal> WakeSignals => [postgres!.CheckNeeded, signals[SignalName]];

    protected override bool IgnoresRestoreGate => true;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        if (postgres is null)
        {
            // Only this process can start an epoch in the embedded database while it runs.
            LogIfNew(await epochs.RefreshAsync(cancellationToken));
            return;
        }

        await RunOnceAsync(cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        try
        {
            var storedId = await postgres!.CheckForFailoverAsync(cancellationToken);
            if (_previous is null || storedId != _previous.Id)
            {
                LogIfNew(await epochs.RefreshAsync(cancellationToken));
                signals.Publish(SignalName);
            }

            Sleep();
        }
        catch (DependencyUnavailableException exception)
        {
            // The health check reports an outage. It must not also appear as a failing job.
            LogNotChecked(Logger, exception.Message);
        }
    }

    private void LogIfNew(DatabaseEpoch epoch)
    {
        var isRecent = Time.GetUtcNow() - epoch.StartedAt < s_logPeriod;
        if (epoch != _previous && epoch.Reason is not (EpochReason.Initial or EpochReason.Move) && isRecent)
        {
            LogNewEpoch(Logger, epoch.StartedAt, epoch.Reason);
        }

        _previous = epoch;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The database began a new epoch at {StartedAt:u} ({Reason}), so its newest changes may be lost. "
            + "Scanners send their recent scans again. The status page shows their progress."
    )]
    private static partial void LogNewEpoch(ILogger logger, DateTimeOffset startedAt, EpochReason reason);

    [LoggerMessage(Level = LogLevel.Debug, Message = "The database's epoch could not be checked: {Reason}")]
    private static partial void LogNotChecked(ILogger logger, string reason);
}
