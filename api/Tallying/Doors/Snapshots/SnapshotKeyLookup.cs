namespace Actors.Api.Tallying.Doors;

/// <summary>Determines which snapshot a reader gets.</summary>
internal sealed class SnapshotKeyLookup(IGrainFactory grains, EntryRulesLookup rules, DataGenerationStore generations)
{
    public async Task<SnapshotKey> GetAsync(ReaderInfo reader, CancellationToken cancellationToken) =>
        new(
            reader.Campaign,
            await SnapshotContent.LoadAsync(reader, grains),
            SnapshotEvents.GetEntryLimit(await rules.GetCurrentAsync(reader.Campaign)),
            await generations.GetAsync(reader.Campaign, cancellationToken)
        );
}
