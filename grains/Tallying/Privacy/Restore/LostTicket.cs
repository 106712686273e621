namespace Actors.Tallying.Privacy;

/// <summary>A ticket that was issued after a backup, and that doors no longer know since that was restored.</summary>
/// <param name="Id">The UUID in the ticket's QR code.</param>
/// <param name="Campaign">The campaign's slug. The campaign may be lost too.</param>
/// <param name="CampaignName">The campaign's name, or its slug if it is lost.</param>
/// <param name="Email">The attendee's address, or else the buyer's. Empty if there is none.</param>
/// <param name="TicketType">The ID of the ticket type, or null.</param>
/// <param name="ReplacedId">The revoked ticket that this one replaced, or null.</param>
/// <param name="IsTransfer">Whether the replaced ticket was another person's.</param>
/// <param name="ListedAt">The time of the restore.</param>
public sealed record LostTicket(
    Guid Id,
    string Campaign,
    string CampaignName,
    string Name,
    string Email,
    string? TicketType,
    Guid? ReplacedId,
    bool IsTransfer,
    DateTimeOffset ListedAt
);
