using Actors.Jobs;
using Actors.Operations;

namespace Actors.Storage;

/// <summary>Makes a backup if there has been none since three o'clock, and then deletes the expired ones.</summary>
/// <remarks>
/// The backups that exist decide what is due, so a missed night and a restore need no extra code. In a cluster, it runs
/// in every process that has a folder, because each must delete the expired backups in its own.
/// </remarks>
internal sealed partial class NightlyBackup(
    BackupOptions options,
    BackupCatalog catalog,
    BackupMaker maker,
    BackupFolder folder,
    StorageScrubber activity,
    Tables tables,
    DateGuard dates,
    PublicOptions organisation,
    TimeProvider time,
    ILogger<NightlyBackup> logger,
    SqliteIntegrityCheck? integrity = null,
    NightlyBackup.Standby? standby = null
) : PeriodicService(TimeSpan.FromSeconds(20), time, logger)
{
    private static readonly TimeSpan s_timeOfDay = TimeSpan.FromHours(3);
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_maxRetryDelay = TimeSpan.FromHours(1);

    /// <summary>
    /// How long a backup waits for a pause in scanning. It blocks no write, but it needs a processor.
    /// </summary>
    private static readonly TimeSpan s_maxWaitForPause = TimeSpan.FromHours(6);

    private DateTimeOffset? _coveredNight;
    private bool _hasExpiredToDelete;
    private long? _dueTimestamp;
    private long _failedTimestamp;
    private TimeSpan _delayAfterFailure;

    internal Task RunNowAsync(CancellationToken cancellationToken) => RunOnceAsync(cancellationToken);

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (!options.Automatic || tables.IsDamaged)
        {
            return;
        }

        var now = Time.GetUtcNow();
        var localNight = (organisation.Zone.ToLocalTime(now) - s_timeOfDay).Date + s_timeOfDay;
        var night = organisation.Zone.ToInstant(localNight);
        if (_coveredNight != night && await TryCoverAsync(night, now, cancellationToken))
        {
            _coveredNight = night;
            _dueTimestamp = null;
            _delayAfterFailure = TimeSpan.Zero;
            _hasExpiredToDelete = true;
        }

        if (_hasExpiredToDelete && _coveredNight == night)
        {
            _hasExpiredToDelete = !await TryDeleteExpiredAsync(cancellationToken);
        }
    }

    private async Task<bool> TryDeleteExpiredAsync(CancellationToken cancellationToken)
    {
        if (await dates.IsInDoubtAsync(cancellationToken))
        {
            return false;
        }

        folder.DeleteExpired(await catalog.ReadAsync(cancellationToken));
        return true;
    }

    /// <summary>
    /// Returns whether there is a backup of this night, after making one if that is possible now.
    /// </summary>
    private async Task<bool> TryCoverAsync(
        DateTimeOffset night,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var state = await catalog.ReadAsync(cancellationToken);
        if (state.HasBackupSince(night, now))
        {
            return true;
        }

        _dueTimestamp ??= Time.GetTimestamp();
        var dueFor = Time.GetElapsedTime(_dueTimestamp.Value);
        if (dueFor < standby?.Delay || Time.GetElapsedTime(_failedTimestamp) < _delayAfterFailure)
        {
            return false;
        }

        if (dueFor < s_maxWaitForPause && maker.IsLarge && !await activity.IsQuietAsync(cancellationToken))
        {
            return false;
        }

        if (maker.FindLackOfSpace() is not null)
        {
            // Otherwise the expired backups would keep the new one out for good.
            await TryDeleteExpiredAsync(cancellationToken);
        }

        try
        {
            return await catalog.TryMakeAsync(BackupReason.Nightly, night, cancellationToken) is not null;
        }
        catch (IOException exception)
        {
            // The status page shows the problem. The cause may be damage that no request has met yet.
            var doubled = 2 * _delayAfterFailure;
            _delayAfterFailure = TimeSpan.FromTicks(
                Math.Clamp(doubled.Ticks, s_retryDelay.Ticks, s_maxRetryDelay.Ticks)
            );
            _failedTimestamp = Time.GetTimestamp();
            LogFailed(Logger, _delayAfterFailure, exception.Message);
            integrity?.Run(cancellationToken);
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The nightly backup failed, and is retried in {Delay}. {Problem}")]
    private static partial void LogFailed(ILogger logger, TimeSpan delay, string problem);

    /// <summary>Makes a process leave the backup to the others for a while after it has become due.</summary>
    internal sealed record Standby(TimeSpan Delay);
}
