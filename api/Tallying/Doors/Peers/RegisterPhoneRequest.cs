namespace Actors.Api.Tallying.Doors;

/// <summary>A phone's request to register for direct connections to other phones.</summary>
/// <param name="Key">The phone's P-256 public key, as a base64 SubjectPublicKeyInfo.</param>
/// <param name="Calls">The WebRTC signalling messages to deliver to other phones.</param>
internal sealed record RegisterPhoneRequest(
    [property: StringLength(200)] string Key,
    [property: MaxLength(32)] PeerCall?[]? Calls = null
);
