namespace Actors.Tallying;

/// <summary>The result of a revocation. The last four values are cases of <see cref="RevokeUnless"/>.</summary>
[GenerateSerializer, Alias("actors.tallying.revoke-status")]
public enum RevokeStatus
{
    Revoked,
    AlreadyRevoked,

    /// <summary>The certificate does not exist in this campaign.</summary>
    Unknown,

    Transferred,
    Replaced,
    CheckedIn,
    Purchased,
}
