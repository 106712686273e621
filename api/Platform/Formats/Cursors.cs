namespace Actors.Api.Formats;

/// <summary>
/// Formats and parses paging cursors. A cursor encodes a position in the scan log or audit log, which is a time in
/// microseconds since the Unix epoch. Most clients get it as an opaque base-36 string. Clients of the /pointage/
/// API get it in Unix seconds.
/// </summary>
public static class Cursors
{
    private const string Base36Digits = "0123456789abcdefghijklmnopqrstuvwxyz";
    private const decimal MicrosecondsPerSecond = 1_000_000m;
    private const int MaxDigits = 12;
    private const int MaxLength = 64;

    public static string Format(long position, char kind = 'p')
    {
        Span<char> text = stackalloc char[14];
        var at = text.Length;
        do
        {
            text[--at] = Base36Digits[(int)(position % 36)];
            position /= 36;
        } while (position > 0);
        text[--at] = kind;
        return new string(text[at..]);
    }

    /// <summary>Formats a log position as a numeric cursor: Unix seconds with six decimals.</summary>
    public static string FormatSeconds(long position) =>
        (position / MicrosecondsPerSecond).ToString("0.000000", CultureInfo.InvariantCulture);

    /// <summary>
    /// Parses a cursor, either opaque or numeric (Unix seconds). Empty text means the start of the log.
    /// </summary>
    /// <param name="kind">The prefix letter of an opaque cursor, such as <c>a</c> for the audit log.</param>
    public static bool TryParse(ReadOnlySpan<char> text, out long position, char kind = 'p')
    {
        position = 0;
        if (text.IsEmpty || text[0] != kind)
        {
            return text.IsEmpty || TryParseSeconds(text, out position);
        }

        foreach (var c in text[1..])
        {
            var digit = Base36Digits.IndexOf(char.ToLowerInvariant(c), StringComparison.Ordinal);
            if (digit < 0 || text.Length > 1 + MaxDigits)
            {
                return false;
            }

            position = position * 36 + digit;
        }

        return text.Length > 1;
    }

    /// <summary>Parses a cursor that is given in Unix seconds. A value that is out of range is clamped.</summary>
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

        // Use the double only to check the range, because it lacks microsecond precision. For the exact value, parse
        // the text again as a decimal.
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
