using Actors.Jobs;
using Actors.Operations;

namespace Actors.Storage;

/// <summary>Makes a backup if there has been none since three o'clock, and then deletes the expired ones.</summary>
/// <remarks>
/// The folder's contents decide what is due. A night that was missed, a new folder and a restore need no extra code.
/// </remarks>
internal sealed partial class NightlyBackup(
    BackupOptions options,
    BackupMaker maker,
    BackupFolder folder,
    StorageScrubber activity,
    SqliteIntegrityCheck integrity,
    StorageHealth health,
    DateGuard dates,
    PublicOptions organisation,
    TimeProvider time,
    ILogger<NightlyBackup> logger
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
        if (!options.Automatic || health.IsDamaged)
        {
            return;
        }

        var now = Time.GetUtcNow();
        var localNight = (organisation.Zone.ToLocalTime(now) - s_timeOfDay).Date + s_timeOfDay;
        var night = organisation.Zone.ToInstant(localNight);
        if (_coveredNight != night && await TryCoverAsync(night, now, cancellationToken))
        {
            _coveredNight = night;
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

        folder.DeleteExpired();
        return true;
    }

    /// <summary>
    /// Returns whether the folder has a backup of this night, after making one if that is possible now.
    /// </summary>
    private async Task<bool> TryCoverAsync(
        DateTimeOffset night,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (folder.ListOwn().Any(backup => backup.MadeAt >= night && !backup.MadeAt.IsMisdated(now)))
        {
            return true;
        }

        _dueTimestamp ??= Time.GetTimestamp();
        var mayWait = Time.GetElapsedTime(_dueTimestamp.Value) < s_maxWaitForPause && maker.IsLarge;
        if (
            Time.GetElapsedTime(_failedTimestamp) < _delayAfterFailure
            || (mayWait && !await activity.IsQuietAsync(cancellationToken))
        )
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
            await maker.MakeAsync(BackupReason.Nightly, cancellationToken);
            _dueTimestamp = null;
            _delayAfterFailure = TimeSpan.Zero;
            return true;
        }
        catch (IOException exception)
        {
            // The status page shows the maker's problem. The cause may be damage that no request has met yet.
            var doubled = 2 * _delayAfterFailure;
            _delayAfterFailure = TimeSpan.FromTicks(
                Math.Clamp(doubled.Ticks, s_retryDelay.Ticks, s_maxRetryDelay.Ticks)
            );
            _failedTimestamp = Time.GetTimestamp();
            LogFailed(Logger, _delayAfterFailure, exception.Message);
            integrity.Run(cancellationToken);
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The nightly backup failed, and is retried in {Delay}. {Problem}")]
    private static partial void LogFailed(ILogger logger, TimeSpan delay, string problem);
}
