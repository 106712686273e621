namespace Actors.Importing;

/// <summary>A sheet of a workbook, or a whole CSV file.</summary>
public sealed record Sheet(string Name, IReadOnlyList<SheetRow> Rows)
{
    /// <summary>Whether most delimiters of a CSV file are followed by a space, as punctuation is.</summary>
    public bool HasSpacedDelimiters { get; init; }

    /// <summary>The name of the character set in which a CSV file was read, or null for a workbook.</summary>
    public string? Charset { get; init; }

    public bool IsCharsetGuessed { get; init; }
}
