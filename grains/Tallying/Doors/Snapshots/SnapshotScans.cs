namespace Actors.Tallying.Doors;

/// <summary>The part of a campaign's scan log from which a snapshot is made.</summary>
/// <param name="ByCertificate">
/// Each certificate's passages, undos and resolutions. A scan has only the properties that admission depends on.
/// </param>
/// <param name="Conflicts">The certificates that most recently had a conflict opened, newest first.</param>
public sealed record SnapshotScans(IReadOnlyDictionary<Guid, List<Scan>> ByCertificate, ImmutableArray<Guid> Conflicts)
{
    public const int MaxConflicts = 200;

    public static SnapshotScans Empty { get; } = new(new Dictionary<Guid, List<Scan>>(), []);
}
