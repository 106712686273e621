using Actors.Operations;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Decides when the SQLite files can be rebuilt, and rebuilds them.</summary>
/// <remarks>
/// A rebuild blocks writes for about a second per 100 MB. A small database is therefore rebuilt at once. A large one
/// waits for a pause in scanning, and is rebuilt at most every ten minutes.
/// </remarks>
internal sealed partial class SqliteScrubber(
    string dataPath,
    SqliteTables tables,
    SqliteOrleansDatabase state,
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
    private long? _pausedAt;
    private volatile Append _lastAppend = new(Position: -1, SeenTimestamp: 0);

    /// <summary>The size of both files together up to which the database counts as small.</summary>
    public long MaxSmallBytes { get; init; } = 32 << 20;

    public override async Task<bool> TryScrubAsync(CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            if (_pausedAt is { } pausedAt && time.GetElapsedTime(pausedAt) < s_pause)
            {
                return false;
            }

            return await TryScrubFilesAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is SqliteException or IOException or UnauthorizedAccessException)
        {
            _pausedAt = time.GetTimestamp();
            LogFailed(logger, exception.Message);
            return false;
        }
        finally
        {
            _lock.Release();
        }
    }

    public void Dispose() => _lock.Dispose();

    internal override async Task<bool> IsCheapAsync(CancellationToken cancellationToken) =>
        GetUsedBytes() <= MaxSmallBytes && await IsQuietAsync(cancellationToken);

    private async Task<bool> TryScrubFilesAsync(CancellationToken cancellationToken)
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

        var usedBytes = GetUsedBytes();
        if (usedBytes > MaxSmallBytes)
        {
            if (!await IsQuietAsync(cancellationToken))
            {
                return false;
            }

            _pausedAt = time.GetTimestamp();
        }

        EnsureDiskSpace(usedBytes);
        foreach (var file in _files)
        {
            if (!await file.TryScrubAsync(cancellationToken))
            {
                return false;
            }
        }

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

    private long GetUsedBytes() => _files.Sum(file => file.GetUsedBytes());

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
}
