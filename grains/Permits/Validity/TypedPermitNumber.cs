using System.Text.RegularExpressions;

namespace Actors.Permits;

/// <summary>
/// What someone has typed for a permit's number. Every spelling that Actors prints must be found: 500002, 000042,
/// no. 500002, the dossier's key 9407-500002, the ID manual_500002, and the office's own reference.
/// </summary>
public sealed partial class TypedPermitNumber
{
    /// <summary>The length of the shortest number in work-in-france's protocol. A sheet pads shorter ones.</summary>
    public const int MinDigits = 6;

    private const int MaxDigits = 18;

    private TypedPermitNumber(string key)
    {
        Key = key;
        var labelled = LabelledNumberRegex().Match(key);
        WithoutLabel = labelled.Success ? labelled.Groups["number"].Value.TrimStart('0') : key;
    }

    /// <summary>The whole text, as <see cref="PermitReferences.GetKey"/> stores a reference.</summary>
    public string Key { get; }

    /// <summary>The key without a leading word for "number".</summary>
    public string WithoutLabel { get; }

    public bool HasLabel => Key != WithoutLabel;

    /// <summary>The text as a number, or null if it has letters or is too long.</summary>
    public long? Number => ParseDigits(WithoutLabel);

    /// <summary>What the limit on guesses counts: the end of the text, which all spellings of a number share.</summary>
    /// <remarks>It must not depend on stored permits, because the delay would then reveal that one exists.</remarks>
    public string GuessTarget => Key[Math.Max(Key.Length - MinDigits, 0)..].TrimStart('0');

    /// <summary>Ignores case, spaces and punctuation. Returns null for text that cannot be a number.</summary>
    public static TypedPermitNumber? Parse(string? text) => PermitReferences.GetKey(text) is { } key ? new(key) : null;

    /// <summary>Removes the word for "number" from a search, because staff copy "no. 500002" from documents.</summary>
    internal static ListQuery RemoveLabel(ListQuery query)
    {
        if (query.Search is { } text && Parse(text) is { HasLabel: true })
        {
            var number = TypedCode.Normalize(text).SkipWhile(character => character is < '1' or > '9');
            return query with { Search = string.Concat(number) };
        }

        return query with
        {
            Search = query.Search?.Replace("n°", "", StringComparison.OrdinalIgnoreCase),
        };
    }

    /// <summary>Returns whether the text is a dossier's whole key. A wrong procedure does not count.</summary>
    public bool IsKeyOf(string dossierKey) => PermitReferences.GetKey(dossierKey) == WithoutLabel;

    /// <summary>Lists the numbers with which the text ends, because a key can be typed without its hyphen.</summary>
    internal IEnumerable<long> ListEndings() =>
        Enumerable
            .Range(MinDigits, MaxDigits - MinDigits + 1)
            .TakeWhile(length => length < WithoutLabel.Length)
            .Select(length => ParseDigits(WithoutLabel[^length..]))
            .OfType<long>();

    private static long? ParseDigits(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Needs six digits, so that the plate "NR 123" is not taken for a permit's number.</summary>
    [GeneratedRegex(
        "^(N|NO|NR|رقم|MANUAL)(?<number>[0-9]{6,})$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex LabelledNumberRegex();
}
