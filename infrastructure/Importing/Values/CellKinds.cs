using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>Tells what one cell looks like. <see cref="ValueKinds"/> decides for a whole column.</summary>
internal static partial class CellKinds
{
    private const RegexOptions Options = RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture;
    private const string Currency = @"([A-Z]{0,2}\p{Sc}|EUR|USD|GBP|CHF|CAD|AUD|[SND][EOK]K|PLN|[Ee]uros?|kr\.?|zł)";
    private const string Figure = @"-?\d{1,9}([\s.,'’]\d{3}){0,3}([.,](\d{1,4}|-))?";

    private static readonly string[] s_placeholders = StatusWords.ToKeys("-, --, –, —, n/a, null, none, nan, nat");

    public static bool IsNumber(string cell) => long.TryParse(cell, out _);

    public static bool IsEmail(string cell) => cell.Contains('@', StringComparison.Ordinal);

    public static bool IsText(string cell) => cell.Any(char.IsLetter) && !cell.Any(char.IsDigit) && !IsEmail(cell);

    /// <summary>Returns whether a text has several words and is capitalised as "Bertha von Suttner" is.</summary>
    public static bool IsFullName(string cell) =>
        IsText(cell)
        && cell.Split(' ') is [[var first, ..], .., [var last, ..]]
        && !char.IsLower(first)
        && !char.IsLower(last);

    /// <summary>Returns whether a cell is empty, or holds what databases export for a missing value.</summary>
    public static bool IsBlank(string cell) =>
        cell.Length == 0
        || cell.StartsWith("0000-00-00", StringComparison.Ordinal)
        || s_placeholders.Contains(NameKey.From(cell));

    /// <summary>Returns whether a cell has the form of a date, in any order of day and month.</summary>
    public static bool IsDate(string cell) =>
        DateInFiguresRegex().IsMatch(cell)
        || (
            cell.Any(char.IsDigit)
            && !cell.All(char.IsDigit)
            && WrittenDates.Read(cell, DateOrder.DayFirst, WrittenDates.EndOfCentury).Day is not null
        );

    /// <summary>Returns whether a cell is a number, with or without decimals and a currency.</summary>
    public static bool IsAmount(string cell) => AmountRegex().IsMatch(cell);

    public static bool IsNonZeroAmount(string cell) => cell.AsSpan().ContainsAnyInRange('1', '9') && IsAmount(cell);

    public static bool IsPositiveAmount(string cell) =>
        cell is not ['(', ..] && !IsNegative(cell) && IsNonZeroAmount(cell);

    public static bool IsLink(string cell) => cell.Contains("://", StringComparison.Ordinal);

    public static bool IsStreetAddress(string cell) => StreetRegex().IsMatch(cell);

    private static bool IsNegative(string cell) => cell.TakeWhile(letter => !char.IsDigit(letter)).Contains('-');

    /// <summary>The time can have short words such as "PM" and "Uhr", but none as long as "cancelled".</summary>
    [GeneratedRegex(
        @"^(\d{4}[-/.]\d\d?[-/.]\d\d?|\d\d?[-/.]\d\d?[-/.](\d{4}|\d\d))([T\s,(+](\p{L}{0,3}\P{L})*\p{L}{0,3})?$",
        Options
    )]
    private static partial Regex DateInFiguresRegex();

    [GeneratedRegex(@"^[-(]?(" + Currency + @"\s?)?" + Figure + @"(\s?" + Currency + @")?\)?$", Options)]
    private static partial Regex AmountRegex();

    [GeneratedRegex(
        @"^\d+\p{L}?,? \p{L}+\.? \p{L}|(stra(ß|ss)e|str\.|weg|platz|gasse|allee) \d",
        Options | RegexOptions.IgnoreCase
    )]
    private static partial Regex StreetRegex();
}
