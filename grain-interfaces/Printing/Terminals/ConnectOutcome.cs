namespace Actors.Printing;

/// <summary>The result of a terminal's attempt to connect, with its first QR token.</summary>
/// <param name="Token">The QR token to display, or null if the connection was not accepted.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.connect-outcome")]
public sealed record ConnectOutcome(ConnectStatus Status, QrToken? Token);
