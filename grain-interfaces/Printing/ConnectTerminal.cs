namespace Actors.Printing;

/// <summary>A request to become the terminal's active connection.</summary>
/// <param name="IsRepeated">Whether this is the retry after <see cref="ConnectStatus.Asked"/>.</param>
/// <param name="Abilities">The protocol extensions that the terminal has announced so far.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.connect")]
public sealed record ConnectTerminal(Guid Connection, bool IsRepeated, TerminalAbilities Abilities);
