using System.Text.Json.Serialization;

namespace Actors.Api.Printing;

/// <summary>The QR code that a kiosk displays.</summary>
/// <param name="QrToken">The full text of the QR code.</param>
/// <param name="Expires">When the next QR code replaces it.</param>
public sealed record KioskQrToken(
    [property: JsonConverter(typeof(AsciiStringConverter))] string QrToken,
    DateTimeOffset Expires
);
