using Actors.Importing;

namespace Actors.Permits;

/// <summary>Asks before a column is taken for the holders only because its values look like names.</summary>
internal static class HolderQuestion
{
    private const string No = "no";

    /// <summary>Returns why no row can be imported if the user rejects the column, and otherwise null.</summary>
    public static ImportProblem? Ask(ImportTable table, QuestionList questions)
    {
        var column = table.GuessedHolderColumn;
        if (column == 0 || table.Columns[PermitColumns.LastName] != column)
        {
            return null;
        }

        var example = table.Rows.Select(row => row[column]).FirstOrDefault(cell => cell.Length > 0) ?? "";
        var answer = questions.Ask(
            new ImportQuestion(
                $"holder-{column}",
                Translatable("Layout of the file"),
                Translatable(
                    "Does the column “{column}” name the permit holders? It begins with “{text}”.",
                    table.Headers[column - 1],
                    ColumnText.Truncate(example)
                ),
                table.Rows.Count,
                [
                    new ImportChoice("yes", Translatable("Yes, these are the holders")),
                    new ImportChoice(No, Translatable("No, I will choose another column")),
                ]
            )
            {
                Column = column,
            }
        );
        return answer is No
            ? new ImportProblem("holder_unknown", Translatable("First choose the column that holds the names."))
            : null;
    }
}
