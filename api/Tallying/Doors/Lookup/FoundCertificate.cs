using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>A certificate that a reader has looked up.</summary>
/// <param name="Details">For a search or a QR code, the metadata that the reader shows beside the name.</param>
internal sealed record FoundCertificate(
    Guid Certificate,
    Dictionary<string, string> Data,
    string? ValidityStart,
    string? ValidityEnd,
    bool Revoked,
    long Version,
    string? Type,
    bool Blocked,
    string? Note,
    long Revision,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int ExtraEntries = 0,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Dictionary<string, string>? Details = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Guid? SessionId = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool AnySession = false
);

/// <summary>The certificates that match a reader's search.</summary>
/// <param name="More">Whether more certificates match than are listed.</param>
/// <param name="Renewable">The listed walk-ins of earlier visits, if this reader may renew their tickets.</param>
internal sealed record FoundCertificates(
    IReadOnlyList<FoundCertificate> Certificates,
    bool More,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<Guid>? Renewable = null
);
