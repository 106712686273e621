using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Actors.Storage;

/// <summary>Translates SQLite's errors to <see cref="IOException"/>, whose message contains no path.</summary>
internal static class SqliteFailure
{
    public static IOException ToIOException(SqliteException exception) =>
        exception.SqliteErrorCode switch
        {
            raw.SQLITE_FULL => new DependencyUnavailableException(
                "Nothing was written: the disk or the database file is full.",
                exception
            ),
            raw.SQLITE_BUSY => new DependencyUnavailableException(
                "Nothing was written: another process has locked the database.",
                exception
            ),
            raw.SQLITE_READONLY => new DependencyUnavailableException(
                "Nothing was written: the database file is read-only.",
                exception
            ),
            raw.SQLITE_CORRUPT or raw.SQLITE_NOTADB => new DatabaseDamagedException(exception),
            raw.SQLITE_TOOBIG => new RowRefusedException("Nothing was written: the row is too large.", exception),
            raw.SQLITE_CONSTRAINT or raw.SQLITE_MISMATCH or raw.SQLITE_ERROR => new RowRefusedException(
                $"Database error: {exception.Message}",
                exception
            ),
            _ => new DependencyUnavailableException($"Database error: {exception.Message}", exception),
        };
}
