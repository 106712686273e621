namespace Actors.Tallying;

/// <summary>The number of attendees whose ticket is not revoked or blocked, by the status of their email.</summary>
/// <param name="Unsent">The number of attendees whose current address has not been emailed yet.</param>
public sealed record CodeMailCounts(int WithoutAddress, int Unsent, int Queued, int Sent, int Failed)
{
    public int People => WithoutAddress + Unsent + Queued + Sent + Failed;

    /// <summary>
    /// The number of tickets that were sent with other dates or times than they have now. The page
    /// <c>/console/campaigns/{slug}/tickets</c> offers to send these and the unsent ones.
    /// </summary>
    public int Outdated { get; init; }
}
