using System.Buffers.Binary;
using Actors.Importing;

namespace Actors.Api.Importing;

/// <summary>
/// Does for the records of an XLS workbook ([MS-XLS]) what <see cref="WorkbookInspector"/> does for XLSX: it enforces
/// the limits, and finds each sheet's extent and its hidden and struck-through rows.
/// </summary>
internal sealed class XlsInspector
{
    private const int RecordHeaderBytes = 4;

    private const int Formula = 0x06;
    private const int EndOfFile = 0x0A;
    private const int Password = 0x2F;
    private const int Font = 0x31;
    private const int ColumnFormat = 0x7D;
    private const int BoundSheet = 0x85;
    private const int CompactNumbers = 0xBD;
    private const int RichLabel = 0xD6;
    private const int Style = 0xE0;
    private const int MergedCells = 0xE5;
    private const int SharedStrings = 0xFC;
    private const int SharedLabel = 0xFD;
    private const int Number = 0x203;
    private const int Label = 0x204;
    private const int BooleanOrError = 0x205;
    private const int Row = 0x208;
    private const int CompactNumber = 0x27E;
    private const int NumberFormat = 0x41E;
    private const int BeginningOfFile = 0x809;

    private readonly List<bool> _isFontStruck = [];
    private readonly List<bool> _isStyleStruck = [];
    private readonly List<int> _sheetOffsets = [];
    private readonly Dictionary<int, SheetOutline> _outlinesByOffset = [];
    private SheetOutline _outline = new();
    private int _depth;
    private int _formatCount;

    private XlsInspector() { }

    /// <summary>Returns the outline of each worksheet, in the workbook's order.</summary>
    /// <exception cref="SheetException">The workbook exceeds a limit.</exception>
    /// <exception cref="InvalidDataException">The workbook is damaged or has a password.</exception>
    public static SheetOutline[] Inspect(byte[] records)
    {
        var scan = new XlsInspector();
        var offset = 0;
        while (offset + RecordHeaderBytes <= records.Length)
        {
            var start = offset + RecordHeaderBytes;
            var length = Math.Min(ReadShort(records, offset + 2), records.Length - start);
            scan.InspectRecord(ReadShort(records, offset), records.AsSpan(start, length), offset);
            offset = start + length;
        }

        // A sheet must start at a record that was inspected, and must not be read several times.
        var distinctCount = scan._sheetOffsets.Distinct().Count();
        SheetReader.EnsureWithinLimit(distinctCount == scan._sheetOffsets.Count, WorkbookLimits.TooComplex);
        return
        [
            .. scan._sheetOffsets.Select(sheet =>
                scan._outlinesByOffset.GetValueOrDefault(sheet) ?? throw new InvalidDataException("A sheet is missing.")
            ),
        ];
    }

    private static int ReadShort(ReadOnlySpan<byte> bytes, int offset) =>
        BinaryPrimitives.ReadUInt16LittleEndian(bytes[offset..]);

    private void InspectRecord(int type, ReadOnlySpan<byte> record, int offset)
    {
        switch (type)
        {
            case Password:
                throw new InvalidDataException("The workbook is encrypted.");
            case BeginningOfFile:
                Begin(offset);
                break;
            case EndOfFile:
                _depth = Math.Max(0, _depth - 1);
                break;
            case BoundSheet when record[5] == 0:
                _sheetOffsets.Add(BinaryPrimitives.ReadInt32LittleEndian(record));
                WorkbookLimits.CheckSheets(_sheetOffsets.Count);
                break;
            case SharedStrings:
                WorkbookLimits.CheckSharedStrings(BinaryPrimitives.ReadUInt32LittleEndian(record[4..]));
                break;
            case Font:
                _isFontStruck.Add((record[2] & 0x08) != 0);
                CountFormats(1);
                break;
            case Style:
                // The format has no font number 4.
                var font = ReadShort(record, 0);
                _isStyleStruck.Add(_isFontStruck.ElementAtOrDefault(font > 4 ? font - 1 : font));
                CountFormats(1);
                break;
            case NumberFormat or ColumnFormat or MergedCells:
                CountFormats(1 + (record.Length / 8));
                break;
            case Row when _depth == 1 && (record[12] & 0x20) != 0:
                _outline.Mark(ReadShort(record, 0) + 1, RowMark.Hidden);
                break;
            case Formula or RichLabel or SharedLabel or Number or Label or BooleanOrError or CompactNumber:
                AddCell(record, ReadShort(record, 2));
                break;
            case CompactNumbers:
                AddCell(record, ReadShort(record, record.Length - 2));
                break;
        }
    }

    private void Begin(int offset)
    {
        // A chart begins inside the records of its sheet.
        if (_depth == 0)
        {
            _outline = new SheetOutline();
            _outlinesByOffset.Add(offset, _outline);
            CountFormats(1);
        }

        _depth++;
    }

    private void CountFormats(int count)
    {
        _formatCount += count;
        WorkbookLimits.CheckFormats(_formatCount);
    }

    private void AddCell(ReadOnlySpan<byte> record, int lastColumn)
    {
        if (_depth != 1)
        {
            return;
        }

        var row = ReadShort(record, 0) + 1;
        _outline.AddValue(row, lastColumn + 1);
        if (_isStyleStruck.ElementAtOrDefault(ReadShort(record, 4)))
        {
            _outline.Mark(row, RowMark.Struck);
        }
    }
}
