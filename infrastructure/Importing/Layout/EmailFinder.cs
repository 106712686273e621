using Actors.Mail;

namespace Actors.Importing;

/// <summary>Finds the email addresses that no header names, such as those under "Parent email".</summary>
internal static class EmailFinder
{
    private const string Ignore = "ignore";
    private const int SampleCells = 50;

    /// <summary>A family shares an address. One that more rows share is a teacher's or an office's.</summary>
    private const int MaxRowsPerAddress = 3;

    /// <summary>Returns the leftmost of the columns with the most different addresses, or 0.</summary>
    /// <remarks>A field's column is not screened, so "Cancelled by" must never become the address.</remarks>
    public static int Find(IEnumerable<ColumnValues> addressColumns) =>
        addressColumns
            .Where(values => values.Words is { NamesAgent: false, Meaning: not > RowStatus.Valid })
            .Where(values => values.FilledRowCount <= values.FilledValueCount * MaxRowsPerAddress)
            .MaxBy(values => values.FilledValueCount)
            ?.Column
        ?? 0;

    /// <summary>Empty cells do not count, because a list can have addresses for only a few of its rows.</summary>
    public static bool HoldsAddresses(IReadOnlyList<SheetRow> rows, int column)
    {
        var cells = rows.Select(row => row[column]).Where(cell => cell.Length > 0).Take(SampleCells).ToList();
        return cells.Count(cell => CellKinds.IsEmail(cell) && MailAddresses.IsValid(cell)) * 2 > cells.Count;
    }

    /// <summary>Names the columns of addresses that are not used, unless the user has chosen one.</summary>
    /// <remarks>
    /// Beside a column that its header names, only the rows without an address count. The question has a default
    /// answer, so it informs and never stops an import.
    /// </remarks>
    public static void MentionUnused(ImportTable table, QuestionList questions)
    {
        var fields = table.Columns.Where(pair => pair.Key.Content is FieldContent.Email or FieldContent.OtherEmail);
        var email = fields.FirstOrDefault(pair => pair.Key.Content is FieldContent.Email).Key;
        if (email is null || fields.Any(pair => pair.Value > 0 && pair.Value != table.DetectedColumns[pair.Key]))
        {
            return;
        }

        var named = fields.Where(pair => table.RecognisedColumns[pair.Key] > 0).Select(pair => pair.Value).ToList();
        if (named.Count > 0 && (table.IsOwnExport || named.Contains(0)))
        {
            return;
        }

        var used = fields.Select(pair => pair.Value).ToList();
        var rows = table.Rows.Where(row => named.Count == 0 || used.TrueForAll(one => row[one].Length == 0)).ToList();
        var unused = Enumerable
            .Range(1, table.Headers.Length)
            .Except(table.Columns.Values)
            .Where(column => HoldsAddresses(rows, column))
            .Select(column => table.Headers[column - 1])
            .ToList();
        if (unused.Count == 0)
        {
            return;
        }

        var text = Translatable(
            "No emails are sent to the addresses under: {columns}. To use a column, choose “{field}” in its menu.",
            string.Join(", ", unused),
            email.Label
        );
        ImportChoice[] choices = [new(Ignore, Translatable("Do not use these addresses"))];
        var topic = Translatable("Columns that were not recognised");
        questions.Ask(new ImportQuestion("addresses", topic, text, rows.Count, choices) { Answer = Ignore });
    }
}
