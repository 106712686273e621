namespace Actors.Silo.Hosting;

/// <summary>
/// Decorates the reminder table so that its writes go through <see cref="OrleansDatabase"/>. On SQLite, that serializes
/// them with grain state writes and makes them durable.
/// </summary>
internal sealed class DurableReminderTable(IReminderTable table, OrleansDatabase database) : IReminderTable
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
