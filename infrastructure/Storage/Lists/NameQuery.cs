namespace Actors.Storage;

/// <summary>
/// The rule of all searches by name: each typed word occurs in one of a record's values, in any order. Case, accents,
/// punctuation and the spelling of umlauts do not count.
/// </summary>
/// <remarks>
/// Scanners use <c>web/src/tallying/certificates/name-query.ts</c>. Both run <c>tests/search/cases.json</c>.
/// </remarks>
public sealed class NameQuery
{
    /// <summary>How many words of a search are used. Further words are ignored.</summary>
    private const int MaxWords = 8;

    public NameQuery(string? text)
    {
        var typed = ColumnText
            .Truncate(text ?? "")
            .Replace(',', ' ')
            .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

        // Keys have no punctuation, so the "&" of "Smith & Sons" would match nothing.
        var words = Array.FindAll(typed, word => word.EnumerateRunes().Any(Rune.IsLetterOrDigit));
        Words = [.. (words.Length > 0 ? words : typed).Take(MaxWords).Select(word => new SearchWord(word))];
    }

    public IReadOnlyList<SearchWord> Words { get; }

    /// <summary>The parameters that a query with one of the SQL conditions must pass.</summary>
    public IEnumerable<KeyValuePair<string, object>> Parameters =>
        Words.SelectMany((word, index) => word.GetParameters(index));

    public bool Matches(IEnumerable<string> values)
    {
        var keys = string.Join(' ', values.Select(NameKey.From));
        return Words.All(word => word.OccursIn(keys));
    }

    /// <summary>Returns <see cref="Matches"/> as a SQL condition.</summary>
    /// <param name="keysSql">An expression with the <see cref="NameKey"/> of each value, separated by spaces.</param>
    public string ToSql(Tables tables, string keysSql) =>
        RequireAll(Words.Select((word, index) => word.ToSql(tables, keysSql, index)));

    /// <summary>Like <see cref="ToSql"/>, but without the other spellings of umlauts. Use it to rank matches.</summary>
    public string ToLiteralSql(string keysSql) =>
        RequireAll(Words.Select((_, index) => SearchWord.ToLiteralSql(keysSql, index)));

    private static string RequireAll(IEnumerable<string> conditions) =>
        $"({string.Join(" AND ", conditions.DefaultIfEmpty("1 = 1"))})";
}
