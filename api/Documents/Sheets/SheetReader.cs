using System.Text.RegularExpressions;
using Actors.Importing;
using ExcelDataReader;

namespace Actors.Api.Importing;

/// <summary>
/// Reads a CSV, XLSX or XLS file into rows of text cells. Line breaks in a cell become spaces. The file format is
/// detected from the content.
/// </summary>
public sealed partial class SheetReader(CancellationToken cancellationToken)
{
    public const int MaxBytes = 32 << 20;
    private const int SignatureLength = 8;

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
    private const int MaxVisitedCells = 5 * RowCollector.MaxCells;

    /// <summary>
    /// How many formatted columns cost as much to read as one cell. ExcelDataReader spends a little time on every
    /// formatted column of every row, even if it is empty. This cost counts towards <see cref="MaxVisitedCells"/>.
    /// </summary>
    private const int FormattedColumnsPerVisitedCell = 64;

    /// <summary>
    /// The timeout for reading a file. It catches files that are within all size limits but still slow to read.
    /// </summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(2);

    private readonly RowCollector _collector = new(cancellationToken);
    private long _visitedCells;

    /// <summary>Reads a file and returns its visible, non-empty sheets. Throws if there are none.</summary>
    /// <param name="file">A seekable stream. Only an XLS file is loaded as a whole.</param>
    /// <param name="charset">The declared character set of a CSV file, or null.</param>
    /// <exception cref="SheetException">The file is too large or cannot be read.</exception>
    /// <exception cref="OutOfMemoryException">The file is within the limits, but does not fit into memory.</exception>
    public static Sheet[] Read(Stream file, Encoding? charset, CancellationToken cancellationToken)
    {
        try
        {
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            timeout.CancelAfter(s_timeout);
            var sheets = new SheetReader(timeout.Token).ReadAnyFormat(file, charset);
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
            throw exception is RecordTooLongException
                ? new SheetException(SheetError.TooLarge, WorkbookLimits.TooComplex)
                : new SheetException(SheetError.Unreadable);
        }
    }

    private List<Sheet> ReadAnyFormat(Stream source, Encoding? charset)
    {
        using var file = new CancellableStream(source, long.MaxValue, cancellationToken) { Position = 0 };
        var signature = new byte[SignatureLength];
        _ = file.ReadAtLeast(signature, SignatureLength, throwOnEndOfStream: false);
        file.Position = 0;
        if (CompoundFile.HasSignature(signature))
        {
            var content = new byte[file.Length];
            file.ReadExactly(content);
            return ReadXls(new CompoundFile(content));
        }

        if (signature is [0x50, 0x4B, 3, 4, ..])
        {
            return ReadXlsx(file);
        }

        return [CsvSheetReader.Read(file, charset, _collector)];
    }

    private List<Sheet> ReadXlsx(Stream file)
    {
        var scan = WorkbookInspector.Inspect(file);
        new HeapGuard().EnsureHeadroom(scan.SharedStringBytes);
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
        using var stream = new MemoryStream(records, writable: false);
        using var file = new CancellableStream(stream, MaxXlsPasses * records.Length, cancellationToken);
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
        if (lastRow > MaxRowNumber || lastColumn > RowCollector.MaxColumns || _visitedCells > MaxVisitedCells)
        {
            var columnName = SpreadCheetah.SpreadsheetUtility.GetColumnName(lastColumn);
            throw CreateSheetTooLargeException(book.Name, lastRow, columnName);
        }

        var rows = new List<SheetRow>();
        for (var line = 1; line <= lastRow && book.Read(); line++)
        {
            string[] cells = [.. Enumerable.Range(0, lastColumn).Select(column => ReadCell(book, column))];

            // Formulas are often filled down beyond the list, where they have only errors.
            var hasValue = Array.Exists(cells, cell => cell.Length > 0 && !CellErrors.IsError(cell));
            _collector.Add(rows, line, hasValue ? cells : [], outline?.GetMark(line) ?? RowMark.None);
        }

        return new(book.Name, rows);
    }

    private static SheetException CreateSheetTooLargeException(string sheet, long row, string column) =>
        new(
            SheetError.TooLarge,
            Translatable(
                "The sheet “{name}” extends to row {row} and column {column}. The limits are {rows} rows, {columns} "
                    + "columns and {cells} million cells, including empty ones. Delete any cells outside the table, "
                    + "or copy the table into a new workbook.",
                ColumnText.Truncate(sheet),
                row,
                column,
                MaxRowNumber,
                RowCollector.MaxColumns,
                MaxVisitedCells / 1_000_000
            )
        );

    private static string ReadCell(IExcelDataReader book, int column)
    {
#pragma warning disable RS0030 // This reader is a spreadsheet, whose columns have no names.
        var value = book.GetValue(column);
#pragma warning restore RS0030
        return value switch
        {
            null => FormatError(book.GetCellError(column)),
            DateTime time => time.ToString(time == time.Date ? "yyyy-MM-dd" : "yyyy-MM-dd HH:mm:ss"),
            double number => FormatNumber(number, book.GetNumberFormatString(column)),
            int number => FormatNumber(number, book.GetNumberFormatString(column)),
            var other => $"{other}",
        };
    }

    private static string FormatError(CellError? error) =>
        error switch
        {
            null => "",
            CellError.NA or CellError.GETTING_DATA => "#N/A",
            CellError.DIV0 => "#DIV/0!",
            CellError.NAME => "#NAME?",
            _ => $"#{error}!",
        };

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

    /// <summary>Throws <see cref="SheetError.TooLarge"/> unless the condition holds.</summary>
    /// <param name="detail">Names the limit, and says what to do.</param>
    /// <exception cref="SheetException">A limit is exceeded.</exception>
    public static void EnsureWithinLimit(bool isWithinLimit, LocalizableText detail)
    {
        if (!isWithinLimit)
        {
            throw new SheetException(SheetError.TooLarge, detail);
        }
    }

    /// <summary>Matches number formats that consist of zeros and fixed text, such as 00000 or "T-"000\-000.</summary>
    [GeneratedRegex(
        """^(\\.|"[^"]*"|[ (+-])*0(0|\\.|"[^"]*"|[ ()-])*$""",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex DigitPatternRegex();
}
