namespace Actors.Api.Tallying;

/// <summary>A change to a certificate that needs no new QR code. A property that is absent or null is kept.</summary>
/// <param name="Type">The ID of the ticket type, or an empty string to remove the type.</param>
/// <param name="Blocked">Whether the certificate is refused at every door.</param>
/// <param name="Note">The text that the door must confirm, or an empty string to remove it.</param>
public sealed record ChangeTicketRequest(string? Type = null, bool? Blocked = null, string? Note = null);
