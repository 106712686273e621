namespace Actors.Printing;

/// <summary>
/// Requests a ping of the terminal's active connection. If the terminal does not respond, a newer connection replaces
/// the active one.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.printing.challenge-push")]
public sealed record ChallengePush : Push;
