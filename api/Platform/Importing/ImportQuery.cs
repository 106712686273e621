namespace Actors.Api.Importing;

/// <summary>The options of an import. The sheet, header row and columns are detected if they are omitted.</summary>
public sealed class ImportQuery
{
    /// <summary>The name of the worksheet to import.</summary>
    public string? Sheet { get; set; }

    /// <summary>The number of the header row, from 1 to 30, or 0 if the file has none.</summary>
    public int? HeaderLine { get; set; }

    /// <summary>
    /// Maps fields to column numbers, which start at 1. For example, <c>name:2,email:0</c> reads the name from column 2
    /// and does not import the email address.
    /// </summary>
    public string? Columns { get; set; }

    /// <summary>
    /// For attendees and permits, the numbers of the extra columns to store, such as <c>5,6</c>.
    /// </summary>
    public string? Keep { get; set; }

    /// <summary>
    /// Leaves out the rows that have one of some values in a column. For example, <c>4:Bus 2|Bus 3</c> names two values
    /// of column 4, and <c>4:</c> its empty cells.
    /// </summary>
    public string? LeaveOut { get; set; }

    /// <summary>
    /// How to read dates such as 03/04/2026: <c>dayFirst</c> or <c>monthFirst</c>. If omitted, they are accepted
    /// only if a date such as 30/06/2026 shows the order.
    /// </summary>
    [RegularExpression("dayFirst|monthFirst")]
    public string? Dates { get; set; }

    /// <summary>
    /// The answers to the questions that the preview lists, as <c>id:answer</c> pairs, such as
    /// <c>hidden:skip,column-7:ignore</c>. <c>column-7:use</c> makes any column a status. Other answers to questions
    /// that the file does not raise are ignored.
    /// </summary>
    public string? Answers { get; set; }

    /// <summary>Whether a question without an answer gets its suggested answer, if it has one.</summary>
    public bool? Suggestions { get; set; }

    /// <summary>Whether to revoke the certificates of cancelled tickets instead of blocking them.</summary>
    public bool? Revoke { get; set; }

    /// <summary>
    /// For attendee imports, where readers check barcodes that are short enough to be guessed from their hashes:
    /// <c>online</c> only, or also <c>offline</c>. This is a setting of the whole campaign, which starts as
    /// <c>online</c>. Changing it requires the scope <c>tally.admin</c>.
    /// </summary>
    [RegularExpression("online|offline")]
    public string? Guessable { get; set; }
}
