namespace Actors.Printing;

/// <summary>The result of changing a file.</summary>
/// <param name="File">The file after the operation, or null if the PIN is not in use.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.file-outcome")]
public sealed record PrintFileOutcome(PrintFileStatus Status, PrintFileInfo? File);
