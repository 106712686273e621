using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>Recognises what a spreadsheet adds to a whole number, as in 204511.0, 204,511 and ="204511".</summary>
public static partial class FormattedNumbers
{
    private const RegexOptions Options = RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture;

    /// <summary>Parses a whole number from 0 to a limit, such as "3", "3,00" or "1 000", or returns null.</summary>
    /// <remarks>Only its column shows what "1.000" means, so <see cref="CellFormats"/> must have decided that.</remarks>
    public static int? ReadCount(string cell, int max)
    {
        const NumberStyles Styles = NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;
        var number = Unformat(TypedCode.Normalize(cell)).Replace(',', '.');
        return
            !MayHaveDecimals(cell)
            && decimal.TryParse(number, Styles, CultureInfo.InvariantCulture, out var count)
            && decimal.IsInteger(count)
            && count <= max
            ? (int)count
            : null;
    }

    /// <summary>Returns whether a cell would lose something if it were read as a number.</summary>
    public static bool IsFormatted(string cell) => Unformat(cell) != cell;

    /// <summary>Returns whether a cell counts for or against a number format in its column.</summary>
    public static bool IsMarked(string cell) => cell is ['=' or '\'' or '’', ..] || IsPunctuated(cell);

    /// <summary>Returns the stored identifiers that have a spreadsheet's format, by their plain digits.</summary>
    public static Dictionary<string, string> FindFormatted(IEnumerable<string> stored)
    {
        var column = new NumberColumn(stored);
        return column
            .Wrapped.Union(column.IsFormatted ? column.Formatted : [], StringComparer.Ordinal)
            .DistinctBy(Unformat, StringComparer.Ordinal)
            .ToDictionary(Unformat, StringComparer.Ordinal);
    }

    /// <summary>Returns the digits of a formatted number. Any other cell loses only its marks as text.</summary>
    public static string Unformat(string cell)
    {
        var text = Unwrap(cell);
        if (!IsPunctuated(text))
        {
            return text;
        }

        var number = TypedCode.Normalize(text);
        var digits = WholeNumberRegex().Match(number).Groups["digits"];
        return digits.Success ? string.Concat(digits.Value.Where(char.IsAsciiDigit)) : text;
    }

    /// <summary>Removes the marks that make a spreadsheet treat a number as text.</summary>
    internal static string Unwrap(string cell) =>
        cell switch
        {
            ['=', '"', .. var text, '"'] => text,
            ['\'' or '’', >= '0' and <= '9', ..] => cell[1..],
            _ => cell,
        };

    /// <summary>Returns whether a cell has only digits, and between them marks that numbers can have.</summary>
    internal static bool IsPunctuated(string cell) =>
        cell.AsSpan().ContainsAnyExceptInRange('0', '9') && PunctuatedRegex().IsMatch(cell);

    /// <summary>Returns whether a cell is like 204.511, which is also a common form of true identifiers.</summary>
    internal static bool IsGroupedByPoints(string cell) => GroupedByPointsRegex().IsMatch(Unwrap(cell));

    /// <summary>Returns whether a cell is like 1.000, which can be a thousand, or one with three decimals.</summary>
    internal static bool MayHaveDecimals(string cell) => ThreeZerosRegex().IsMatch(cell);

    [GeneratedRegex(@"^\d+([.,'’\s]\d+)+$", Options)]
    private static partial Regex PunctuatedRegex();

    /// <summary>The first alternative that fits counts, so 204.000 is read as thousands.</summary>
    [GeneratedRegex(
        @"^((?<digits>[1-9]\d{0,2}(,\d{3})+)(\.0+)?|(?<digits>[1-9]\d{0,2}(\.\d{3})+)(,0+)?"
            + @"|(?<digits>\d{1,3}(['’\s]\d{3})+|\d+)([.,]0+)?)$",
        Options
    )]
    private static partial Regex WholeNumberRegex();

    [GeneratedRegex(@"^\d{1,3}(\.\d{3})+$", Options)]
    private static partial Regex GroupedByPointsRegex();

    [GeneratedRegex(@"^[1-9]\d{0,2}[.,]000$", Options)]
    private static partial Regex ThreeZerosRegex();
}
