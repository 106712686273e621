namespace Actors.Printing;

/// <summary>A request to renew the lease that keeps a terminal's connection active.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.renew")]
public sealed record RenewTerminal(Guid Connection, TerminalAbilities Abilities);
