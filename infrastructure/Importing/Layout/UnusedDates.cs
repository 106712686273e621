namespace Actors.Importing;

/// <summary>Names the columns of dates that are not used, in a file whose last days were not found.</summary>
public static class UnusedDates
{
    private const string Ignore = "ignore";

    /// <remarks>The question stops an import only if a header speaks of an end. Otherwise, it informs.</remarks>
    public static void Mention(ImportTable table, QuestionList questions, ImportField lastDay)
    {
        var column = table.Columns[lastDay];
        if (column != table.DetectedColumns[lastDay] || table.Rows.Any(row => row[column].Length > 0))
        {
            return;
        }

        var unused = Enumerable
            .Range(1, table.Headers.Length)
            .Except(table.Columns.Values.Concat(table.MetadataColumns))
            .Select(free => new ColumnValues(table.Headers[free - 1], table.Rows, free))
            .Where(PeriodFinder.IsCandidate)
            .ToList();
        if (unused.Count == 0)
        {
            return;
        }

        var text = Translatable(
            "These columns of dates are not used: {columns}. If one has the last day, choose “{field}” in its menu.",
            string.Join(", ", unused.Select(values => values.Header)),
            lastDay.Label
        );
        ImportChoice[] choices = [new(Ignore, Translatable("Do not use these dates"))];
        var topic = Translatable("Columns that were not recognised");
        questions.Ask(
            new ImportQuestion("unused-dates", topic, text, table.Rows.Count, choices)
            {
                Answer = unused.Exists(values => PeriodFinder.NamesEnd(values.Words)) ? null : Ignore,
                HoldsForNextFile = true,
            }
        );
    }
}
