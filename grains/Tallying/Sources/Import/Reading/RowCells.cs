using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Reads the cells of one row that will be stored, and leaves out those that contain a barcode.</summary>
/// <param name="isScreened">Whether the cells are known to contain no barcode.</param>
internal sealed class RowCells(ImportContext context, SheetRow row, bool isScreened = false)
{
    private readonly int _barcodeColumn = context.Table.Columns[AttendeeFields.Barcode];

    public string Barcode => row[_barcodeColumn];

    /// <summary>Whether one of the cells that have been read was left out.</summary>
    public bool HasOmitted { get; private set; }

    /// <remarks>A barcode can hide in the cell as it is written, and in the cell without its format.</remarks>
    public string Read(ImportField field)
    {
        var written = Read(context.Table.Columns.GetValueOrDefault(field));
        var plain = written.Length == 0 ? "" : context.Table.GetCell(row, field);
        return plain == written ? written : OmitBarcode(plain);
    }

    public string Read(int column) => column == 0 || column == _barcodeColumn ? "" : OmitBarcode(row[column]);

    private string OmitBarcode(string text)
    {
        var containsBarcode = !isScreened && context.Detector.ContainsBarcode(text, Barcode);
        HasOmitted |= containsBarcode;
        return containsBarcode ? "" : text;
    }
}
