using AnyAscii;

namespace Actors.Api.Tallying;

/// <summary>Rules for texts that people give.</summary>
internal static class Texts
{
    public const int MaxNameLength = 200;

    /// <summary>1 to 64 characters of <c>a-z 0-9 - _</c>.</summary>
    public static bool IsSlug(string? text) =>
        text is { Length: >= 1 and <= 64 }
        && text.All(c => c is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-' or '_');

    /// <summary>"Fête d’été 2027" becomes fete-d-ete-2027.</summary>
    public static string SlugOf(string name)
    {
        var words = string.Concat(
            name.Transliterate().Select(c => char.IsAsciiLetterOrDigit(c) ? char.ToLowerInvariant(c) : ' ')
        );
        var slug = string.Join('-', words.Split(' ', StringSplitOptions.RemoveEmptyEntries).DefaultIfEmpty("campaign"));
        // long names often differ at their end only
        return IsSlug(slug)
            ? slug
            : $"{slug[..55]}-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(slug)), 0, 4)}";
    }

    /// <summary>1 to 200 characters in one line.</summary>
    public static bool IsName(string? text) =>
        text is { Length: <= MaxNameLength } && !string.IsNullOrWhiteSpace(text) && IsLine(text);

    /// <summary>No control characters.</summary>
    public static bool IsLine(string text) => !text.Any(char.IsControl);

    /// <summary>No control characters but the ends of lines and tabs.</summary>
    public static bool IsProse(string text) => !text.Any(c => char.IsControl(c) && c is not ('\n' or '\r' or '\t'));
}

/// <summary>Uuids as clients write them: with dashes or without; we write them with.</summary>
internal static class Uuids
{
    public static bool TryParse(string? text, out Guid uuid)
    {
        uuid = default;
        return text is { Length: 36 or 32 }
            && Guid.TryParseExact(text, text.Length == 36 ? "D" : "N", out uuid)
            && uuid != Guid.Empty;
    }
}

/// <summary>Names on the wire, by the numbers of what they name; they never change.</summary>
internal static class Names
{
    private static readonly string[] s_outcomes =
    [
        "unconfirmed",
        "first",
        "duplicate",
        "unknown",
        "foreign",
        "expired",
        "early",
        "revoked",
        "left",
        "absent",
        "undone",
        "reinstated",
        "unchanged",
        "forged",
        "resolved",
    ];

    private static readonly string[] s_types = ["", "seen", "reorder", "exit", "undo", "refused", "revoked", "resolve"];
    private static readonly string[] s_directions = ["entry", "exit", "both"];

    public static string Of(ScanOutcome outcome) => s_outcomes[(int)outcome];

    public static string Of(TallyEventType type) => s_types[(int)type];

    public static string Of(ReaderDirection direction) => s_directions[(int)direction];

    /// <summary>The direction of a name, entry when there is none; null for anything else.</summary>
    public static ReaderDirection? DirectionOf(string? name) =>
        string.IsNullOrEmpty(name) ? ReaderDirection.Entry
        : Array.IndexOf(s_directions, name) is >= 0 and var number ? (ReaderDirection)number
        : null;
}

/// <summary>
/// Cursors on the wire: opaque texts for new clients, and for old ones the number of seconds that the seed's answer
/// had. Both name a position: microseconds since the Unix epoch.
/// </summary>
internal static class Cursors
{
    private const string Digits = "0123456789abcdefghijklmnopqrstuvwxyz";
    private const decimal MicrosecondsPerSecond = 1_000_000m;
    private const int MaxDigits = 12;
    private const int MaxLength = 64;

    public static string Format(long position, char kind = 'p')
    {
        Span<char> text = stackalloc char[14];
        var at = text.Length;
        do
        {
            text[--at] = Digits[(int)(position % 36)];
            position /= 36;
        } while (position > 0);
        text[--at] = kind;
        return new string(text[at..]);
    }

    /// <summary>Seconds with six decimals: exactly the position.</summary>
    public static string FormatSeconds(long position) =>
        (position / MicrosecondsPerSecond).ToString("0.000000", CultureInfo.InvariantCulture);

    /// <summary>Reads a cursor that was handed out, or a number of seconds; empty is the beginning.</summary>
    public static bool TryParse(ReadOnlySpan<char> text, out long position, char kind = 'p')
    {
        position = 0;
        if (text.IsEmpty || text[0] != kind)
        {
            return text.IsEmpty || TryParseSeconds(text, out position);
        }

        foreach (var c in text[1..])
        {
            var digit = Digits.IndexOf(char.ToLowerInvariant(c), StringComparison.Ordinal);
            if (digit < 0 || text.Length > 1 + MaxDigits)
            {
                return false;
            }

            position = position * 36 + digit;
        }

        return text.Length > 1;
    }

    /// <summary>Reads a number of seconds; what is above any time is the end of time.</summary>
    public static bool TryParseSeconds(ReadOnlySpan<char> text, out long position)
    {
        position = 0;
        const NumberStyles Style =
            NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;
        if (
            text.Length > MaxLength
            || !double.TryParse(text, Style, CultureInfo.InvariantCulture, out var rough)
            || !double.IsFinite(rough)
        )
        {
            return false;
        }

        // a double has no room for the microseconds of today, a decimal none for any double
        if (rough >= long.MaxValue / 1_000_000d)
        {
            position = long.MaxValue;
        }
        else if (rough > 0 && decimal.TryParse(text, Style, CultureInfo.InvariantCulture, out var seconds))
        {
            position = (long)(seconds * MicrosecondsPerSecond);
        }

        return true;
    }
}
