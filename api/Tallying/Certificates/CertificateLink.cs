namespace Actors.Api.Tallying;

/// <summary>The QR code URL and short code that an attendee receives.</summary>
/// <param name="QrCodeUrl">The URL of the QR code image. It requires no token.</param>
/// <param name="ShortCode">The code to type instead of scanning, formatted as XXXX-XXXX.</param>
internal sealed record CertificateLink(string QrCodeUrl, string ShortCode);
