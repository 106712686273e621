namespace Actors.Api.Tallying.Doors;

/// <summary>The response to a phone that registers for direct connections to other phones.</summary>
/// <param name="PassKey">
/// The public key that verifies the campaign's peer credentials, as a base64 SubjectPublicKeyInfo.
/// </param>
/// <param name="Revocations">The signed list of revoked readers. See <see cref="Doors.Revocations"/>.</param>
/// <param name="Phones">The phones that this phone can try to connect to, best candidates first.</param>
/// <param name="Calls">The WebRTC signalling messages that other phones sent to this phone.</param>
internal sealed record RegisterPhoneResponse(
    SignedPayload Pass,
    string PassKey,
    SignedPayload Revocations,
    ImmutableArray<Guid> Phones,
    ImmutableArray<PeerCall> Calls
);
