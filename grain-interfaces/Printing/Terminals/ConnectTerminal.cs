namespace Actors.Printing;

/// <summary>A request to register a new connection from a terminal.</summary>
/// <param name="IsRepeated">
/// Whether the previous attempt for this connection returned <see cref="ConnectStatus.Asked"/>.
/// </param>
/// <param name="Abilities">The optional protocol features that the terminal has announced so far.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.connect")]
public sealed record ConnectTerminal(Guid Connection, bool IsRepeated, TerminalAbilities Abilities);
