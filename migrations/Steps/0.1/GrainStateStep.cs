namespace Actors.Migrations.FirstFormat;

/// <summary>Moves grain state and reminders into Orleans' tables. Their names and keys stay the same.</summary>
[Step("0.1", "210-grain-state")]
internal sealed class GrainStateStep : IStep
{
    private static readonly (string Name, Shape Shape)[] s_states =
    [
        ("campaign", TallyingShapes.Campaign),
        ("campaign-counts", TallyingShapes.Counts),
        ("reader", TallyingShapes.Reader),
        ("print-file", PrintingShapes.File),
        ("print-quota", PrintingShapes.Quota),
        ("terminal", PrintingShapes.Terminal),
        ("qr-token", PrintingShapes.QrToken),
        ("pairing", PrintingShapes.Pairing),
        ("meeting", MeetingShapes.Meeting),
        ("user", NotificationShapes.User),
        ("push-statistics", NotificationShapes.Statistics),
        ("schedule", PermitShapes.Schedule),
    ];

    public void Run(StoredData data)
    {
        foreach (var (name, shape) in s_states)
        {
            var rows = data.Stream("SELECT key, payload FROM old_state WHERE name = @name", new { name });
            data.States.Insert(
                name,
                rows.Select(row => (row.Get<string>("key"), shape.ReadState(row.Get<byte[]>("payload"))))
            );
        }

        // In 0.1, one sweep deletes the expired print files, and their grains take no reminders.
        foreach (var row in data.Stream("SELECT * FROM old_reminder WHERE grain_type <> 'printfile'"))
        {
            data.Reminders.Set(
                row.Get<string>("grain_type"),
                row.Get<string>("grain_key"),
                row.Get<string>("name"),
                row.Get<DateTimeOffset>("start_at"),
                new TimeSpan(row.Get<long>("period"))
            );
        }
    }
}
