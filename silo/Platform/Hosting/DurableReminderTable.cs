using System.Data.Common;

namespace Actors.Silo.Hosting;

/// <summary>
/// Decorates the reminder table so that its writes go through <see cref="OrleansDatabase"/>. On SQLite, that serializes
/// them with grain state writes and makes them durable. Errors surface as <see cref="IOException"/>, as they do for
/// grain state, so that a request reports an outage and not a bug.
/// </summary>
internal sealed class DurableReminderTable(IReminderTable table, OrleansDatabase database, DatabaseWaits waits)
    : IReminderTable
{
    public Task StartAsync(CancellationToken cancellationToken = default) => table.StartAsync(cancellationToken);

    public Task<ReminderTableData> ReadRows(GrainId grainId) => MeasureAsync(() => table.ReadRows(grainId));

    public Task<ReminderTableData> ReadRows(uint begin, uint end) => TranslateAsync(() => table.ReadRows(begin, end));

    public Task<ReminderEntry?> ReadRow(GrainId grainId, string reminderName) =>
        MeasureAsync(() => table.ReadRow(grainId, reminderName));

    public Task<string?> UpsertRow(ReminderEntry entry) =>
        MeasureAsync(() => database.WriteAsync(() => table.UpsertRow(entry)));

    public Task<bool> RemoveRow(GrainId grainId, string reminderName, string eTag) =>
        MeasureAsync(() => database.WriteAsync(() => table.RemoveRow(grainId, reminderName, eTag)));

    public Task TestOnlyClearTable() => table.TestOnlyClearTable();

    public Task StopAsync(CancellationToken cancellationToken = default) => table.StopAsync(cancellationToken);

    /// <summary>Runs a call that a grain waits for, unlike the periodic reading of a range.</summary>
    private async Task<T> MeasureAsync<T>(Func<Task<T>> call)
    {
        using var wait = waits.Begin();
        return await TranslateAsync(call);
    }

    private async Task<T> TranslateAsync<T>(Func<Task<T>> call)
    {
        try
        {
            return await call();
        }
        catch (DbException exception)
        {
            throw database.ToIOException(exception);
        }
    }
}
