using Dapper;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Actors.Storage;

/// <summary>Empties the write-ahead log of one SQLite file, or also rebuilds the file from its live rows.</summary>
/// <remarks><c>VACUUM</c> may renumber implicit rowids, so no query may rely on them.</remarks>
internal sealed class SqliteFileScrubber(string file, ISqliteWriter writer)
{
    /// <summary>Up to this size, the temporary copy is built in memory instead of the temporary folder.</summary>
    private const long MaxInMemoryBytes = 32 << 20;
    private const int ReaderTimeoutMilliseconds = 250;
    private const int InstructionsPerCheck = 1_000;

    /// <summary>How long a request may wait before the rebuild is abandoned. Grain calls time out after 10 s.</summary>
    private static readonly TimeSpan s_maxWriteWait = TimeSpan.FromSeconds(2);

    /// <summary>Returns the size of the pages that are in use, which determines the cost of a rebuild.</summary>
    public long GetUsedBytes()
    {
        using var connection = Connect();
        return GetUsedBytes(connection);
    }

    /// <summary>Replaces the file's pages with their latest versions in the log, and discards the older ones.</summary>
    /// <returns>False if a long read or another process prevented it.</returns>
    /// <exception cref="SqliteException">The file is damaged, or the disk is full.</exception>
    public async Task<bool> TryEmptyLogAsync(CancellationToken cancellationToken)
    {
        await using var connection = Connect();
        try
        {
            return await TryEmptyLogAsync(connection, cancellationToken);
        }
        catch (SqliteException exception) when (exception.SqliteErrorCode == raw.SQLITE_BUSY)
        {
            return false;
        }
    }

    /// <summary>Returns false if a long read, another process or a waiting request prevented the work.</summary>
    /// <exception cref="SqliteException">The file is damaged, or a disk is full.</exception>
    public async Task<bool> TryRebuildAsync(CancellationToken cancellationToken)
    {
        await using var connection = Connect();
        try
        {
            // Empty the log first too. While a long read prevents that, each rebuild would add a copy to the log.
            if (!await TryEmptyLogAsync(connection, cancellationToken))
            {
                return false;
            }

            writer.Waits.Reset();
            return await writer.RunExclusiveAsync(() => TryRebuild(connection, cancellationToken), cancellationToken)
                && await TryEmptyLogAsync(connection, cancellationToken);
        }
        catch (SqliteException exception) when (exception.SqliteErrorCode == raw.SQLITE_BUSY)
        {
            return false;
        }
    }

    private static long GetUsedBytes(SqliteConnection connection) =>
        connection.ExecuteScalar<long>(
            "SELECT (page_count - freelist_count) * page_size "
                + "FROM pragma_page_count(), pragma_freelist_count(), pragma_page_size()"
        );

    private static bool TryTruncateLog(SqliteConnection connection) =>
        connection.ExecuteScalar<long>("PRAGMA wal_checkpoint(TRUNCATE)") == 0;

    private SqliteConnection Connect()
    {
        var connection = SqliteDatabase.Connect(file);
        connection.DefaultTimeout = 1;
        raw.sqlite3_busy_timeout(connection.Handle, ReaderTimeoutMilliseconds);
        return connection;
    }

    private async Task<bool> TryEmptyLogAsync(SqliteConnection connection, CancellationToken cancellationToken)
    {
        // A passive checkpoint does most of the copying, and blocks no write.
        await connection.ExecuteAsync("PRAGMA wal_checkpoint(PASSIVE)");
        return await writer.RunExclusiveAsync(() => TryTruncateLog(connection), cancellationToken);
    }

    private bool TryRebuild(SqliteConnection connection, CancellationToken cancellationToken)
    {
        if (GetUsedBytes(connection) <= MaxInMemoryBytes)
        {
            connection.Execute("PRAGMA temp_store = MEMORY");
        }

        // SQLite rolls the statement back when the handler returns a value other than zero.
        raw.sqlite3_progress_handler(
            connection.Handle,
            InstructionsPerCheck,
            _ => cancellationToken.IsCancellationRequested || writer.Waits.LongestWait > s_maxWriteWait ? 1 : 0,
            null
        );
        try
        {
            connection.Execute("VACUUM");
            return true;
        }
        catch (SqliteException exception) when (exception.SqliteErrorCode == raw.SQLITE_INTERRUPT)
        {
            return false;
        }
        finally
        {
            raw.sqlite3_progress_handler(connection.Handle, 0, null, null);
        }
    }
}
