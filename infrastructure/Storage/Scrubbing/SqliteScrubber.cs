using Actors.Jobs;
using Actors.Operations;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Removes remnants from the SQLite files, and decides when the files can be rebuilt.</summary>
/// <remarks>
/// Every writer overwrites what it deletes (<see cref="SqliteDatabase.WriterSettingsSql"/>), so only the write-ahead
/// logs have to be emptied. That holds once a rebuild is on record, because an upgrade removes the record.
/// <para>
/// A rebuild blocks writes for about a second per 100 MB. A small database is therefore rebuilt at once. A large one
/// waits for a pause in scanning, and is rebuilt at most every ten minutes.
/// </para>
/// </remarks>
internal sealed partial class SqliteScrubber(
    string dataPath,
    SqliteTables tables,
    SqliteOrleansDatabase state,
    JobRunStore runs,
    DateGuard dates,
    TimeProvider time,
    ILogger logger
) : StorageScrubber, IDisposable
{
    private const long SpareDiskBytes = 16 << 20;

    private static readonly TimeSpan s_quietPeriod = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_pause = TimeSpan.FromMinutes(10);

    private readonly SemaphoreSlim _lock = new(1);
    private readonly SqliteFileScrubber[] _files =
    [
        new(Path.Combine(dataPath, SqliteDatabase.StateFileName), state),
        new(Path.Combine(dataPath, SqliteDatabase.TablesFileName), tables),
    ];
    private readonly Pause _logPause = new(time);
    private readonly Pause _rebuildPause = new(time);
    private volatile Append _lastAppend = new(Position: -1, SeenTimestamp: 0);

    /// <summary>The size of both files together up to which the database counts as small.</summary>
    public long MaxSmallBytes { get; init; } = 32 << 20;

    public override Task<bool> TryScrubAsync(CancellationToken cancellationToken) =>
        TryRunAsync(isRebuild: false, cancellationToken);

    public void Dispose() => _lock.Dispose();

    internal override Task<bool> TryRebuildAsync(CancellationToken cancellationToken) =>
        TryRunAsync(isRebuild: true, cancellationToken);

    private async Task<bool> TryRunAsync(bool isRebuild, CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        var pause = _logPause;
        try
        {
            var needsRebuild =
                isRebuild || await runs.FindLastRunAsync(StorageScrubJob.JobName, cancellationToken) is null;
            pause = needsRebuild ? _rebuildPause : _logPause;
            if (pause.IsActive || !await TryDeleteCopiesAsync(cancellationToken))
            {
                return false;
            }

            return needsRebuild
                ? await TryRebuildFilesAsync(cancellationToken)
                : await TryEmptyLogsAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is SqliteException or IOException or UnauthorizedAccessException)
        {
            pause.Start();
            LogFailed(logger, exception.Message);
            return false;
        }
        finally
        {
            _lock.Release();
        }
    }

    private async Task<bool> TryDeleteCopiesAsync(CancellationToken cancellationToken)
    {
        // A running backup holds a copy of the data from before the deletion.
        if (!BackupWorkFolder.TryDelete(dataPath))
        {
            return false;
        }

        if (!await dates.IsInDoubtAsync(cancellationToken))
        {
            DeleteExpiredCopies();
        }

        return true;
    }

    private async Task<bool> TryEmptyLogsAsync(CancellationToken cancellationToken)
    {
        foreach (var file in _files)
        {
            if (!await file.TryEmptyLogAsync(cancellationToken))
            {
                return false;
            }
        }

        return true;
    }

    private async Task<bool> TryRebuildFilesAsync(CancellationToken cancellationToken)
    {
        var startedAt = time.GetUtcNow();
        var usedBytes = _files.Sum(file => file.GetUsedBytes());
        if (usedBytes > MaxSmallBytes)
        {
            if (!await IsQuietAsync(cancellationToken))
            {
                return false;
            }

            _rebuildPause.Start();
        }

        EnsureDiskSpace(usedBytes);
        foreach (var file in _files)
        {
            if (!await file.TryRebuildAsync(cancellationToken))
            {
                return false;
            }
        }

        await runs.SaveLastRunAsync(StorageScrubJob.JobName, startedAt, cancellationToken);
        return true;
    }

    private void DeleteExpiredCopies()
    {
        try
        {
            ReplacedFolders.DeleteExpired(dataPath, time.GetUtcNow());
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            LogCopyNotDeleted(logger, exception.Message);
        }
    }

    /// <summary>Throws unless there is room for the temporary copy and for a second copy in the log.</summary>
    private void EnsureDiskSpace(long usedBytes)
    {
        var neededBytes = (2 * usedBytes) + SpareDiskBytes;
        if (new DriveInfo(dataPath).AvailableFreeSpace < neededBytes)
        {
            throw new IOException($"The data folder needs {neededBytes >> 20} MiB of free disk space.");
        }
    }

    internal override async Task<bool> IsQuietAsync(CancellationToken cancellationToken)
    {
        // A log position is the time of its write, in microseconds.
        var lastAppend = await tables.FindAsync<long>(
            PartitionedLog.Counter.SelectSql,
            parameters: null,
            cancellationToken
        );
        if (lastAppend != _lastAppend.Position)
        {
            _lastAppend = new(lastAppend, time.GetTimestamp());
        }

        // After a clock that was ahead, positions stay in the future, and only their changes show activity.
        var age = time.GetUtcNow() - LogPositionCounter.GetTimeAt(lastAppend);
        return age >= s_quietPeriod || time.GetElapsedTime(_lastAppend.SeenTimestamp) >= s_quietPeriod;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Deleted data could not be removed from the database files. Retrying in ten minutes. {Problem}"
    )]
    private static partial void LogFailed(ILogger logger, string problem);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Data that a restore replaced could not be deleted. {Problem}")]
    private static partial void LogCopyNotDeleted(ILogger logger, string problem);

    private sealed record Append(long Position, long SeenTimestamp);

    /// <summary>Holds back one kind of work. A disk that is too full for a rebuild must not delay erasures.</summary>
    private sealed class Pause(TimeProvider time)
    {
        private long? _startedAt;

        public bool IsActive => _startedAt is { } startedAt && time.GetElapsedTime(startedAt) < s_pause;

        public void Start() => _startedAt = time.GetTimestamp();
    }
}
