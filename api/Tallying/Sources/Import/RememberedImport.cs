using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>What the user chose in a finished import. Columns are numbered as in its file.</summary>
/// <param name="Headers">Hashes, because a line that was mistaken for the header holds personal data.</param>
/// <param name="Columns">The fields for which the user overruled the detection.</param>
internal sealed record RememberedImport(
    Guid Id,
    string[] Headers,
    RememberedColumn[] Columns,
    int[] Kept,
    Dictionary<string, string> Answers
)
{
    public static RememberedImport Create(Guid id, ImportTable table, IEnumerable<ImportQuestion> questions)
    {
        var columns = table
            .Columns.Select(pair => new RememberedColumn(pair.Key.Name, table.DetectedColumns[pair.Key], pair.Value))
            .Where(column => column.Chosen != column.Detected);

        // The meaning of a column or value holds for the next file. A decision about rows does not.
        var answers = questions
            .Where(question => question is { Column: not null, Answer: not (null or TicketTypeMatcher.Create) })
            .Select(question => question.Id)
            .Where(table.Answers.ContainsKey)
            .Distinct(StringComparer.Ordinal)
            .ToDictionary(key => key, key => table.Answers[key], StringComparer.Ordinal);
        return new(id, HashHeaders(table), [.. columns], [.. table.MetadataColumns], answers);
    }

    public bool HasLayoutOf(ImportTable table) => Headers.SequenceEqual(HashHeaders(table), StringComparer.Ordinal);

    /// <summary>Returns the table with the choices that fit its headers, or null if none does.</summary>
    public ImportTable? ApplyTo(ImportTable table)
    {
        var headers = HashHeaders(table);
        var isInPlace = headers.Take(Headers.Length).SequenceEqual(Headers, StringComparer.Ordinal);
        var columns = table
            .Columns.Keys.Join(
                Columns,
                field => field.Name,
                column => column.Field,
                (field, column) => (field, column),
                StringComparer.Ordinal
            )
            .Where(pair => Fits(pair.column, table.Columns[pair.field]))
            .ToDictionary(pair => pair.field, pair => Locate(pair.column.Chosen));
        var kept = Kept.Select(Locate).Where(column => column > 0).ToImmutableSortedSet();

        // The IDs of the other questions contain the number of their column.
        var answers = Answers
            .Where(answer =>
                isInPlace || answer.Key.StartsWith(TicketTypeMatcher.QuestionPrefix, StringComparison.Ordinal)
            )
            .ToImmutableDictionary(StringComparer.Ordinal);
        return columns.Count + kept.Count + answers.Count == 0
            ? null
            : table with
            {
                Columns = table.Columns.SetItems(columns),
                MetadataColumns = kept,
                Answers = answers,
            };

        int Locate(int former) => isInPlace || former == 0 ? former : Array.IndexOf(headers, Headers[former - 1]) + 1;

        bool Fits(RememberedColumn column, int detected) =>
            column.Chosen > 0 ? Locate(column.Chosen) > 0 : detected > 0 && Locate(column.Detected) == detected;
    }

    private static string[] HashHeaders(ImportTable table) =>
        [.. table.Headers.Select(header => QuestionList.CreateId("header", NameKey.From(header)))];
}

/// <summary>The column that was detected for a field, and the one that the user chose. None is 0.</summary>
internal sealed record RememberedColumn(string Field, int Detected, int Chosen);
