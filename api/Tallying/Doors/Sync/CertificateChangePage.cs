using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>A page of changed certificates.</summary>
/// <param name="More">Whether more changes are already available.</param>
internal sealed record CertificateChangePage(
    string Cursor,
    bool More,
    IReadOnlyList<CertificateChangeItem> Certificates
);

/// <summary>The state of a changed certificate, with the content that the reader may hold.</summary>
/// <param name="Barcodes">The keyed hashes of its barcodes.</param>
/// <param name="Details">The metadata that the reader shows beside the name, if the certificate has any.</param>
/// <param name="SignedUntil">When the last of a session ticket's QR codes expires. It is omitted for never.</param>
/// <param name="FirstSignedUntil">What that time was at first, if it has risen since.</param>
/// <param name="AnySession">Whether the ticket is for any session, so that its holder is never missing.</param>
internal sealed record CertificateChangeItem(
    Guid Certificate,
    bool Revoked,
    long Version,
    string? ValidityStart,
    string? ValidityEnd,
    string? Type,
    bool Blocked,
    string? Note,
    long Revision,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Dictionary<string, string>? Data = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string[]? Barcodes = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Guid? ReplacedBy = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Erased = false,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Guid? Booking = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int ExtraEntries = 0,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Dictionary<string, string>? Details = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Guid? SessionId = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? SignedUntil = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? FirstSignedUntil = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool AnySession = false
);
