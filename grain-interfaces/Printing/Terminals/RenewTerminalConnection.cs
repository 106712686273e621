namespace Actors.Printing;

/// <summary>A periodic request that tells a terminal's grain that the terminal's connection is still open.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.renew")]
public sealed record RenewTerminalConnection(Guid Connection, TerminalAbilities Abilities);
