using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>
/// An advisory lock on a connection of its own. Unlike a lease, it lasts however long a backup takes, and ends when its
/// process does.
/// </summary>
internal sealed class PostgresBackupLock(string connectionString, int lockId) : IAsyncDisposable
{
    /// <summary>The first key of these locks, "Actb" in ASCII.</summary>
    private const int LockNamespace = 0x41637462;

    private readonly NpgsqlDataSource _pool = PostgresSnapshot.CreatePool(connectionString);
    private NpgsqlConnection? _connection;

    /// <returns>False if another connection holds the lock.</returns>
    public Task<bool> TryAcquireAsync(CancellationToken cancellationToken) =>
        QueryAsync($"SELECT pg_try_advisory_lock({LockNamespace}, {lockId})", cancellationToken);

    /// <exception cref="IOException">Another connection held the lock for longer than the pool's timeout.</exception>
    public Task AcquireAsync(CancellationToken cancellationToken) =>
        QueryAsync($"SELECT true FROM pg_advisory_lock({LockNamespace}, {lockId})", cancellationToken);

    public async ValueTask DisposeAsync()
    {
        if (_connection is not null)
        {
            try
            {
                // Closing would release the lock too, but only a moment after this call has returned.
                await _connection.ExecuteAsync("SELECT pg_advisory_unlock_all()");
            }
            catch (Exception exception) when (exception is NpgsqlException or InvalidOperationException)
            {
                // The lock has ended with its connection.
            }

            await _connection.DisposeAsync();
        }

        await _pool.DisposeAsync();
    }

    private async Task<bool> QueryAsync(string sql, CancellationToken cancellationToken)
    {
        try
        {
            _connection ??= await _pool.OpenConnectionAsync(cancellationToken);
            return await _connection.ExecuteScalarAsync<bool>(
                new CommandDefinition(sql, cancellationToken: cancellationToken)
            );
        }
        catch (NpgsqlException exception)
        {
            throw PostgresFailure.ToIOException(exception);
        }
    }
}
