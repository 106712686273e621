using System.Text.RegularExpressions;

namespace Actors.Localization;

/// <summary>Keeps the parts of a text in order when it mixes both writing directions.</summary>
/// <remarks>
/// <c>web/src/shared/i18n/bidi.ts</c> does the same for the pages' scripts. Unicode isolates work alike in pages, plain
/// text and PDFs, so translations need no markup. A user can copy them with a value, so code that reads such input must
/// remove them. API errors and exports have none, because programs compare their texts.
/// </remarks>
public static partial class BidiText
{
    private const int MinPhoneNumberDigits = 7;
    private const char LeftToRightMark = '\u200e';
    private const char LeftToRightIsolate = '\u2066';
    private const char RightToLeftIsolate = '\u2067';
    private const char FirstStrongIsolate = '\u2068';
    private const char EndOfIsolate = '\u2069';

    /// <summary>
    /// Digit groups that stand alone in a sentence. A date with hyphens and a range of years are not meant, because they
    /// are also read from the right. Neither is a number that has been isolated.
    /// </summary>
    [GeneratedRegex(
        """
            (?<=^|[\s:(\u060c]) (?<![\d)][ :]|\u2066\(?) (?!(?:19|20)\d\d-(?:(?:19|20)\d\d|\d\d-\d\d)\b)
            (?>(?:\+|\(\+?\d+\)[ -]?)? \d+ (?:(?:[ -]|[ -]?\(\d+\)[ -]?)\d+(?![\d:/]))*) (?![\w@])
            """,
        RegexOptions.IgnorePatternWhitespace,
        matchTimeoutMilliseconds: 1_000
    )]
    private static partial Regex DigitGroups { get; }

    public static bool HasRightToLeftLetter(string text) => text.Any(IsRightToLeftLetter);

    /// <summary>Wraps a value in invisible marks, unless both it and its sentence run from left to right.</summary>
    public static string Isolate(string value, bool isSentenceRightToLeft)
    {
        if (!isSentenceRightToLeft && !HasRightToLeftLetter(value))
        {
            return value;
        }

        // An isolate ends with its line.
        var lines = IsolatePhoneNumbers(value).Split('\n');
        return string.Join('\n', lines.Select(line => IsolateLine(line, isSentenceRightToLeft)));
    }

    /// <summary>
    /// Isolates the phone numbers in a text that people wrote. The Unicode algorithm would show their groups from right
    /// to left. Repeating this changes nothing.
    /// </summary>
    /// <param name="isRightToLeft">Whether the text is shown from the right even if it has no such letter.</param>
    public static string IsolatePhoneNumbers(string text, bool isRightToLeft = false) =>
        isRightToLeft || HasRightToLeftLetter(text) ? DigitGroups.Replace(text, IsolatePhoneNumber) : text;

    /// <summary>Joins values so that none can reorder its neighbour. Missing values are left out.</summary>
    public static string Join(string separator, params IEnumerable<string?> values)
    {
        var parts = values.OfType<string>().Where(value => value.Length > 0).ToList();
        return parts.Count > 1 && parts.Exists(HasRightToLeftLetter)
            ? string.Join(separator, parts.Select(part => Isolate(part, isSentenceRightToLeft: true)))
            : string.Join(separator, parts);
    }

    /// <summary>Returns a paragraph's <c>dir</c> attribute. Unlike <c>auto</c>, it ignores isolated values.</summary>
    public static string GetDirection(string paragraph, Language language)
    {
        var letters = ListLettersOutsideIsolates(paragraph);
        if (letters.Count == 0)
        {
            return language.Direction;
        }

        // An Arabic sentence may start with a word such as "PDF".
        var isRightToLeft = language.IsRightToLeft
            ? letters.Exists(IsRightToLeftLetter)
            : IsRightToLeftLetter(letters[0]);
        return isRightToLeft ? "rtl" : "ltr";
    }

    /// <summary>Removes the invisible direction marks that come along when people copy a value.</summary>
    public static string RemoveMarks(string text) =>
        Ascii.IsValid(text) ? text : string.Concat(text.Where(character => !IsMark(character)));

    private static string IsolatePhoneNumber(Match match)
    {
        var number = match.Value;
        if (number.All(char.IsDigit) || number.Count(char.IsDigit) < MinPhoneNumberDigits)
        {
            return number;
        }

        // Groups of Arabic-Indic digits run from the right even in an isolate, unless a mark separates them.
        var content = Ascii.IsValid(number)
            ? number
            : string.Concat(number.Select(part => char.IsDigit(part) ? $"{part}" : $"{part}{LeftToRightMark}"));
        return $"{LeftToRightIsolate}{content}{EndOfIsolate}";
    }

    private static string IsolateLine(string line, bool isSentenceRightToLeft)
    {
        // Digits alone cannot be reordered, so a PIN can be copied without marks.
        if (line.All(char.IsAsciiDigit))
        {
            return line;
        }

        // Mail clients take everything up to the next space for a part of a link.
        var isLink = line.Contains("://", StringComparison.Ordinal) || line.Contains('@', StringComparison.Ordinal);
        var content = isLink ? $" {line} " : line;

        // A phrase that consists of isolated values has no letter from which to take its direction.
        var isPhrase = HasRightToLeftLetter(line) && ListLettersOutsideIsolates(line).Count == 0;
        var start = isPhrase && isSentenceRightToLeft ? RightToLeftIsolate : FirstStrongIsolate;
        return $"{start}{content}{EndOfIsolate}";
    }

    private static List<char> ListLettersOutsideIsolates(string text)
    {
        var letters = new List<char>();
        var depth = 0;
        foreach (var character in text)
        {
            if (character is LeftToRightIsolate or RightToLeftIsolate or FirstStrongIsolate)
            {
                depth++;
            }
            else if (character is EndOfIsolate && depth > 0)
            {
                depth--;
            }
            else if (depth == 0 && char.IsLetter(character))
            {
                letters.Add(character);
            }
        }

        return letters;
    }

    private static bool IsRightToLeftLetter(char character) =>
        character is (>= '\u0590' and <= '\u08ff') or (>= '\ufb1d' and <= '\ufefc') && char.IsLetter(character);

    private static bool IsMark(char character) =>
        character
            is '\u061c'
                or LeftToRightMark
                or '\u200f'
                or (>= '\u202a' and <= '\u202e')
                or (>= LeftToRightIsolate and <= EndOfIsolate);
}
