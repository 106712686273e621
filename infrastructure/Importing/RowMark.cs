namespace Actors.Importing;

/// <summary>A sign that a row is not meant to be imported.</summary>
public enum RowMark
{
    None,

    /// <summary>The row is hidden by hand or by a filter.</summary>
    Hidden,

    /// <summary>A cell of the row is struck through.</summary>
    Struck,

    /// <summary>The row is a total, a title or a repetition of the header.</summary>
    Summary,

    /// <summary>The row matches <see cref="ImportTable.LeftOut"/>.</summary>
    LeftOut,
}
