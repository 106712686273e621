namespace Actors.Printing;

/// <summary>Sends the terminal a new QR token to display.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.token-push")]
public sealed record QrTokenPush(QrToken Token) : Push;
