namespace Actors.Api.Tallying;

/// <summary>Signed scans that a phone received from other phones.</summary>
/// <param name="Passes">The passes of the phones that signed the scans.</param>
internal sealed record RelayBody(
    [property: MaxLength(500)] SignedPayload?[] Passes,
    [property: MaxLength(500)] SignedPayload?[] Scans
);
