using Npgsql;

namespace Actors.Storage;

/// <summary>Classifies PostgreSQL and network errors, and translates them to <see cref="IOException"/>.</summary>
/// <remarks>
/// The SQLSTATE prefixes used here are 08 (connection), 21 to 23 (invalid data or constraint violation),
/// 28 (authorization) and 57P (shutdown or startup).
/// </remarks>
public static class PostgresFailure
{
    /// <summary>
    /// Returns whether the connection is broken or unusable. If it broke during a write, the outcome of that write is
    /// unknown.
    /// </summary>
    public static bool IsConnectionLost(Exception exception) =>
        exception is PostgresException server
            ? server.InvariantSeverity is "FATAL" or "PANIC"
                || server.SqlState
                    is ['0', '8', ..]
                        or ['5', '7', 'P', ..]
                        or PostgresErrorCodes.InvalidSqlStatementName
            : exception
                is NpgsqlException
                    or IOException
                    or TimeoutException
                    or System.Net.Sockets.SocketException
                    or ObjectDisposedException;

    /// <summary>Returns whether the pool had no free connection. The pooled connections are still healthy.</summary>
    public static bool IsPoolExhausted(Exception exception) =>
        exception is NpgsqlException { InnerException: TimeoutException }
        && exception.Message.StartsWith("The connection pool has been exhausted", StringComparison.Ordinal);

    /// <summary>Returns whether a write was refused because its connection is read-only (SQLSTATE 25006).</summary>
    public static bool IsReadOnly(Exception exception) =>
        exception is PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction };

    /// <summary>Returns whether a transaction was aborted by a lock timeout or a deadlock. It can be retried.</summary>
    public static bool IsLockConflict(Exception? exception) =>
        exception
            is PostgresException
            {
                SqlState: PostgresErrorCodes.LockNotAvailable or PostgresErrorCodes.DeadlockDetected
            };

    /// <summary>
    /// Returns whether a connection error at startup is worth retrying, because the database is unreachable or not
    /// ready yet. A wrong user name, password or database name is not.
    /// </summary>
    public static bool IsTransientAtStartup(Exception exception) =>
        exception
            is PostgresException
            {
                SqlState: ['0', '8', ..] or ['5', '7', 'P', ..] or PostgresErrorCodes.TooManyConnections
            }
        || (exception is not PostgresException && IsConnectionLost(exception));

    /// <summary>
    /// Wraps an error in a <see cref="DependencyUnavailableException"/> or a <see cref="RowRefusedException"/> whose
    /// message contains no address or secret.
    /// </summary>
    public static IOException ToIOException(Exception exception) =>
        exception switch
        {
            DependencyUnavailableException outage => outage,
            RowRefusedException refused => refused,
            PostgresException { SqlState: PostgresErrorCodes.DiskFull } => new DependencyUnavailableException(
                "Nothing was written: the database server's disk is full.",
                exception
            ),
            PostgresException { SqlState: PostgresErrorCodes.TooManyConnections } => new DependencyUnavailableException(
                "The database server has reached its connection limit.",
                exception
            ),
            PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction } =>
                new DependencyUnavailableException("Nothing was written: the database server is read-only.", exception),
            PostgresException { SqlState: PostgresErrorCodes.LockNotAvailable } => new DependencyUnavailableException(
                "Nothing was written: another transaction has locked the row.",
                exception
            ),
            PostgresException { SqlState: PostgresErrorCodes.QueryCanceled } => new DependencyUnavailableException(
                "Nothing was written: the statement timed out.",
                exception
            ),
            PostgresException { SqlState: ['2', '8', ..] } => new DependencyUnavailableException(
                "The database server rejected the user name or password.",
                exception
            ),
            PostgresException { SqlState: PostgresErrorCodes.InvalidCatalogName } => new DependencyUnavailableException(
                "The database does not exist on this server.",
                exception
            ),
            PostgresException { SqlState: ['5', '7', 'P', ..] } => new DependencyUnavailableException(
                "The database server is stopping or starting.",
                exception
            ),
            PostgresException { SqlState: ['2', '1' or '2' or '3', ..] } row => new RowRefusedException(
                $"Database error: {row.MessageText} ({row.SqlState}).",
                exception
            ),
            PostgresException server => new DependencyUnavailableException(
                $"Database error: {server.MessageText} ({server.SqlState}).",
                exception
            ),
            TimeoutException or NpgsqlException { InnerException: TimeoutException } =>
                new DependencyUnavailableException("The database server did not respond in time.", exception),
            _ when IsConnectionLost(exception) => new DependencyUnavailableException(
                "The database server cannot be reached.",
                exception
            ),
            _ => new DependencyUnavailableException($"Database error: {exception.Message}", exception),
        };
}
