namespace Actors.Importing;

/// <summary>Recognises a header that ends in a known one, such as "Short Term Let Licence Number".</summary>
internal static class QualifiedHeaders
{
    /// <summary>These make a header one about something else, as in "Driving licence number".</summary>
    private static readonly string[] s_otherWords = StatusWords.ToKeys(
        "previous, former, old, original, parent, related, driving, driver, drivers, vehicle, agent, contractor, "
            + "and, ancien, ancienne, précédent, et"
    );

    /// <summary>Gives each field that has no column the only free one whose header ends in a known one.</summary>
    public static ImmutableDictionary<ImportField, int> Complete(
        ImmutableDictionary<ImportField, int> columns,
        IReadOnlyList<string> headers
    )
    {
        foreach (var field in columns.Keys.Where(field => field.AllowsQualifier && columns[field] == 0).ToList())
        {
            // A single word says too little: "Phone number" is not the number.
            var known = field
                .GetKnownHeaders()
                .Where(header => Split(header).Length > 1)
                .Select(header => ImportTable.NormalizeHeader(string.Join(' ', Split(header))))
                .ToHashSet(StringComparer.Ordinal);
            var free = Enumerable.Range(1, headers.Count).Except(columns.Values);
            if (free.Where(column => EndsInAny(headers[column - 1], known)).ToList() is [var only])
            {
                columns = columns.SetItem(field, only);
            }
        }

        return columns;
    }

    private static bool EndsInAny(string header, HashSet<string> known)
    {
        var words = Split(ColumnText.Truncate(header));
        var endings = words.Select((_, start) => ImportTable.NormalizeHeader(string.Join(' ', words[start..])));
        return endings.Any(known.Contains)
            && !StatusWords.GetWords(header).Intersect(s_otherWords, StringComparer.Ordinal).Any();
    }

    private static string[] Split(string header) =>
        ImportTable.SeparateWords(header).Split([' ', '\u00a0', '\n', '-'], StringSplitOptions.RemoveEmptyEntries);
}
