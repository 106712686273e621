namespace Actors.Api.Tallying.Ticketing;

/// <summary>The links and the short code that an attendee receives.</summary>
/// <param name="QrCodeUrl">The URL of the QR code image. It requires no token.</param>
/// <param name="ShortCode">The code to type instead of scanning, formatted as XXXX-XXXX.</param>
/// <param name="TicketUrl">The URL of the ticket page. It requires no token.</param>
public sealed record CertificateLink(string QrCodeUrl, string ShortCode, string TicketUrl);
