namespace Actors.Printing;

/// <summary>The token that a terminal displays as a QR code.</summary>
/// <param name="Text">The token, without <c>Print:QR_TOKEN_PREFIX</c>.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.qr-token-shown")]
public sealed record QrToken(string Text, DateTimeOffset ShownUntil);
