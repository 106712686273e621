using System.Buffers.Binary;
using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>Ensures that all silos which are connected to a database belong to one cluster.</summary>
/// <remarks>
/// Each connection of a silo holds a shared advisory lock whose key identifies the cluster, and is refused while a lock
/// with another key exists. PostgreSQL releases the locks when the connections close.
/// </remarks>
/// <param name="cluster">A text that is equal for silos that can find each other.</param>
/// <param name="onLost">Called when another cluster has taken the database while this silo was disconnected.</param>
internal sealed class ClusterLock(string cluster, Action<Exception> onLost)
{
    /// <summary>The first key of these locks, "Actc" in ASCII.</summary>
    public const int LockNamespace = 0x41637463;

    private const string ConflictMessage =
        "The silos of another cluster are using this database. Give all silos the same Cluster:Id, and set "
        + "ConnectionStrings:Redis for all of them or for none. To change either setting, stop all silos first.";

    /// <summary>How long the previous cluster gets to reconnect, in case the database has just restarted.</summary>
    private static readonly TimeSpan s_takeoverDelay = TimeSpan.FromSeconds(10);

    /// <summary>The second key, which is never 0.</summary>
    private readonly int _key =
        (BinaryPrimitives.ReadInt32BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(cluster))) & int.MaxValue) | 1;

    private volatile bool _isClaimed;

    private string IsTakenSql =>
        $"""
            EXISTS (
                SELECT FROM pg_locks
                WHERE locktype = 'advisory' AND classid = {LockNamespace} AND objid NOT IN (0, {_key})
                  AND database = (SELECT oid FROM pg_database WHERE datname = current_database()))
            """;

    // The lock with key 0 lets only one connection at a time check and acquire.
    private string AcquireSql =>
        $"""
            DO 'BEGIN PERFORM pg_advisory_xact_lock({LockNamespace}, 0); END';
            SELECT CASE WHEN {IsTakenSql} THEN false ELSE pg_try_advisory_lock_shared({LockNamespace}, {_key}) END
            """;

    /// <summary>Claims the migrated database at startup. From then on, every new connection takes the lock.</summary>
    /// <exception cref="InvalidDataException">Another cluster is using the database.</exception>
    public void Claim(NpgsqlDataSource source, CancellationToken stoppingToken)
    {
        using (var unlocked = source.OpenConnection())
        {
            var sql = $"SELECT cluster <> @cluster AND NOT {IsTakenSql} FROM storage_generation";
            if (unlocked.ExecuteScalar<bool?>(sql, new { cluster }) is true)
            {
                stoppingToken.WaitHandle.WaitOne(s_takeoverDelay);
            }
        }

        _isClaimed = true;
        source.Clear();
        using var locked = source.OpenConnection();
        locked.Execute("UPDATE storage_generation SET cluster = @cluster", new { cluster });
    }

    /// <summary>Takes the lock for a connection that is opened during startup.</summary>
    /// <exception cref="InvalidDataException">Another cluster is using the database.</exception>
    public void Acquire(NpgsqlConnection connection)
    {
        if (_isClaimed && !connection.ExecuteScalar<bool>(AcquireSql))
        {
            throw new InvalidDataException(ConflictMessage);
        }
    }

    /// <summary>Takes the lock for a connection of a running silo.</summary>
    /// <exception cref="DependencyUnavailableException">Another cluster is using the database.</exception>
    public async Task AcquireAsync(NpgsqlConnection connection)
    {
        if (!await connection.ExecuteScalarAsync<bool>(AcquireSql))
        {
            var conflict = new DependencyUnavailableException(ConflictMessage);
            onLost(conflict);
            throw conflict;
        }
    }
}
