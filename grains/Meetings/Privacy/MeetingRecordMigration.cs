namespace Actors.Meetings;

/// <summary>A one-time migration that adds existing meetings to <see cref="MeetingRecordIndex"/>.</summary>
internal sealed class MeetingRecordMigration(GrainStateReader states, MeetingRecordIndex records, SettingStore settings)
    : StartupMigration(settings, "meeting-records-indexed")
{
    private const int RowsPerWrite = 500;

    public override Task MigrateAsync(CancellationToken cancellationToken) =>
        states.CopyAsync<MeetingState>(
            nameof(MeetingRecordMigration),
            MeetingState.Name,
            batch => AddBatchAsync(batch, cancellationToken),
            cancellationToken
        );

    private async Task AddBatchAsync(
        IReadOnlyList<StoredGrainState<MeetingState>> batch,
        CancellationToken cancellationToken
    )
    {
        var all = batch.SelectMany(stored =>
            MeetingRecord.ListFor(Guid.Parse(stored.Id), stored.State.Meeting, stored.State.Links)
        );
        foreach (var rows in all.Chunk(RowsPerWrite))
        {
            await records.AddAsync(rows, cancellationToken);
        }
    }
}
