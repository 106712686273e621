namespace Actors.Printing;

/// <summary>A request to renew a connection's lease.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.renew")]
public sealed record RenewTerminal(Guid Connection, TerminalAbilities Abilities);
