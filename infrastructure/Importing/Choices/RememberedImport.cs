namespace Actors.Importing;

/// <summary>What the user chose in a finished import. It is stored. Columns are numbered as in its file.</summary>
/// <param name="Headers">Hashes, because a line that was mistaken for the header holds personal data.</param>
/// <param name="Columns">The fields for which the user overruled the detection.</param>
public sealed record RememberedImport(
    Guid Id,
    string[] Headers,
    RememberedColumn[] Columns,
    int[] Kept,
    IReadOnlyDictionary<string, string> Answers
)
{
    /// <summary>Begins the IDs of questions about ticket types. Unlike other IDs, they have no column number.</summary>
    public const string TypeQuestionPrefix = "type";

    /// <summary>The answer that creates something. It is not remembered, because that exists afterwards.</summary>
    public const string CreateAnswer = "create";

    public DateOrder Dates { get; init; }

    public RememberedFilter? LeftOut { get; init; }

    /// <param name="previous">The last import of a file with the same headers, or null.</param>
    public static RememberedImport Create(
        Guid id,
        ImportTable table,
        IEnumerable<ImportQuestion> questions,
        RememberedImport? previous = null
    )
    {
        // The holder's columns are one choice, so a proposal that the user kept beside a change is stored too.
        var changed = table.Columns.Where(pair => pair.Value != table.DetectedColumns[pair.Key]).ToList();
        var keptProposals = table.Columns.Where(pair =>
            pair.Key.Content is FieldContent.Holder or FieldContent.HolderGivenName
            && pair.Value != table.RecognisedColumns[pair.Key]
            && changed.Exists(change => change.Key.NamesHolder)
        );
        var columns = changed
            .Union(keptProposals)
            .Select(pair => new RememberedColumn(pair.Key.Name, table.DetectedColumns[pair.Key], pair.Value));
        var answers = questions
            .Where(question => question is { HoldsForNextFile: true, Answer: not (null or CreateAnswer) })
            .Select(question => question.Id)
            .Where(table.Answers.ContainsKey)
            .Distinct(StringComparer.Ordinal)
            .ToDictionary(key => key, key => table.Answers[key], StringComparer.Ordinal);
        return new(id, HashHeaders(table), [.. columns], [.. table.MetadataColumns], answers)
        {
            Dates = table.Dates,
            LeftOut = RememberedFilter.Create(table, previous?.LeftOut),
        };
    }

    public bool HasLayoutOf(ImportTable table) => Headers.SequenceEqual(HashHeaders(table), StringComparer.Ordinal);

    /// <summary>
    /// Returns only the uses of the columns, because each campaign decides which rows are valid. Returns null if the
    /// uses themselves could hide a cancellation or expose a barcode.
    /// </summary>
    public RememberedImport? ForOtherCampaign(ImportTable table)
    {
        var guards = table
            .Columns.Where(pair => pair.Value > 0 && (pair.Key.IsStatus || pair.Key.IsSecret || pair.Key.IsFromShop))
            .Select(pair => pair.Key.Name);
        return Columns.IntersectBy(guards, column => column.Field, StringComparer.Ordinal).Any()
            ? null
            : new RememberedImport(Id, Headers, Columns, Kept, ImmutableDictionary<string, string>.Empty);
    }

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
        var recalled = table with
        {
            Columns = table.ApplyChosen(columns, kept),
            MetadataColumns = kept,
            LeftOut = LeftOut?.ToFilter(table, Locate(LeftOut.Column)),
            Answers = Answers
                .Where(answer => isInPlace || answer.Key.StartsWith(TypeQuestionPrefix, StringComparison.Ordinal))
                .ToImmutableDictionary(StringComparer.Ordinal),
        };

        // An order that the file's own dates show wins.
        if (isInPlace && recalled.AmbiguousDateExample is not null)
        {
            recalled = recalled with { Dates = Dates };
        }

        var isUnchanged =
            columns.Count == 0
            && recalled is { MetadataColumns.IsEmpty: true, Answers.IsEmpty: true, LeftOut: null }
            && recalled.Dates == table.Dates;
        return isUnchanged ? null : recalled;

        int Locate(int former) => isInPlace || former == 0 ? former : Array.IndexOf(headers, Headers[former - 1]) + 1;

        bool Fits(RememberedColumn column, int detected) =>
            column.Chosen > 0 ? Locate(column.Chosen) > 0 : detected > 0 && Locate(column.Detected) == detected;
    }

    private static string[] HashHeaders(ImportTable table) =>
        [.. table.Headers.Select(header => QuestionList.CreateId("header", NameKey.From(header)))];
}

/// <summary>The column that was detected for a field, and the one that the user chose. None is 0.</summary>
public sealed record RememberedColumn(string Field, int Detected, int Chosen);
