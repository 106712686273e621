using Actors.Importing;

namespace Actors.ApiKit;

/// <summary>Writes a clean list again in the forms in which people and spreadsheets save it.</summary>
/// <remarks>A clean list has ISO dates, identifiers of six digits, and semicolons between its cells.</remarks>
internal static class FileForms
{
    private static readonly Dictionary<string, Func<string[][], IEnumerable<string[]>>> s_forms = new(
        StringComparer.Ordinal
    )
    {
        ["title rows"] = rows =>
            [
                ["Town hall report"],
                [],
                .. rows,
            ],
        ["export details"] = rows =>
            [
                ["# Exported: 2027-01-04"],
                ["# Source: Town hall"],
                .. rows,
            ],
        ["group names above the header"] = rows =>
            [
                ["Details", "", "Values"],
                .. rows,
            ],
        ["empty row"] = rows => [.. rows[..2], [], .. rows[2..]],
        ["repeated header"] = rows => [.. rows[..2], rows[0], .. rows[2..]],
        ["total row"] = rows => [.. rows, ["Total", "", "2"]],
        ["empty first column"] = rows => rows.Select(row => row.Prepend("").ToArray()),
        ["trailing separator"] = rows => rows.Select(row => row.Append("").ToArray()),
        ["reversed columns"] = rows => rows.Select(row => Enumerable.Reverse(row).ToArray()),
        ["UPPER CASE"] = Headers(header => header.ToUpperInvariant()),
        ["snake_case"] = Headers(header => header.ToLowerInvariant().Replace(' ', '_')),
        ["CamelCase"] = Headers(header => string.Concat(header.Split(' ').Select(Capitalise))),
        ["nospaces"] = Headers(header => string.Concat(header.ToLowerInvariant().Split(' '))),
        ["3 Jun 2027"] = Dates("d MMM yyyy"),
        ["June 3, 2027"] = Dates("MMMM d, yyyy"),
        ["3-Jun-27"] = Dates("d-MMM-yy"),
        ["Thursday, 3 June 2027"] = Dates("dddd, d MMMM yyyy"),
        ["2027/06/03"] = Dates("yyyy/MM/dd"),
        ["03.06.2027"] = Dates("dd.MM.yyyy"),
        ["6/3/27"] = Dates("M/d/yy"),
        ["20270603"] = Dates("yyyyMMdd"),
        ["46541"] = Dates(day => $"{day.ToDateTime(TimeOnly.MinValue).ToOADate()}"),
        ["46541.0"] = Dates(day => $"{day.ToDateTime(TimeOnly.MinValue).ToOADate()}.0"),
        ["204511.0"] = Numbers(number => $"{number}.0"),
        ["204511,00"] = Numbers(number => $"{number},00"),
        ["204,511"] = Numbers(number => number.Insert(3, ",")),
        ["204,511.00"] = Numbers(number => $"{number.Insert(3, ",")}.00"),
        ["204.511"] = Numbers(number => number.Insert(3, ".")),
        ["204 511"] = Numbers(number => number.Insert(3, "\u202f")),
        ["204'511"] = Numbers(number => number.Insert(3, "'")),
        ["apostrophe"] = Numbers(number => $"'{number}"),
        ["formula"] = Numbers(number => $"=\"{number}\""),
    };

    public static IEnumerable<string> Names => s_forms.Keys;

    /// <summary>Reads a list as the console does, which preselects the suggested answers.</summary>
    /// <param name="form">One of <see cref="Names"/>, or null for the list as it is.</param>
    public static ImportTable Read(string list, IReadOnlyList<ImportField> fields, string? form = null)
    {
        var clean = Array.ConvertAll(list.Split('\n'), line => line.Split(';'));
        var lines = form is null ? clean : s_forms[form](clean);
        var rows = lines.Select((cells, index) => new SheetRow(index + 1, [.. cells]));
        var table = ImportTable.FromBestSheet([new Sheet("List", [.. rows.Where(row => row.FilledCount > 0)])], fields);
        return table.WithDetectedDateOrder() with { AcceptsSuggestions = true };
    }

    /// <summary>Returns the rows that are not left out, without their line numbers.</summary>
    public static string[] Describe(IEnumerable<ImportRow> rows) =>
        [
            .. rows.Where(row => row.Outcome is not ImportOutcome.Skipped)
                .Select(row => $"{row.Outcome} {row.Name}: {row.Details}"),
        ];

    private static string Capitalise(string word) => char.ToUpperInvariant(word[0]) + word[1..];

    private static Func<string[][], IEnumerable<string[]>> Headers(Converter<string, string> change) =>
        rows => rows.Skip(1).Prepend(Array.ConvertAll(rows[0], change));

    private static Func<string[][], IEnumerable<string[]>> Dates(string format) =>
        Dates(day => day.ToString(format, CultureInfo.InvariantCulture));

    private static Func<string[][], IEnumerable<string[]>> Dates(Func<DateOnly, string> write) =>
        Cells(cell => Times.TryParseDate(cell, out var day) ? write(day) : cell);

    private static Func<string[][], IEnumerable<string[]>> Numbers(Func<string, string> write) =>
        Cells(cell => cell.Length == 6 && cell.All(char.IsAsciiDigit) ? write(cell) : cell);

    private static Func<string[][], IEnumerable<string[]>> Cells(Converter<string, string> change) =>
        rows => rows.Select(row => Array.ConvertAll(row, change));
}
