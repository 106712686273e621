using System.IO.Compression;
using System.Text.RegularExpressions;
using System.Xml;
using Actors.Importing;

namespace Actors.Api.Importing;

/// <summary>
/// Checks an XLSX file before the ExcelDataReader library opens it, and rejects files that would take too much time or
/// memory. It also finds each sheet's last row and column that have a value. The import skips the cells beyond them.
/// It notes hidden and struck-through rows as well, because the library does not report fonts.
/// </summary>
internal sealed partial class WorkbookInspector
{
    private const string RelationshipsNamespace = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private const string StrictRelationshipsNamespace = "http://purl.oclc.org/ooxml/officeDocument/relationships";
    private const string WorkbookZipEntry = "xl/workbook.xml";

    /// <summary>
    /// A cell takes about 50 bytes of XML, so this leaves room for <see cref="RowCollector.MaxCells"/>.
    /// </summary>
    private const int MaxUnpackedBytes = 320 << 20;

    /// <summary>The memory that a shared string takes besides its characters.</summary>
    private const int SharedStringOverheadBytes = 40;

    /// <summary>The highest column number in an XLSX worksheet. Excel calls this column XFD (ECMA-376).</summary>
    private const int MaxColumn = 16_384;

    /// <summary>
    /// The compression ratio above which a file counts as a zip bomb. Apache POI uses the same value. Real workbooks
    /// stay below 30.
    /// </summary>
    private const int MaxCompressionRatio = 100;
    private const int AlwaysAllowedUnpackedBytes = 4 << 20;
    private const int MaxNodeBytes = 1 << 20;
    private const int MaxDepth = 64;

    /// <summary>
    /// Limits the time that ExcelDataReader spends on rich text, measured in characters copied. At each change of
    /// formatting within a cell, the library copies all of the cell's preceding text, so the cost is quadratic.
    /// </summary>
    private const long MaxCopiedCharacters = 256 << 20;

    private readonly List<string> _sheetIds = [];
    private readonly Dictionary<string, string> _zipEntriesById = new(StringComparer.Ordinal);
    private readonly Dictionary<string, SheetOutline> _outlinesByZipEntry = new(StringComparer.OrdinalIgnoreCase);
    private readonly StruckTextFinder _struckText = new();
    private string _currentZipEntry = "";
    private SheetOutline _outline = new();
    private int _formatCount;
    private bool _isInTextElement;
    private bool _isInFormula;
    private long _textLength;
    private long _copiedCharacters;
    private long _sharedStringCount;
    private long _sharedCharacters;
    private bool _isInSharedStrings;
    private long _rowNumber;
    private int _columnNumber;
    private int _cellsInRow;

    private WorkbookInspector() { }

    /// <summary>The memory that ExcelDataReader takes for the shared strings when it opens the workbook.</summary>
    public long SharedStringBytes =>
        (_sharedCharacters * sizeof(char)) + (_sharedStringCount * SharedStringOverheadBytes);

    /// <summary>Scans a workbook and enforces the limits.</summary>
    /// <exception cref="SheetException">The workbook exceeds a limit, or cannot be inspected.</exception>
    /// <exception cref="RecordTooLongException">A single XML node exceeds its limit.</exception>
    /// <exception cref="InvalidDataException">The file is not a zip archive.</exception>
    public static WorkbookInspector Inspect(Stream file)
    {
        using var zip = new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true);
        var allowedBytes = Math.Clamp(file.Length * MaxCompressionRatio, AlwaysAllowedUnpackedBytes, MaxUnpackedBytes);

        // The declared lengths can be trusted, because ZipArchive never unpacks more than an entry declares.
        SheetReader.EnsureWithinLimit(
            zip.Entries.All(entry => entry.Length is >= 0 and <= MaxUnpackedBytes)
                && zip.Entries.Sum(entry => entry.Length) <= allowedBytes,
            Translatable(
                "The workbook unpacks to more than {max} MB, the limit for a file of its size. Save the table as CSV.",
                allowedBytes >> 20
            )
        );

        // Scan every zip entry, because a worksheet can be stored under any name. Worksheets refer to the styles and
        // the shared strings, so those come first.
        var scan = new WorkbookInspector();
        foreach (var entry in zip.Entries.OrderBy(entry => entry.Name is not ("styles.xml" or "sharedStrings.xml")))
        {
            scan.InspectZipEntry(entry);
        }

        EnsureInspectable(scan._outlinesByZipEntry.ContainsKey(WorkbookZipEntry));

        // Reject sheets that share a zip entry. ExcelDataReader would parse that entry once per sheet, but the size
        // checks above count it only once.
        var parts = scan._sheetIds.Select(scan._zipEntriesById.GetValueOrDefault).OfType<string>().ToList();
        var distinctCount = parts.Distinct(StringComparer.OrdinalIgnoreCase).Count();
        SheetReader.EnsureWithinLimit(distinctCount == parts.Count, WorkbookLimits.TooComplex);
        return scan;
    }

    /// <summary>Returns the outline of a sheet, or null if the sheet's zip entry was not found.</summary>
    /// <param name="index">The sheet's position in the workbook, from 0.</param>
    public SheetOutline? FindOutline(int index) =>
        index < _sheetIds.Count
        && _zipEntriesById.TryGetValue(_sheetIds[index], out var part)
        && _outlinesByZipEntry.TryGetValue(part, out var outline)
            ? outline
            : null;

    private void InspectZipEntry(ZipArchiveEntry entry)
    {
        _currentZipEntry = entry.FullName.Replace('\\', '/');
        _outline = new SheetOutline();
        _rowNumber = 0;
        try
        {
            using var content = entry.Open();
            using var limited = new RecordLimitStream(content, MaxNodeBytes);
            using var xml = XmlReader.Create(limited);
            xml.MoveToContent();
            var isRelationships = _currentZipEntry.EndsWith(".rels", StringComparison.OrdinalIgnoreCase);
            if (!isRelationships && xml.LocalName is not ("workbook" or "worksheet" or "sst" or "styleSheet"))
            {
                // Skip comments, charts, pivot caches and the like, which ExcelDataReader does not read.
                return;
            }

            _isInSharedStrings = xml.LocalName is "sst";
            while (xml.Read())
            {
                limited.EndRecord();
                if (_struckText.IsStruckValue(xml))
                {
                    _outline.Mark(_rowNumber, RowMark.Struck);
                }

                if (xml.NodeType == XmlNodeType.Element)
                {
                    InspectElement(xml);
                }
                else if (xml.NodeType == XmlNodeType.EndElement)
                {
                    _isInTextElement = false;
                    _isInFormula = false;
                }
                else if (_isInFormula && IsTotalOfRowsAbove(xml.Value))
                {
                    _outline.Mark(_rowNumber, RowMark.Summary);
                }
                else if (_isInTextElement)
                {
                    CountText(xml.Value.Length);
                }
            }

            _outlinesByZipEntry.TryAdd(_currentZipEntry, _outline);
        }
        catch (XmlException)
        {
            // Ignore an entry that is not valid XML, such as an image. This is safe because ExcelDataReader cannot read
            // past the same error.
        }
    }

    private void CountText(int length)
    {
        _textLength += length;
        _copiedCharacters += _textLength;
        _sharedCharacters += _isInSharedStrings ? length : 0;
        SheetReader.EnsureWithinLimit(_copiedCharacters <= MaxCopiedCharacters, WorkbookLimits.TooComplex);
        SheetReader.EnsureWithinLimit(_sharedCharacters <= RowCollector.MaxCharacters, RowCollector.TooMuchText);
    }

    private void InspectElement(XmlReader xml)
    {
        SheetReader.EnsureWithinLimit(xml.Depth <= MaxDepth, WorkbookLimits.TooComplex);
        switch (xml.LocalName)
        {
            case "sheet" when IsCurrentZipEntry(WorkbookZipEntry):
                var id = xml.GetAttribute("id", RelationshipsNamespace)
                    ?? xml.GetAttribute("id", StrictRelationshipsNamespace);
                _sheetIds.Add(id ?? "");
                WorkbookLimits.CheckSheets(_sheetIds.Count);
                break;
            case "Relationship":
                InspectRelationship(xml);
                break;
            case "xf" or "font" or "numFmt" or "col" or "mergeCell":
                _formatCount++;
                WorkbookLimits.CheckFormats(_formatCount);
                break;
            case "si" when IsSpreadsheetElement(xml, depth: 1):
                _textLength = 0;
                _sharedStringCount++;
                WorkbookLimits.CheckSharedStrings(_sharedStringCount);
                break;
            case "t":
                _isInTextElement = !xml.IsEmptyElement;
                break;
            case "row" when IsSpreadsheetElement(xml, depth: 2):
                StartRow(xml.GetAttribute("r"));
                if (xml.GetAttribute("hidden") is "1" or "true")
                {
                    _outline.Mark(_rowNumber, RowMark.Hidden);
                }

                break;
            case "c" when IsSpreadsheetElement(xml, depth: 3):
                StartCell(xml.GetAttribute("r"));
                break;
            case "f" when IsSpreadsheetElement(xml, depth: 4):
                _isInFormula = !xml.IsEmptyElement;
                break;
            case "v" or "is" when IsSpreadsheetElement(xml, depth: 4):
                _textLength = 0;
                _outline.AddValue(_rowNumber, _columnNumber);
                break;
        }
    }

    private void InspectRelationship(XmlReader xml)
    {
        var kind = xml.GetAttribute("Type")?.Split('/')[^1];
        var target = xml.GetAttribute("Target") ?? "";
        if (IsCurrentZipEntry("_rels/.rels") && kind is "officeDocument")
        {
            EnsureInspectable(target.TrimStart('/').Equals(WorkbookZipEntry, StringComparison.OrdinalIgnoreCase));
        }
        else if (IsCurrentZipEntry("xl/_rels/workbook.xml.rels") && kind is "worksheet" or "styles" or "sharedStrings")
        {
            EnsureInspectable(!target.EndsWith(".bin", StringComparison.OrdinalIgnoreCase));
            _zipEntriesById[xml.GetAttribute("Id") ?? ""] = ToZipEntryName(target);
        }
    }

    /// <summary>
    /// ExcelDataReader also reads binary parts (XLSB) and a workbook in another folder. This class does not, so their
    /// hidden rows would be imported, and no limit would apply.
    /// </summary>
    private static void EnsureInspectable(bool isInspectable)
    {
        if (!isInspectable)
        {
            throw new SheetException(SheetError.Unreadable);
        }
    }

    private bool IsTotalOfRowsAbove(string formula) =>
        TotalFormulaRegex().Match(formula) is { Success: true } match
        && long.TryParse(match.Groups["last"].Value, CultureInfo.InvariantCulture, out var lastRow)
        && lastRow < _rowNumber;

    [GeneratedRegex(
        @"^(SUM|SUBTOTAL|COUNTA?)\((\d+,)?\$?[A-Z]+\$?\d+:\$?[A-Z]+\$?(?<last>\d+)\)$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex TotalFormulaRegex();

    private static bool IsSpreadsheetElement(XmlReader xml, int depth) =>
        xml.Depth == depth
        && xml.NamespaceURI
            is "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
                or "http://purl.oclc.org/ooxml/spreadsheetml/main";

    /// <summary>
    /// Converts a path in the workbook's <c>.rels</c> file to a zip entry name, as ExcelDataReader does.
    /// </summary>
    private static string ToZipEntryName(string target) => target.StartsWith('/') ? target[1..] : $"xl/{target}";

    private bool IsCurrentZipEntry(string name) => _currentZipEntry.Equals(name, StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Starts a row. If its number is missing or out of order, uses the previous row's number plus one, as
    /// ExcelDataReader does.
    /// </summary>
    private void StartRow(string? reference)
    {
        var number = int.TryParse(reference, CultureInfo.InvariantCulture, out var parsed) ? parsed : 0;
        _rowNumber = Math.Max(number, _rowNumber + 1);
        _columnNumber = 0;
        _cellsInRow = 0;
    }

    private void StartCell(string? reference)
    {
        _columnNumber = ParseColumn(reference?.ToUpperInvariant()) ?? _columnNumber + 1;
        _cellsInRow++;
        SheetReader.EnsureWithinLimit(Math.Max(_columnNumber, _cellsInRow) <= MaxColumn, RowCollector.TooManyColumns);
    }

    /// <summary>
    /// Returns the column number of a cell reference, such as 28 for "AB7", or null if the reference is not valid.
    /// </summary>
    private static int? ParseColumn(ReadOnlySpan<char> reference)
    {
        var letters = reference.IndexOfAnyExceptInRange('A', 'Z');
        if (letters <= 0 || !int.TryParse(reference[letters..], NumberStyles.None, CultureInfo.InvariantCulture, out _))
        {
            return null;
        }

        var column = 0;
        foreach (var letter in reference[..letters])
        {
            column = Math.Min((column * 26) + (letter - 'A' + 1), MaxColumn + 1);
        }

        return column;
    }
}
