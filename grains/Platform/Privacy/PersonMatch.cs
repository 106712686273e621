namespace Actors.Privacy;

/// <summary>Tests a record's values against the text of a data-subject request.</summary>
/// <remarks>
/// A word with a digit or an <c>@</c> is an identifier, which must occur as a whole. Any other word is part of a name.
/// </remarks>
public sealed class PersonMatch
{
    private static readonly char[] s_separators = [' ', '\u00A0', '\t', '\r', '\n', ',', ';', '<', '>', '(', ')'];

    private readonly string[] _words;
    private readonly string[] _identifiers;
    private readonly SearchWord[] _nameWords;

    public PersonMatch(string text)
    {
        _words = SplitWords(text);
        _identifiers = Array.FindAll(_words, IsIdentifier);
        _nameWords = [.. _words.Where(word => !IsIdentifier(word)).Select(word => new SearchWord(word))];
    }

    /// <summary>Returns the filter for the stored rows whose values may match.</summary>
    public TextFilter CreateFilter() => TextFilter.ForAll(ToSearchWords(_words));

    /// <summary>Returns the filter for a value that may supply a word, while others supply the rest.</summary>
    public TextFilter CreateWordFilter() => TextFilter.ForAny(ToSearchWords(_words));

    /// <summary>Like <see cref="CreateWordFilter"/>, for an email address, in which no name is looked for.</summary>
    public TextFilter CreateAddressFilter() => TextFilter.ForAny(ToSearchWords(_identifiers));

    public static bool IsIdentifier(string word) => IsEmail(word) || word.Any(char.IsDigit);

    public bool IsMatch(IReadOnlyList<string> values)
    {
        if (_identifiers.Length + _nameWords.Length == 0)
        {
            return false;
        }

        var words = values.SelectMany(SplitWords).ToList();
        if (!Array.TrueForAll(_identifiers, identifier => words.Contains(identifier, StringComparer.OrdinalIgnoreCase)))
        {
            return false;
        }

        var names = string.Join(' ', values.Select(GetNameKey));
        return Array.TrueForAll(_nameWords, word => word.OccursIn(names));
    }

    /// <summary>Returns the values that supply the words which a record's identity lacks, or null.</summary>
    /// <param name="identity">The names and identifiers of the person whose record it is.</param>
    /// <param name="values">The other values that were searched.</param>
    public string? FindMention(IReadOnlyList<string> identity, IEnumerable<string> values)
    {
        var missing = _words.Select(word => new PersonMatch(word)).Where(word => !word.IsMatch(identity)).ToList();
        var mentions = values.Where(value => missing.Exists(word => word.IsMatch([value]))).Distinct().ToList();
        return mentions.Count > 0 ? ColumnText.Truncate(string.Join(" · ", mentions)) : null;
    }

    private static string[] SplitWords(string text) => text.Split(s_separators, StringSplitOptions.RemoveEmptyEntries);

    private static IEnumerable<SearchWord> ToSearchWords(string[] words) => words.Select(word => new SearchWord(word));

    private static bool IsEmail(string word) => word.Contains('@', StringComparison.Ordinal);

    private static string GetNameKey(string value) =>
        NameKey.From(string.Join(' ', SplitWords(value).Where(word => !IsEmail(word))));
}
