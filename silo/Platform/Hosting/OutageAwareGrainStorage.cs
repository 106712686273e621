using System.Data.Common;
using Npgsql;
using Orleans.Storage;

namespace Actors.Silo.Hosting;

/// <summary>
/// Decorates grain storage so that database errors surface as <see cref="IOException"/>, without addresses or secrets.
/// Reads are retried, because the pool may still hold broken connections after an outage.
/// </summary>
internal sealed class OutageAwareGrainStorage(IGrainStorage storage, OrleansDatabase database, DatabaseWaits waits)
    : IGrainStorage
{
    private const int MaxReadAttempts = 3;

    public async Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        using var wait = waits.Begin();
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await storage.ReadStateAsync(stateName, grainId, grainState);
                return;
            }
            catch (DbException exception)
            {
                var outage = HandleFailure(exception);
                if (attempt == MaxReadAttempts || !PostgresFailure.IsConnectionLost(exception))
                {
                    throw outage;
                }
            }
        }
    }

    public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        WriteAsync(() => storage.WriteStateAsync(stateName, grainId, grainState));

    public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        WriteAsync(() => storage.ClearStateAsync(stateName, grainId, grainState));

    /// <summary>
    /// Runs a write once. It is not retried, because it may have been committed even though its response was lost.
    /// </summary>
    private async Task WriteAsync(Func<Task> write)
    {
        using var wait = waits.Begin();
        try
        {
            await database.WriteAsync(async () =>
            {
                await write();
                return true;
            });
        }
        catch (DbException exception)
        {
            throw HandleFailure(exception);
        }
    }

    /// <summary>Clears the pool if the connection was lost, and returns the exception to throw.</summary>
    private IOException HandleFailure(DbException exception)
    {
        if (PostgresFailure.IsConnectionLost(exception) && !PostgresFailure.IsPoolExhausted(exception))
        {
            (database.Source as NpgsqlDataSource)?.Clear();
        }

        return database.ToIOException(exception);
    }
}
