namespace Actors.Api.Tallying.Doors;

/// <summary>A phone's request to upload signed scans on behalf of other phones.</summary>
/// <param name="Passes">
/// The peer credentials of the phones that made the scans. Each has the public key that verifies its phone's scans.
/// </param>
internal sealed record RelayScansRequest(
    [property: MaxLength(500)] SignedPayload?[] Passes,
    [property: MaxLength(500)] SignedPayload?[] Scans
);
