using System.Data.Common;

namespace Actors.Silo.Hosting;

/// <summary>
/// Decorates the reminder table so that its writes go through <see cref="OrleansDatabase"/>. On SQLite, that serializes
/// them with grain state writes and makes them durable. Errors surface as <see cref="IOException"/>, as they do for
/// grain state, so that a request reports an outage and not a bug.
/// </summary>
internal sealed class DurableReminderTable(IReminderTable table, OrleansDatabase database) : IReminderTable
{
    public Task StartAsync(CancellationToken cancellationToken = default) => table.StartAsync(cancellationToken);

    public Task<ReminderTableData> ReadRows(GrainId grainId) => TranslateAsync(() => table.ReadRows(grainId));

    public Task<ReminderTableData> ReadRows(uint begin, uint end) => TranslateAsync(() => table.ReadRows(begin, end));

    public Task<ReminderEntry?> ReadRow(GrainId grainId, string reminderName) =>
        TranslateAsync(() => table.ReadRow(grainId, reminderName));

    public Task<string?> UpsertRow(ReminderEntry entry) =>
        TranslateAsync(() => database.WriteAsync(() => table.UpsertRow(entry)));

    public Task<bool> RemoveRow(GrainId grainId, string reminderName, string eTag) =>
        TranslateAsync(() => database.WriteAsync(() => table.RemoveRow(grainId, reminderName, eTag)));

    public Task TestOnlyClearTable() => table.TestOnlyClearTable();

    public Task StopAsync(CancellationToken cancellationToken = default) => table.StopAsync(cancellationToken);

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
