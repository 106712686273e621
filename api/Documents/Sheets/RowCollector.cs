using System.Text.RegularExpressions;
using Actors.Importing;
using Actors.Spreadsheets;

namespace Actors.Api.Importing;

/// <summary>Tidies the rows of a file as they are read, and stops the reading at the first limit that is passed.</summary>
internal sealed partial class RowCollector(CancellationToken cancellationToken)
{
    public const int MaxColumns = 1_024;
    public const int MaxCells = 6_000_000;
    public const int MaxCharacters = 2 * SheetReader.MaxBytes;

    public static readonly LocalizableText TooManyColumns = TranslatablePlural(
        "The file has more than {count} column. Remove those that you do not need.",
        "The file has more than {count} columns. Remove those that you do not need.",
        MaxColumns
    );

    private static readonly LocalizableText s_tooManyRows = TranslatablePlural(
        "The file has more than {count} row. Split it.",
        "The file has more than {count} rows. Split it.",
        SheetLimits.MaxRows
    );

    public static readonly LocalizableText TooMuchText = Translatable(
        "The file has more than {cells} million cells or {characters} million characters. Split it, or remove the "
            + "columns and sheets that you do not need.",
        MaxCells / 1_000_000,
        MaxCharacters / 1_000_000
    );

    private readonly HeapGuard _heap = new();
    private (int Lines, long Cells, long Characters) _totals;

    /// <summary>Adds a row to a sheet's, unless it is empty.</summary>
    public void Add(List<SheetRow> rows, int line, string[] cells, RowMark mark)
    {
        cancellationToken.ThrowIfCancellationRequested();
        _heap.EnsureHeadroom();
        _totals.Characters += cells.Sum(cell => (long)cell.Length);
        SheetReader.EnsureWithinLimit(_totals.Characters <= MaxCharacters, TooMuchText);

        // An oversized cell refuses only its row. It is cut off, so that the row can still be shown and exported.
        var isOversized = Array.Exists(cells, cell => cell.Length > SheetLimits.MaxCellLength);
        var kept = isOversized
            ? Array.ConvertAll(cells, cell => ColumnText.Truncate(cell, SheetLimits.MaxCellLength))
            : cells;
        ImmutableArray<string> texts = [.. kept.Select(CollapseWhiteSpace)];
        if (texts.Any(text => text.Length > 0))
        {
            var exact = Array.ConvertAll(kept, TrimInvisibleCharacters);
            rows.Add(
                new(line, texts)
                {
                    ExactCells = texts.SequenceEqual(exact) ? null : exact,
                    Mark = mark,
                    HasOversizedCell = isOversized,
                }
            );
            _totals.Cells += texts.Length;
        }

        // Count empty rows too. The limit on this count is high, because a formatted sheet can have a million of them.
        _totals.Lines++;
        SheetReader.EnsureWithinLimit(_totals.Cells <= MaxCells, TooMuchText);
        SheetReader.EnsureWithinLimit(
            _totals.Lines <= 2 * Workbook.MaxRows && rows.Count <= SheetLimits.MaxRows + SheetLimits.MaxHeaderLine,
            s_tooManyRows
        );
    }

    private static string TrimInvisibleCharacters(string text) => text.Trim().Trim('\u200B', '\uFEFF').Trim();

    private static string CollapseWhiteSpace(string cell) =>
        cell.AsSpan().ContainsAnyExceptInRange('!', '~') ? WhiteSpaceRegex().Replace(cell, " ").Trim() : cell;

    [GeneratedRegex(@"[\s\p{Cc}\u200B\uFEFF]+", RegexOptions.NonBacktracking)]
    private static partial Regex WhiteSpaceRegex();
}
