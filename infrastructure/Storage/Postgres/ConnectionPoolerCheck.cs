using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>
/// Refuses a connection pooler that shares PostgreSQL sessions between its clients, such as PgBouncer in transaction or
/// statement mode. Our session settings and prepared statements would be lost, or would reach other clients.
/// </summary>
internal static class ConnectionPoolerCheck
{
    /// <summary>
    /// One round is enough for an idle pooler. More are needed if other clients change the order of its sessions, or if
    /// it runs as several processes that each have their own pool.
    /// </summary>
    private const int Rounds = 12;

    /// <exception cref="InvalidDataException">Sessions are shared.</exception>
    /// <exception cref="NpgsqlException">The database is unreachable or rejects the login.</exception>
    public static void ThrowIfSessionsAreShared(PostgresOptions options)
    {
        // Use plain connections, so that no session setting or prepared statement is left in a shared session.
        var settings = new NpgsqlConnectionStringBuilder(options.ConnectionString)
        {
            Pooling = false,
            Enlist = false,
            MaxAutoPrepare = 0,
            Timeout = options.ConnectTimeoutSeconds,
            CommandTimeout = options.CommandTimeoutSeconds,
        };
        using var source = NpgsqlDataSource.Create(settings);
        if (AreSessionsShared(source))
        {
            throw new InvalidDataException(
                "ConnectionStrings:Actors leads to a connection pooler in transaction or statement mode, which Actors "
                    + "does not support: set pool_mode = session in PgBouncer, or connect directly to PostgreSQL."
            );
        }
    }

    /// <summary>
    /// Marks the session of one connection, and checks that this connection always sees the mark and others never do.
    /// A pooler that rotates its sessions fails the first check. One that reuses the latest session, or has only one,
    /// fails the second. A pooler in session mode cannot fail either.
    /// </summary>
    private static bool AreSessionsShared(NpgsqlDataSource source)
    {
        using var marked = source.OpenConnection();

        // PostgreSQL announces the session's process ID at login. A pooler announces an invented one.
        if (marked.ExecuteScalar<int>("SELECT pg_backend_pid()") == marked.ProcessID)
        {
            return false;
        }

        var mark = Guid.NewGuid().ToString("N");
        marked.Execute($"SET actors.session_mark = '{mark}'");
        for (var round = 0; round < Rounds; round++)
        {
            using var other = source.OpenConnection();
            if (ReadMark(marked) != mark || ReadMark(marked) != mark || ReadMark(other) == mark)
            {
                return true;
            }
        }

        return false;
    }

    private static string? ReadMark(NpgsqlConnection connection) =>
        connection.ExecuteScalar<string>("SELECT current_setting('actors.session_mark', true)");
}
