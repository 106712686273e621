namespace Actors.Printing;

/// <summary>An item in a terminal's queue: either a print job or a command.</summary>
/// <param name="Files">The files to print. Empty for a command.</param>
/// <param name="Command">The command, or null for a print job.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.item")]
public sealed record TerminalQueueItem(Guid Id, ImmutableArray<QueuedFile> Files, TerminalCommand? Command);
