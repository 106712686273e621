namespace Actors.Tallying.Doors;

/// <summary>The positions from which a phone follows the changes after it has stored a snapshot.</summary>
/// <param name="Log">The position of the campaign's newest row in the scan log, or 0 if there is none.</param>
/// <param name="Feed">The position of the campaign's newest certificate change, or 0 if there is none.</param>
/// <param name="PrunedBefore">
/// The snapshot leaves out the session tickets whose QR codes all expired before this time. Null if there are none.
/// </param>
public sealed record SnapshotCursors(long Log, long Feed, DateTimeOffset? PrunedBefore = null);
