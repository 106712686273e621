using System.Text.RegularExpressions;

namespace Actors.Storage;

/// <summary>One word of a <see cref="NameQuery"/>, which is looked for in <see cref="NameKey"/> texts.</summary>
/// <remarks>
/// Keys have lost their accents, but ä, å, ö, ø and ü are also written ae, aa, oe and ue. The second letter of these
/// pairs is therefore optional, in the word and in the key.
/// </remarks>
public sealed class SearchWord
{
    /// <summary>A word that would become shorter is taken literally. Otherwise, "Joe" would find every John.</summary>
    private const int MinStemLength = 3;

    private static readonly TimeSpan s_matchTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Arabic alef, waw and yeh, without and with a hamza or madda. People often omit these marks.</summary>
    private static readonly string[] s_arabicForms = ["\u0627\u0622\u0623\u0625", "\u0648\u0624", "\u064a\u0626"];

    /// <summary>The regular expression for all spellings, or null if the word has only one.</summary>
    private readonly string? _spellings;

    /// <summary>A <c>LIKE</c> pattern that rules out most rows before the slower regular expression runs.</summary>
    private readonly string _outline = "";

    public SearchWord(string text)
    {
        Text = text;
        Key = NameKey.From(text);
        var stem = RemoveOptionalLetters(Key);
        var isIdentifier = text.Contains('@', StringComparison.Ordinal) || Key.Any(char.IsAsciiDigit);
        var withAsciiDigits = TypedCode.Normalize(Key);
        if (withAsciiDigits != Key && Key.Any(char.IsDigit))
        {
            // Stored keys keep their digits as they were written, so both forms are searched.
            _outline = "%";
            _spellings = $"{Key}|{withAsciiDigits}";
        }
        else if (Key.Any(HasArabicForms))
        {
            Letters = [.. Key.Select(letter => new SearchLetter(FindArabicForms(letter) ?? $"{letter}"))];
            _outline = $"%{string.Concat(Key.Select(letter => HasArabicForms(letter) ? '%' : letter))}%";
            _spellings = string.Concat(Letters.Select(letter => letter.ToPattern()));
        }
        else if (!isIdentifier && stem.Length >= MinStemLength && stem.Any(StartsPair))
        {
            // A key with a letter has only letters and digits, so nothing needs escaping.
            Letters = [.. stem.Select(letter => new SearchLetter($"{letter}", GetOptionalLetters(letter)))];
            _outline = $"%{string.Concat(stem.Select(letter => StartsPair(letter) ? $"{letter}%" : $"{letter}"))}%";
            _spellings = string.Concat(Letters.Select(letter => letter.ToPattern()));
        }
        else
        {
            Letters = [.. Key.Select(letter => new SearchLetter($"{letter}"))];
        }
    }

    /// <summary>The word as it was typed.</summary>
    public string Text { get; }

    public string Key { get; }

    /// <summary>The letters that every spelling has, in order. It is empty if the spellings share none.</summary>
    internal ImmutableArray<SearchLetter> Letters { get; } = [];

    /// <param name="keys">One or more results of <see cref="NameKey.From"/>, separated by spaces.</param>
    public bool OccursIn(string keys) =>
        _spellings is null ? keys.Contains(Key, StringComparison.Ordinal) : IsRegexMatch(_spellings, keys);

    /// <summary>Implements SQLite's <c>REGEXP</c> operator, which has no built-in definition.</summary>
    internal static bool IsRegexMatch(string pattern, string? text) =>
        text is not null && Regex.IsMatch(text, pattern, RegexOptions.CultureInvariant, s_matchTimeout);

    /// <summary>Returns the parameters of this word's SQL conditions, given its position in the search.</summary>
    internal IEnumerable<KeyValuePair<string, object>> GetParameters(int index) =>
        [
            new($"word{index}", ToLikePattern(Text)),
            new($"key{index}", ToLikePattern(Key)),
            new($"outline{index}", _outline),
            new($"spellings{index}", _spellings ?? ""),
        ];

    /// <summary>Returns <see cref="OccursIn"/> as a SQL condition.</summary>
    internal string ToSql(Tables tables, string keysSql, int index)
    {
        var literal = ToLiteralSql(keysSql, index);
        var matches = tables.IsPostgres ? "~" : "REGEXP";
        return _spellings is null
            ? literal
            : $"(({keysSql}) LIKE @outline{index} AND ({literal} OR ({keysSql}) {matches} @spellings{index}))";
    }

    internal static string ToLiteralSql(string keysSql, int index) => $"({keysSql}) LIKE @key{index} ESCAPE '!'";

    /// <summary>Returns the condition that a text that is not normalised contains the word, ignoring case.</summary>
    internal static string ToTextSql(string textSql, int index) =>
        $"lower({textSql}) LIKE lower(@word{index}) ESCAPE '!'";

    private static string? FindArabicForms(char letter) =>
        Array.Find(s_arabicForms, forms => forms.Contains(letter, StringComparison.Ordinal));

    private static bool HasArabicForms(char letter) => FindArabicForms(letter) is not null;

    private static string GetOptionalLetters(char previous) =>
        previous switch
        {
            'A' => "AE",
            'O' or 'U' => "E",
            _ => "",
        };

    private static bool StartsPair(char letter) => GetOptionalLetters(letter).Length > 0;

    private static string RemoveOptionalLetters(string key)
    {
        var stem = new StringBuilder(key.Length);
        foreach (var letter in key)
        {
            if (stem.Length == 0 || !GetOptionalLetters(stem[^1]).Contains(letter, StringComparison.Ordinal))
            {
                stem.Append(letter);
            }
        }

        return stem.ToString();
    }

    private static string ToLikePattern(string word)
    {
        var escaped = word.Select(character => character is '%' or '_' or '!' ? $"!{character}" : $"{character}");
        return $"%{string.Concat(escaped)}%";
    }
}
