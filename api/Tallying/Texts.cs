using AnyAscii;

namespace Actors.Api.Tallying;

/// <summary>Validates and normalises user-supplied text.</summary>
internal static class Texts
{
    public const int MaxNameLength = 200;

    /// <summary>Returns whether the text is 1 to 64 characters from <c>a-z 0-9 - _</c>.</summary>
    public static bool IsSlug(string? text) =>
        text is { Length: >= 1 and <= 64 }
        && text.All(c => c is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-' or '_');

    /// <summary>Derives a slug from a name. For example, "Fête d’été 2027" becomes <c>fete-d-ete-2027</c>.</summary>
    public static string ToSlug(string name)
    {
        var words = string.Concat(
            name.Transliterate().Select(c => char.IsAsciiLetterOrDigit(c) ? char.ToLowerInvariant(c) : ' ')
        );
        var slug = string.Join('-', words.Split(' ', StringSplitOptions.RemoveEmptyEntries).DefaultIfEmpty("campaign"));
        if (IsSlug(slug))
        {
            return slug;
        }

        // Long names often differ only at the end, so append a hash when truncating to 64 characters.
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(slug)), 0, 4);
        return $"{slug[..55]}-{hash}";
    }

    /// <summary>Returns whether the text is a single non-blank line of at most 200 characters.</summary>
    public static bool IsName(string? text) =>
        text is { Length: <= MaxNameLength } && !string.IsNullOrWhiteSpace(text) && IsSingleLine(text);

    /// <summary>Returns whether the text is free of control characters.</summary>
    public static bool IsSingleLine(string text) => !text.Any(char.IsControl);

    /// <summary>Returns whether the text is free of control characters other than line breaks and tabs.</summary>
    public static bool IsMultilineText(string text) =>
        !text.Any(c => char.IsControl(c) && c is not ('\n' or '\r' or '\t'));
}

/// <summary>Parses UUIDs from clients, with or without hyphens. The all-zero UUID is rejected.</summary>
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

/// <summary>The wire names of the tallying enums, indexed by enum value. The names must never change.</summary>
internal static class WireNames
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

    public static string Format(ScanOutcome outcome) => s_outcomes[(int)outcome];

    public static string Format(TallyEventType type) => s_types[(int)type];

    public static string Format(ReaderDirection direction) => s_directions[(int)direction];

    /// <summary>Parses a direction. Returns <c>Entry</c> for a missing name and null for an unknown one.</summary>
    public static ReaderDirection? ParseDirection(string? name)
    {
        if (string.IsNullOrEmpty(name))
        {
            return ReaderDirection.Entry;
        }

        var index = Array.IndexOf(s_directions, name);
        return index >= 0 ? (ReaderDirection)index : null;
    }
}

/// <summary>
/// Formats and parses cursors. A cursor encodes a log position, in microseconds since the Unix epoch. Current
/// clients get an opaque base-36 string. Legacy (Passerelle) clients get a number of seconds.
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

    /// <summary>Formats a position as seconds with six decimals, which is lossless.</summary>
    public static string FormatSeconds(long position) =>
        (position / MicrosecondsPerSecond).ToString("0.000000", CultureInfo.InvariantCulture);

    /// <summary>Parses an opaque cursor or a number of seconds. Empty text is position 0.</summary>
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

    /// <summary>Parses a number of seconds, clamping the position to between 0 and <c>long.MaxValue</c>.</summary>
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

        // Check the range as a double, which lacks microsecond precision, then parse the exact value as a decimal.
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
