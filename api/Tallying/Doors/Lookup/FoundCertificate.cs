using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>A certificate that a reader has looked up.</summary>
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
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int ExtraEntries = 0
);

/// <summary>The certificates that match a reader's search.</summary>
/// <param name="More">Whether more certificates match than are listed.</param>
internal sealed record FoundCertificates(IReadOnlyList<FoundCertificate> Certificates, bool More);
