namespace Actors.Api.Notifications;

/// <summary>A key that signs user and device tokens.</summary>
/// <param name="Generation">The number of rotations up to this key.</param>
/// <param name="ValidUntil">When its tokens stop working, or null if it is the current key.</param>
public sealed record UserTokenKey(int Generation, byte[] Secret, DateTimeOffset? ValidUntil)
{
    public bool IsValidAt(DateTimeOffset time) => ValidUntil is null || time < ValidUntil;

    public byte[] Sign(byte[] claims) => HMACSHA256.HashData(Secret, claims);
}
