namespace Actors.Api.Tallying;

/// <summary>Identifies the snapshots that readers can share.</summary>
/// <param name="EntryLimit">See <see cref="SnapshotEvents.GetEntryLimit"/>.</param>
internal sealed record SnapshotKey(string Campaign, SnapshotContent Content, int EntryLimit)
{
    public static async Task<SnapshotKey> LoadAsync(ReaderInfo reader, IGrainFactory grains, EntryRulesLookup rules) =>
        new(
            reader.Campaign,
            await SnapshotContent.LoadAsync(reader, grains),
            SnapshotEvents.GetEntryLimit(await rules.GetCurrentAsync(reader.Campaign))
        );
}
