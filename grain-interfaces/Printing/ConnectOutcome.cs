namespace Actors.Printing;

/// <summary>The result of a connection attempt.</summary>
/// <param name="Token">The QR token to display, or null if the connection was not accepted.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.connect-outcome")]
public sealed record ConnectOutcome(ConnectStatus Status, QrToken? Token);
