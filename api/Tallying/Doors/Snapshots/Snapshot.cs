namespace Actors.Api.Tallying.Doors;

/// <summary>A finished snapshot. It contains nothing that is specific to one reader.</summary>
/// <param name="Gzip">The compressed response body.</param>
internal sealed record Snapshot(byte[] Gzip, SnapshotCursors Cursors, int TicketCount);
