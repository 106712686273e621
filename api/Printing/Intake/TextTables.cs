using System.Text.RegularExpressions;

namespace Actors.Api.Printing;

/// <summary>Tells CSV, which does not declare its format, from other text.</summary>
internal static partial class TextTables
{
    private const string Separators = "\t;,|";

    /// <summary>Returns whether text has several lines that all have the same number of one separator.</summary>
    /// <param name="head">The start of the file, with one character per byte.</param>
    /// <param name="isComplete">Whether <paramref name="head"/> is the whole file.</param>
    public static bool LooksLikeTable(string head, bool isComplete)
    {
        // Without its zero bytes, UTF-16 has the same separators and line breaks as the other encodings.
        var isUtf16 = head is ['\xff', '\xfe', ..] or ['\xfe', '\xff', ..];
        var text = isUtf16 ? head.Replace("\0", "", StringComparison.Ordinal) : head;
        if (text.Contains('\0', StringComparison.Ordinal))
        {
            return false;
        }

        var lines = QuotedText().Replace(text, "").Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
        var rows = isComplete ? lines : lines.SkipLast(1).ToArray();
        return rows.Length > 1 && Separators.Any(separator => SeparatesEvenly(rows, separator));
    }

    private static bool SeparatesEvenly(string[] rows, char separator)
    {
        var expected = rows[0].AsSpan().Count(separator);
        return expected > 0 && Array.TrueForAll(rows, row => row.AsSpan().Count(separator) == expected);
    }

    [GeneratedRegex("\"[^\"]*\"?", RegexOptions.NonBacktracking)]
    private static partial Regex QuotedText();
}
