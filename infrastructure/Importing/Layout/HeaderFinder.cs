namespace Actors.Importing;

/// <summary>Finds the header row of a sheet and, in a sheet without one, the columns of names and addresses.</summary>
internal static class HeaderFinder
{
    private const int SampleRows = 50;
    private const int MaxTitleCells = 2;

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

        // A number suggests data, unless it is a year in a title or a header, whose cells differ from those below.
        var differsFromNext =
            rows.Find(row => row.Line > first.Line) is { } next
            && first.Cells.Zip(next.Cells).Any(pair => IsAboveOtherKind(pair.First, pair.Second));
        var isData = first.HasEmail || (first.Cells.Any(IsNumber) && !differsFromNext);
        if (isData && titles is [.., var title])
        {
            // Nothing else looks like a header, so this may be one that names only some of the columns.
            return (title.Line, title);
        }

        return (0, isData ? null : first);
    }

    /// <summary>Returns the columns that hold email addresses and names, judging by their values alone.</summary>
    public static Dictionary<FieldContent, int> FindColumns(IReadOnlyList<SheetRow> rows, int columnCount)
    {
        var sample = rows.Take(SampleRows).ToList();
        var columns = Enumerable.Range(1, columnCount).ToList();
        var name = columns.Find(column => Mostly(column, IsText));
        var found = new Dictionary<FieldContent, int>
        {
            [FieldContent.Email] = columns.Find(column => Mostly(column, IsEmail)),
        };

        // Single words followed by more text are given names and surnames, unless that text repeats like a status.
        var isSplit =
            name > 0
            && Mostly(name, cell => !cell.Contains(' ', StringComparison.Ordinal))
            && Mostly(name + 1, cell => IsText(cell) && StatusWords.ReadValue(cell) is null)
            && sample.DistinctBy(row => row[name + 1]).Count() * 2 > sample.Count;
        if (isSplit)
        {
            found[FieldContent.GivenName] = name;
            found[FieldContent.Surname] = name + 1;
        }
        else
        {
            found[FieldContent.Name] = name;
        }

        return found;

        bool Mostly(int column, Func<string, bool> test) => sample.Count(row => test(row[column])) * 2 > sample.Count;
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

    private static bool IsNumber(string cell) => long.TryParse(cell, out _);

    private static bool IsEmail(string cell) => cell.Contains('@', StringComparison.Ordinal);

    public static bool IsText(string cell) => cell.Any(char.IsLetter) && !cell.Any(char.IsDigit) && !IsEmail(cell);
}
