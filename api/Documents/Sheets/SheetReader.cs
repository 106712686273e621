using System.Text.RegularExpressions;
using Actors.Importing;
using Actors.Spreadsheets;
using CsvHelper;
using ExcelDataReader;

namespace Actors.Api.Importing;

/// <summary>
/// Reads a CSV, XLSX or XLS file into rows of text cells. Line breaks in a cell become spaces. The file format is
/// detected from the content.
/// </summary>
public sealed partial class SheetReader(CancellationToken cancellationToken)
{
    public const int MaxBytes = 32 << 20;
    private const int MaxRowBytes = 4 << 20;
    private const int MaxColumns = 1_024;
    private const int MaxCells = 6_000_000;
    private const int MaxCharacters = 2 * MaxBytes;
    private const int DelimiterSampleLength = 64 << 10;

    /// <summary>Spreadsheets store 15 significant digits, so they round whole numbers from this one on.</summary>
    private const double FirstRoundedNumber = 1e15;

    /// <summary>The highest row number allowed. A sheet with a value further down is rejected.</summary>
    public const int MaxRowNumber = 2 * SheetLimits.MaxRows;

    /// <summary>
    /// How often the bytes of an XLS file may be read. ExcelDataReader needs a few passes for an ordinary file, but one
    /// pass per 32 rows if the cells are stored out of order.
    /// </summary>
    private const long MaxXlsPasses = 50;

    /// <summary>The maximum number of cells to read in a workbook, including empty cells.</summary>
    private const int MaxVisitedCells = 5 * MaxCells;

    /// <summary>
    /// How many formatted columns cost as much to read as one cell. ExcelDataReader spends a little time on every
    /// formatted column of every row, even if it is empty. This cost counts towards <see cref="MaxVisitedCells"/>.
    /// </summary>
    private const int FormattedColumnsPerVisitedCell = 64;

    /// <summary>
    /// The timeout for reading a file. It catches files that are within all size limits but still slow to read.
    /// </summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(2);

    private readonly CellTextPool _texts = new();
    private readonly HeapGuard _heap = new();
    private long _visitedCells;
    private (int Lines, long Cells, long Characters) _totals;

    /// <summary>Reads a file and returns its visible, non-empty sheets. Throws if there are none.</summary>
    /// <exception cref="SheetException">The file is too large or cannot be read.</exception>
    /// <exception cref="OutOfMemoryException">The file is within the limits, but does not fit into memory.</exception>
    public static Sheet[] Read(byte[] content, Charset charset, CancellationToken cancellationToken)
    {
        try
        {
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            timeout.CancelAfter(s_timeout);
            var sheets = new SheetReader(timeout.Token).ReadAnyFormat(content, charset);
            var nonEmpty = sheets.Where(sheet => sheet.Rows.Count > 0).ToArray();
            return nonEmpty.Length > 0 ? nonEmpty : throw new SheetException(SheetError.Unreadable);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new SheetException(
                SheetError.TooLarge,
                Translatable("Reading the file took too long. Split it, or try again when the server is less busy.")
            );
        }
        catch (Exception exception) when (exception is not SheetException && Failures.IsCausedByInvalidItem(exception))
        {
            // CsvHelper and ExcelDataReader throw many exception types for a damaged file.
            throw new SheetException(exception is RecordTooLongException ? SheetError.TooLarge : SheetError.Unreadable);
        }
    }

    private List<Sheet> ReadAnyFormat(byte[] content, Charset charset)
    {
        if (CompoundFile.HasSignature(content))
        {
            return ReadXls(new CompoundFile(content));
        }

        var hasZipSignature = content is [0x50, 0x4B, 3, 4, ..];
        return hasZipSignature ? ReadXlsx(content) : [ReadCsv(content, charset)];
    }

    private List<Sheet> ReadXlsx(byte[] content)
    {
        using var file = new CancellableStream(content, long.MaxValue, cancellationToken);
        var scan = WorkbookInspector.Inspect(file);
        using var book = ExcelReaderFactory.CreateOpenXmlReader(file);
        return ReadSheets(book, scan.FindOutline);
    }

    private List<Sheet> ReadXls(CompoundFile container)
    {
        // Excel 95 names the stream "Book". An XLSX file with a password is a compound file that has neither.
        var records = container.FindStream("Workbook")
            ?? container.FindStream("Book")
            ?? throw new SheetException(SheetError.Unreadable);
        if (records is not [0x09, 0x08, ..])
        {
            throw new SheetException(SheetError.Unreadable);
        }

        var outlines = XlsInspector.Inspect(records);
        using var file = new CancellableStream(records, MaxXlsPasses * records.Length, cancellationToken);
        using var book = ExcelReaderFactory.CreateBinaryReader(file);
        return ReadSheets(book, index => outlines.ElementAtOrDefault(index));
    }

    private List<Sheet> ReadSheets(IExcelDataReader book, Func<int, SheetOutline?> findOutline)
    {
        var sheets = new List<Sheet>();
        var index = 0;
        do
        {
            if (book.VisibleState == "visible")
            {
                sheets.Add(ReadSheet(book, findOutline(index)));
            }

            index++;
        } while (book.NextResult());

        return sheets;
    }

    private Sheet ReadSheet(IExcelDataReader book, SheetOutline? outline)
    {
        var lastRow = outline?.LastRow ?? book.RowCount;
        var lastColumn = Math.Min(book.FieldCount, outline?.LastColumn ?? book.FieldCount);
        _visitedCells += lastRow * (lastColumn + (book.FieldCount / FormattedColumnsPerVisitedCell));
        if (lastRow > MaxRowNumber || lastColumn > MaxColumns || _visitedCells > MaxVisitedCells)
        {
            var columnName = SpreadCheetah.SpreadsheetUtility.GetColumnName(lastColumn);
            throw CreateSheetTooLargeException(book.Name, lastRow, columnName);
        }

        var rows = new List<SheetRow>();
        for (var line = 1; line <= lastRow && book.Read(); line++)
        {
            var cells = Enumerable.Range(0, lastColumn).Select(column => ReadCell(book, column));
            AddRow(rows, line, [.. cells], outline?.GetMark(line) ?? RowMark.None);
        }

        return new(book.Name, rows);
    }

    private static SheetException CreateSheetTooLargeException(string sheet, long row, string column) =>
        new(
            SheetError.TooLarge,
            Translatable(
                "The sheet “{name}” extends to row {row} and column {column}, which is too large. Delete any "
                    + "cells outside the table, or copy the table into a new workbook.",
                ColumnText.Truncate(sheet),
                row,
                column
            )
        );

    private static string ReadCell(IExcelDataReader book, int column)
    {
#pragma warning disable RS0030 // This reader is a spreadsheet, whose columns have no names.
        var value = book.GetValue(column);
#pragma warning restore RS0030
        return value switch
        {
            null => "",
            DateTime time => time.ToString(time == time.Date ? "yyyy-MM-dd" : "yyyy-MM-dd HH:mm:ss"),
            double number => FormatNumber(number, book.GetNumberFormatString(column)),
            int number => FormatNumber(number, book.GetNumberFormatString(column)),
            var other => $"{other}",
        };
    }

    private static string FormatNumber(double number, string? format)
    {
        if (number >= FirstRoundedNumber)
        {
            // Written out, the number would end in zeros that look like its real digits.
            return number.ToString("0.##############E+0");
        }

        // Preserve leading zeros: the number format "000" displays 7 as 007.
        var isPadded = double.IsInteger(number) && format is { Length: < 100 } && DigitPatternRegex().IsMatch(format);
        return number.ToString(isPadded ? format : "0.###############");
    }

    private Sheet ReadCsv(byte[] content, Charset charset)
    {
        var isKnown = charset.TryConvertBody(new(content), out var utf8);
        var isBinary = utf8.Span.Contains((byte)0) || utf8.Span.StartsWith("%PDF"u8);
        if (!isKnown || isBinary)
        {
            throw new SheetException(isBinary ? SheetError.Unreadable : SheetError.CharsetUnknown);
        }

        // Only the start is decoded, because the whole text would take twice the memory of the file.
        var start = Encoding.UTF8.GetString(utf8.Span[..Math.Min(utf8.Length, DelimiterSampleLength)]);
        if (MarkupRegex().IsMatch(start))
        {
            // Some shops give an HTML or XML table the extension .xls. Its lines must not become attendees.
            throw new SheetException(SheetError.Unreadable);
        }

        // Choose the delimiter that occurs in the most lines. CsvHelper's own detection prefers the more frequent of
        // two that are in every line, and so splits "Curie, Marie, Dr;marie@example.org" at the commas.
        var sample = QuotedTextRegex().Replace(start, "").Split('\r', '\n');
        var delimiter = "\t;,".MaxBy(character =>
            sample.Count(line => line.Contains(character, StringComparison.Ordinal))
        );
        foreach (var line in utf8.Span.SplitAny("\r\n"u8))
        {
            var bytes = utf8.Span[line];
            EnsureWithinLimit(bytes.Length <= MaxRowBytes && bytes.Count((byte)delimiter) < MaxColumns);
        }

        var format = new CsvReaderOptions
        {
            Separator = delimiter,
            HasHeader = false,
            SkipEmptyLines = false,
            MaxRecordSize = MaxRowBytes,
        };
        // CsvHelper limits the size of a record only if it reads from a stream.
        using var csv = CsvReader.Create(new ReadOnlyMemoryStream(utf8), format);
        var rows = new List<SheetRow>();
        try
        {
            while (csv.Read())
            {
                AddRow(rows, (int)csv.RowNumber, ReadCells(csv), RowMark.None);
            }
        }
        catch (CsvFormatException exception)
        {
            // No line is too long, so a record that is too long probably begins with an unclosed quotation mark.
            throw CreateUnclosedQuoteException(exception.RecordNumber);
        }

        ReadOnlySpan<byte> spacedDelimiter = [(byte)delimiter, (byte)' '];
        var spacedCount = utf8.Span.Count(spacedDelimiter);
        return new("CSV", rows) { HasSpacedDelimiters = spacedCount * 2 > utf8.Span.Count((byte)delimiter) };
    }

    /// <summary>
    /// Throws if a CSV field has an unclosed quotation mark, which would merge the following rows into it. A stray
    /// quotation mark in a single-line field is accepted as text.
    /// </summary>
    private static string[] ReadCells(CsvReader csv)
    {
        EnsureWithinLimit(csv.FieldCount <= MaxColumns);
        var cells = new string[csv.FieldCount];
        for (var i = 0; i < cells.Length; i++)
        {
            var raw = csv.GetRawSpan(i);
            var isMalformed = raw is not [(byte)'"', .. var inner, (byte)'"'] || HasLoneQuote(inner);
            if (isMalformed && raw.ContainsAny("\r\n"u8))
            {
                throw CreateUnclosedQuoteException(csv.RowNumber);
            }

            cells[i] = CsvFormulas.Unescape(csv.GetString(i));
        }

        return cells;
    }

    private static bool HasLoneQuote(ReadOnlySpan<byte> text) => text.Count((byte)'"') != 2 * text.Count("\"\""u8);

    private static SheetException CreateUnclosedQuoteException(long line) =>
        new(
            SheetError.Unreadable,
            Translatable("A quotation mark in line {line} is not closed. Remove it and choose the file again.", line)
        );

    private void AddRow(List<SheetRow> rows, int line, string[] cells, RowMark mark)
    {
        cancellationToken.ThrowIfCancellationRequested();
        _heap.EnsureHeadroom();
        _totals.Characters += cells.Sum(cell => (long)cell.Length);
        EnsureWithinLimit(_totals.Characters <= MaxCharacters);

        // An oversized cell refuses only its row. It is cut off, so that the row can still be shown and exported.
        var isOversized = Array.Exists(cells, cell => cell.Length > SheetLimits.MaxCellLength);
        var kept = isOversized
            ? Array.ConvertAll(cells, cell => ColumnText.Truncate(cell, SheetLimits.MaxCellLength))
            : cells;
        ImmutableArray<string> texts = [.. kept.Select(cell => _texts.Share(NormalizeCellText(cell)))];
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
        EnsureWithinLimit(
            _totals.Lines <= 2 * Workbook.MaxRows
                && _totals.Cells <= MaxCells
                && texts.Length <= MaxColumns
                && rows.Count <= SheetLimits.MaxRows + SheetLimits.MaxHeaderLine
        );
    }

    private static string TrimInvisibleCharacters(string text) => text.Trim().Trim('\u200B', '\uFEFF').Trim();

    private static string NormalizeCellText(string cell) =>
        cell.AsSpan().ContainsAnyExceptInRange('!', '~') ? WhiteSpaceRegex().Replace(cell, " ").Trim() : cell;

    /// <summary>Throws <see cref="SheetError.TooLarge"/> unless the condition holds.</summary>
    /// <exception cref="SheetException">A limit is exceeded.</exception>
    public static void EnsureWithinLimit(bool isWithinLimit)
    {
        if (!isWithinLimit)
        {
            throw new SheetException(SheetError.TooLarge);
        }
    }

    [GeneratedRegex("\"[^\"]*\"", RegexOptions.NonBacktracking)]
    private static partial Regex QuotedTextRegex();

    [GeneratedRegex(@"[\s\p{Cc}\u200B\uFEFF]+", RegexOptions.NonBacktracking)]
    private static partial Regex WhiteSpaceRegex();

    /// <summary>Matches number formats that consist of zeros and fixed text, such as 00000 or "T-"000\-000.</summary>
    [GeneratedRegex(
        """^(\\.|"[^"]*"|[ (+-])*0(0|\\.|"[^"]*"|[ ()-])*$""",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex DigitPatternRegex();

    [GeneratedRegex(
        @"^[\s\uFEFF]*<(\?xml|!doctype|html|head|meta|style|table)",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
    )]
    private static partial Regex MarkupRegex();

    /// <summary>
    /// A stream whose reads throw once the import is cancelled. This is the only way to interrupt ExcelDataReader,
    /// which parses a whole sheet before it returns the first row.
    /// </summary>
    private sealed class CancellableStream(byte[] content, long maxBytesRead, CancellationToken cancellationToken)
        : MemoryStream(content, writable: false)
    {
        private long _bytesRead;

        // Read(Span<byte>) needs no override, because MemoryStream forwards it to this method in derived classes.
        public override int Read(byte[] buffer, int offset, int count)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var read = base.Read(buffer, offset, count);
            _bytesRead += read;
            EnsureWithinLimit(_bytesRead <= maxBytesRead);
            return read;
        }
    }
}
