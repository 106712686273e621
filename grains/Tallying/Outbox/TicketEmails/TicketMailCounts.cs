namespace Actors.Tallying.Outbox;

/// <summary>The number of tickets that are not revoked or blocked, by the status of their email.</summary>
/// <param name="Unsent">The number of tickets that have not been emailed to their current address yet.</param>
public sealed record TicketMailCounts(int WithoutAddress, int Unsent, int Queued, int Sent, int Failed)
{
    public int People => WithoutAddress + Unsent + Queued + Sent + Failed + Expired;

    /// <summary>The number of tickets that expired unsent. A mailing leaves them out.</summary>
    public int Expired { get; init; }

    /// <summary>How many of the unsent tickets have a shop's barcode, so that they need no email.</summary>
    public int FromShop { get; init; }

    /// <summary>How many tickets now have another time or place than their attendee's last email.</summary>
    public int Outdated { get; init; }
}
