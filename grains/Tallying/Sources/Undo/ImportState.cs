namespace Actors.Tallying.Sources;

/// <summary>Whether an import has been undone.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum ImportState
{
    Applied = 0,

    /// <summary>An undo is running, or was interrupted.</summary>
    Undoing = 1,
    Undone = 2,
}
