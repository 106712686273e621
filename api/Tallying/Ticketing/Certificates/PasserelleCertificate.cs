using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Ticketing;

/// <summary>The response of <c>get-certificate</c>.</summary>
/// <param name="Code">The short code that a person can type.</param>
internal sealed record PasserelleCertificate(
    Guid Uuid,
    [property: JsonPropertyName("qrcode_url")] string QrcodeUrl,
    [property: JsonPropertyName("ticket_url")] string TicketUrl,
    [property: JsonPropertyName("qrcode_text")] string QrcodeText,
    Dictionary<string, string> Data,
    Dictionary<string, string> Metadata,
    [property: JsonPropertyName("validity_start")] string? ValidityStart,
    [property: JsonPropertyName("validity_end")] string? ValidityEnd,
    bool Revoked,
    long Version,
    string Code,
    string? Type,
    bool Blocked,
    string? Note,
    [property: JsonPropertyName("barcode_count")] int BarcodeCount,
    [property: JsonPropertyName("barcode_hint")] string? BarcodeHint
);

/// <summary>The response of <c>save-certificate</c>.</summary>
internal sealed record PasserelleSavedCertificate(
    Guid Uuid,
    [property: JsonPropertyName("qrcode_url")] string QrcodeUrl,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [property: JsonPropertyName("barcode_count")]
        int? BarcodeCount = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [property: JsonPropertyName("barcode_hint")]
        string? BarcodeHint = null
);
