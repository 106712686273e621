namespace Actors.Tallying.Sources;

/// <summary>An undo has started while its import was still running, and may have missed the last batch.</summary>
public sealed class ImportUndoneException() : Exception("The import was stopped by an undo.");
