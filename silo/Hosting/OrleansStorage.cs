using System.Data.Common;
using Npgsql;
using Orleans.Storage;

namespace Actors.Silo.Hosting;

/// <summary>
/// Orleans' storage when the database is away: callers hear of an outage, as from all other stores. After it the pool
/// holds connections that have died, which reads do not suffer from.
/// </summary>
internal sealed class OutageStorage(IGrainStorage storage, OrleansDatabase database) : IGrainStorage
{
    private const int Attempts = 3;

    public async Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await storage.ReadStateAsync(stateName, grainId, grainState);
                return;
            }
            catch (DbException failure)
            {
                var outage = Take(failure);
                if (attempt == Attempts || !PostgresFailure.IsLost(failure))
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

    /// <summary>Not repeated: whether a write whose answer was lost is stored, nobody knows.</summary>
    private async Task WriteAsync(Func<Task> write)
    {
        try
        {
            await database.WriteAsync(async () =>
            {
                await write();
                return true;
            });
        }
        catch (DbException failure)
        {
            throw Take(failure);
        }
    }

    private IOException Take(DbException failure)
    {
        if (PostgresFailure.IsLost(failure) && !PostgresFailure.IsExhausted(failure))
        {
            (database.Source as NpgsqlDataSource)?.Clear();
        }

        return PostgresFailure.ToIOException(failure);
    }
}

/// <summary>Orleans' reminders, whose writes take turns with those of grain state.</summary>
internal sealed class OrderlyReminders(IReminderTable table, OrleansDatabase database) : IReminderTable
{
    public Task StartAsync(CancellationToken cancellationToken = default) => table.StartAsync(cancellationToken);

    public Task<ReminderTableData> ReadRows(GrainId grainId) => table.ReadRows(grainId);

    public Task<ReminderTableData> ReadRows(uint begin, uint end) => table.ReadRows(begin, end);

    public Task<ReminderEntry?> ReadRow(GrainId grainId, string reminderName) => table.ReadRow(grainId, reminderName);

    public Task<string?> UpsertRow(ReminderEntry entry) => database.WriteAsync(() => table.UpsertRow(entry));

    public Task<bool> RemoveRow(GrainId grainId, string reminderName, string eTag) =>
        database.WriteAsync(() => table.RemoveRow(grainId, reminderName, eTag));

    public Task TestOnlyClearTable() => table.TestOnlyClearTable();

    public Task StopAsync(CancellationToken cancellationToken = default) => table.StopAsync(cancellationToken);
}
