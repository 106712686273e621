namespace Actors.Api.Tallying.Doors;

/// <summary>The outcome of a sync, with what the client needs to notice that the database has lost scans.</summary>
/// <param name="Epoch">The ID of the database's epoch, or null if this process has not read it yet.</param>
/// <param name="Receipt">A <see cref="LogReceipt"/>, or null if the client should keep the one that it has.</param>
internal sealed record SyncReply(SyncOutcome Outcome, Guid? Epoch, string? Receipt);
