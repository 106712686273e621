namespace Actors.Importing;

/// <summary>A sign that the author of a file did not mean a row to be imported.</summary>
public enum RowMark
{
    None,

    /// <summary>The row is hidden by hand or by a filter.</summary>
    Hidden,

    /// <summary>A cell of the row is struck through.</summary>
    Struck,

    /// <summary>The row is a total, a title or a repetition of the header.</summary>
    Summary,
}
