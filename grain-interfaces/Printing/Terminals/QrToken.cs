namespace Actors.Printing;

/// <summary>The token that a terminal displays as a QR code.</summary>
/// <param name="Text">The token, without <c>Print:QR_TOKEN_PREFIX</c>.</param>
/// <param name="ShownUntil">When the terminal is due to replace this token with the next one.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.qr-token-shown")]
public sealed record QrToken(string Text, DateTimeOffset ShownUntil);
