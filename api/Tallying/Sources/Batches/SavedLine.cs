using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Sources;

/// <summary>A row that was saved.</summary>
/// <param name="Line">The one-based line number, or the one-based index in a JSON array.</param>
/// <param name="QrcodeUrl">The URL of the QR code image. It requires no token.</param>
/// <param name="BarcodeCount">The number of the certificate's barcodes. Omitted if it has none.</param>
public sealed record SavedLine(
    int Line,
    Guid Id,
    string QrcodeUrl,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? BarcodeCount = null
);
