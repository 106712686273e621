using static Actors.Importing.CellKinds;

namespace Actors.Importing;

/// <summary>Finds the header row of a sheet, by its known names or by how it differs from the rows below.</summary>
internal static class HeaderFinder
{
    private const int SampleRows = 50;
    private const int MaxTitleCells = 2;
    private const int MinRowsForPattern = 4;

    /// <summary>One cell that differs from its column can be an odd value, such as "none" among addresses.</summary>
    private const int MinSigns = 2;

    /// <summary>Returns the number of the header row, or 0, and the row to ask about if that is a guess.</summary>
    /// <param name="countKnown">Counts the known column names in a row.</param>
    public static (int Line, SheetRow? InDoubt) Find(Sheet sheet, Func<SheetRow, int> countKnown)
    {
        var rows = sheet.Rows.TakeWhile(row => row.Line <= SheetLimits.MaxHeaderLine).ToList();
        if (rows.Count == 0)
        {
            return (0, null);
        }

        var titles = rows.FindAll(row => IsNarrowerThanTable(sheet, row) && countKnown(row) == 1);
        var best = rows.Except(titles).MaxBy(row => (countKnown(row), row.FilledCount));
        if (best is not null && countKnown(best) > 0)
        {
            // Titles are narrower than the table. A wider row above may be data, with a column name in it by chance.
            var isBelowData = rows.Exists(row => row.Line < best.Line && row.FilledCount >= best.FilledCount);
            return (best.Line, isBelowData || best.Cells.Any(IsEmail) ? best : null);
        }

        var width = rows.Max(row => row.FilledCount);
        var first = rows.Except(titles).FirstOrDefault(row => row.FilledCount * 2 > width) ?? rows[0];

        var below = sheet.Rows.Where(row => row.Line > first.Line).Take(SampleRows).ToList();
        var signs = first.Cells.Select((cell, index) => Compare(cell, below.Select(row => row[index + 1]))).ToList();
        if (signs.Sum() >= MinSigns && !first.HasEmail)
        {
            return (first.Line, null);
        }

        // A number suggests data, unless it is a year in a title or a header, whose cells differ from those below.
        var differsFromNext =
            rows.Find(row => row.Line > first.Line) is { } next
            && first.Cells.Zip(next.Cells).Any(pair => IsAboveOtherKind(pair.First, pair.Second));
        var fitsIn = !signs.Contains(1) && signs.Sum() <= -MinSigns;
        var isData = first.HasEmail || fitsIn || (first.Cells.Any(IsNumber) && !differsFromNext);
        if (isData && titles is [.., var title])
        {
            // Nothing else looks like a header, so this may be one that names only some of the columns.
            return (title.Line, title);
        }

        return (0, isData ? null : first);
    }

    /// <summary>Returns 1 if a cell stands out from those below as a label does, -1 if it fits in, or else 0.</summary>
    private static int Compare(string cell, IEnumerable<string> column)
    {
        var values = column.Where(value => value.Length > 0).ToList();
        if (IsText(cell) && !IsBlank(cell) && ValueKinds.Decide(values) is ValueKind.Date or ValueKind.Amount)
        {
            return 1;
        }

        if (cell.Length == 0 || values.Count < MinRowsForPattern)
        {
            return 0;
        }

        if (NearlyAll(IsFullName))
        {
            return IsFullName(cell) ? -1 : 1;
        }

        if (NearlyAll(value => !IsText(value)))
        {
            return cell.Any(char.IsDigit) ? -1 : 1;
        }

        if (values.Distinct(StringComparer.Ordinal).Count() * 2 > values.Count)
        {
            return 0;
        }

        return values.Contains(cell, StringComparer.Ordinal) ? -1 : 1;

        bool NearlyAll(Func<string, bool> test) => values.Count(test) * 5 >= values.Count * 4;
    }

    /// <summary>Returns whether a row is as short as "Organisation: | ACME", and most rows below are longer.</summary>
    private static bool IsNarrowerThanTable(Sheet sheet, SheetRow row)
    {
        var filledCount = row.FilledCount;
        var below = sheet.Rows.Where(other => other.Line > row.Line).Take(SampleRows).ToList();
        return filledCount <= MaxTitleCells && below.Count(other => other.FilledCount > filledCount) * 2 > below.Count;
    }

    private static bool IsAboveOtherKind(string cell, string below) =>
        (cell.Length > 0 && IsEmail(below)) || (IsText(cell) && IsNumber(below));
}
