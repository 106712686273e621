namespace Actors.Printing;

/// <summary>Probes the active connection, which is replaced by a new one unless the terminal responds.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.challenge-push")]
public sealed record ChallengePush : Push;
