namespace Actors.Api.Tallying.Doors;

/// <summary>Identifies the snapshots that readers can share.</summary>
/// <param name="EntryLimit">See <see cref="SnapshotEvents.GetEntryLimit"/>.</param>
/// <param name="Generation">See <see cref="DataGenerationStore"/>.</param>
internal sealed record SnapshotKey(string Campaign, SnapshotContent Content, int EntryLimit, long Generation = 0);
