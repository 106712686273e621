using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Asks for confirmation if a row seems to stand for several attendees, because it gets one ticket.</summary>
internal static class GroupRowScreening
{
    public static void Ask(ImportTable table, QuestionList questions, RowScreening screening)
    {
        var keys = table.Headers.Select(NameKey.From).ToList();
        var nameColumns = table.Columns.Where(pair => pair.Key.IsPartOfName && pair.Value > 0).ToList();
        foreach (var column in Enumerable.Range(1, keys.Count).Except(table.Columns.Values))
        {
            var header = table.Headers[column - 1];
            var twin = nameColumns.Find(pair => keys[pair.Value - 1] == keys[column - 1]).Value;
            if (twin == 0)
            {
                continue;
            }

            var count = table.Rows.Count(row =>
                row[column].Length > 0 && row[column] != row[twin] && screening.GetStatus(row) is RowStatus.Valid
            );
            if (count == 0)
            {
                continue;
            }

            var topic = Translatable("Column {letter}, “{name}”", ImportTable.GetColumnName(column), header);
            var text = Translatable(
                "Another column is also called “{name}”, so the names in this one get no tickets. If they "
                    + "are attendees, give them rows of their own in the file.",
                header
            );
            ImportChoice[] choices = [new("one", Translatable("Each row gets a ticket"))];
            questions.Ask(new ImportQuestion($"group-{column}", topic, text, count, choices) { Column = column });
        }
    }
}
