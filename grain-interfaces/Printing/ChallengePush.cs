namespace Actors.Printing;

/// <summary>
/// Asks the API process to ping a terminal on its existing connection, because the terminal has opened a second one. If
/// the ping gets no response, the second connection replaces the first.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.printing.challenge-push")]
public sealed record ChallengePush : Push;
