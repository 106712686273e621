using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Reads the cells of one row that will be stored, and leaves out those that contain a barcode.</summary>
internal sealed class RowCells(ImportContext context, SheetRow row)
{
    private readonly int _barcodeColumn = context.Table.Columns[AttendeeFields.Barcode];

    public string Barcode => row[_barcodeColumn];

    /// <summary>Whether one of the cells that have been read was left out.</summary>
    public bool HasOmitted { get; private set; }

    public string Read(ImportField field) => Read(context.Table.Columns[field]);

    public string Read(int column)
    {
        if (column == 0 || column == _barcodeColumn)
        {
            return "";
        }

        var containsBarcode = context.Detector.ContainsBarcode(row[column], Barcode);
        HasOmitted |= containsBarcode;
        return containsBarcode ? "" : row[column];
    }
}
