using System.Buffers;

namespace Actors.Importing;

/// <summary>Finds totals, footers and headings in any language, by how they differ from the other rows.</summary>
internal static class OddRowFinder
{
    /// <summary>The number of rows that make a pattern, from which a footer can stand out.</summary>
    private const int MinRowsForPattern = 4;
    private const int MaxFooterRows = 3;
    private const int MinRecordCells = 3;

    private static readonly SearchValues<char> s_digits = SearchValues.Create("0123456789");

    /// <summary>Returns the numbers of the rows that stand out. A row with an email address never does.</summary>
    public static HashSet<int> FindLines(ImportTable table) =>
        [
            .. FindFooter(table.Rows)
                .Concat(FindHeadings(table.Rows))
                .Concat(FindNamesWithDigits(table))
                .Where(row => !IsRecord(table, row))
                .Select(row => row.Line),
        ];

    /// <summary>Returns the last rows, if they follow an empty row or lack what all other rows have.</summary>
    public static IEnumerable<SheetRow> FindFooter(IReadOnlyList<SheetRow> rows)
    {
        var start = Math.Max(MinRowsForPattern, rows.Count - MaxFooterRows);
        var isUnbroken = true;
        for (var index = rows.Count - 1; index >= start && !rows[index].HasEmail; index--)
        {
            if (FollowsEmptyRow(rows, index))
            {
                foreach (var setApart in rows.Skip(index))
                {
                    yield return setApart;
                }

                yield break;
            }

            var row = rows[index];
            var filledCount = row.FilledCount;
            var fullerCount = rows.Take(start).Count(other => other.HasEmail || other.FilledCount > filledCount);
            isUnbroken &= row.Cells.Any(HasDigit) && fullerCount * 10 >= start * 9;
            if (isUnbroken)
            {
                yield return row;
            }
        }
    }

    /// <summary>An incomplete row is a record if it has both names, or several values with its date or name.</summary>
    private static bool IsRecord(ImportTable table, SheetRow row)
    {
        var mapped = table.Columns.Where(pair => pair.Value > 0).OrderBy(pair => pair.Value).ToList();
        var parts = mapped.Where(pair => pair.Key.IsPartOfName).Select(pair => row[pair.Value]).ToList();
        var hasFullName = CellKinds.IsFullName(string.Join(' ', parts));
        var isDated = mapped.Exists(pair => pair.Key.IsDate && CellKinds.IsDate(row[pair.Value]));
        var hasBothNames = hasFullName && parts.Count > 1 && parts.TrueForAll(IsOneName);
        return hasBothNames || (row.FilledCount >= MinRecordCells && (isDated || hasFullName));

        static bool IsOneName(string part) => part.Length > 0 && !part.AsSpan().ContainsAny(' ', ':');
    }

    /// <summary>Returns the lone cells below an empty row, such as "Waiting list".</summary>
    private static IEnumerable<SheetRow> FindHeadings(IReadOnlyList<SheetRow> rows)
    {
        var isWide = rows.Count(row => row.FilledCount > 1) * 2 > rows.Count;
        return rows.Where((row, index) => FollowsEmptyRow(rows, index) && row is { FilledCount: 1, HasEmail: false })
            .Where(row => isWide || row.Cells.Any(cell => StatusWords.ReadValue(cell) > RowStatus.Valid));
    }

    /// <summary>Returns the rows named like "Table 2" or "48 guests", unless digits are usual in this file.</summary>
    private static IEnumerable<SheetRow> FindNamesWithDigits(ImportTable table)
    {
        var columns = table.Columns.Where(pair => pair.Key.IsPartOfName).Select(pair => pair.Value).ToList();
        var rows = table.Rows.Where(row => columns.Exists(column => HasDigit(row[column]))).ToList();
        var isUnusual = rows.Count * 2 < table.Rows.Count;
        var secretColumn = table.SecretColumn;
        return rows.Where(row => isUnusual && !row.HasEmail && row[secretColumn].Length == 0);
    }

    public static bool FollowsEmptyRow(IReadOnlyList<SheetRow> rows, int index) =>
        index > 0 && rows[index].Line > rows[index - 1].Line + 1;

    private static bool HasDigit(string cell) => cell.AsSpan().ContainsAny(s_digits);
}
