using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>What all rows of one file share.</summary>
public sealed record ImportContext(
    ImportTable Table,
    TimeZoneInfo Zone,
    BarcodeDetector Detector,
    CertificateSecret Secret
)
{
    /// <summary>Whether the file has a status or a quantity, and so can say that a ticket is wanted again.</summary>
    public bool StatesValidity { get; init; }

    /// <summary>Returns a text from a row as it may be shown, which is masked if it contains a barcode.</summary>
    public string ShowCell(SheetRow row, string text) =>
        Detector.ContainsBarcode(text, row[Table.Columns[AttendeeFields.Barcode]]) ? "••••" : text;
}
