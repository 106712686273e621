namespace Actors.Tallying.Ticketing;

/// <summary>A certificate, and what has happened to it.</summary>
/// <param name="Passages">The number of its entries, exits and ticks that have not been undone.</param>
/// <param name="Baseline">See <see cref="ImportBaselineStore"/>.</param>
/// <param name="BeforeImport">What it was before the last import that changed it, until that expires.</param>
/// <param name="FollowsShop">Whether a connected shop keeps it up to date.</param>
/// <param name="WasSent">Whether the mail server has accepted any email with it.</param>
public sealed record TicketUsage(
    CertificateInfo Ticket,
    int Passages = 0,
    string? MailId = null,
    bool IsReplaced = false,
    string? Baseline = null,
    TicketBeforeImport? BeforeImport = null,
    bool FollowsShop = false,
    bool WasSent = false
)
{
    /// <summary>Its latest ticket email, if that is on its way or any has reached its address.</summary>
    /// <remarks>
    /// The mail queue's ID ends with the recipient's address. That part is dropped, because an import stores this record
    /// for its undo, where the erasure of a buyer would not find the address.
    /// </remarks>
    public string? MailId { get; init; } = MailId?.Split('>')[0];
}
