namespace Actors.Tallying;

/// <summary>A one-time migration that adds the existing campaigns and readers to their list tables.</summary>
internal sealed class ListMigration(GrainStateReader states, CampaignStore store, SettingStore settings)
    : StartupMigration(settings, "tally-lists-migrated")
{
    public override async Task MigrateAsync(CancellationToken cancellationToken)
    {
        await states.CopyAsync<CampaignState>(nameof(ListMigration), "campaign", PutCampaignsAsync, cancellationToken);
        await states.CopyAsync<ReaderInfo>(nameof(ListMigration), "reader", PutReadersAsync, cancellationToken);

        async Task PutCampaignsAsync(IReadOnlyList<StoredGrainState<CampaignState>> batch)
        {
            foreach (var stored in batch)
            {
                await store.PutCampaignAsync(stored.Id, stored.State, stored.Version, cancellationToken);
            }
        }

        async Task PutReadersAsync(IReadOnlyList<StoredGrainState<ReaderInfo>> batch)
        {
            foreach (var stored in batch)
            {
                var reader = stored.State with { Id = Guid.ParseExact(stored.Id, "N") };
                await store.PutReaderAsync(reader, stored.Version, cancellationToken);
            }
        }
    }
}
