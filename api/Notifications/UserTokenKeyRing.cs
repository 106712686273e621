namespace Actors.Api.Notifications;

/// <summary>The key that signs user and device tokens, and the keys that it replaced.</summary>
/// <param name="Retired">
/// The replaced keys, newest first. They are kept after their grace period, to tell an outdated token from a guess.
/// </param>
/// <param name="RotatedAt">When the current key replaced another one, or null if it is the first.</param>
public sealed record UserTokenKeyRing(
    UserTokenKey Current,
    IReadOnlyList<UserTokenKey> Retired,
    DateTimeOffset? RotatedAt
)
{
    private const int KeyBytes = 32;
    private const int MaxRetiredKeys = 10;

    /// <summary>Creates a key. Until the first rotation, the stored value is this bare key.</summary>
    public static byte[] CreateKey() => RandomNumberGenerator.GetBytes(KeyBytes);

    public static UserTokenKeyRing Parse(byte[] stored) =>
        stored.Length == KeyBytes
            ? new UserTokenKeyRing(new UserTokenKey(Generation: 0, stored, ValidUntil: null), [], RotatedAt: null)
            : JsonSerializer.Deserialize<UserTokenKeyRing>(stored)!;

    public byte[] Serialize() => JsonSerializer.SerializeToUtf8Bytes(this);

    public IEnumerable<UserTokenKey> GetKeys() => Retired.Prepend(Current);

    /// <summary>Adds a new key. No older key stays valid for longer than <paramref name="grace"/>.</summary>
    public UserTokenKeyRing Rotate(DateTimeOffset now, TimeSpan grace)
    {
        // An immediate revocation must not depend on the clocks of other processes.
        var end = grace > TimeSpan.Zero ? now + grace : DateTimeOffset.MinValue;
        var retired = GetKeys()
            .Take(MaxRetiredKeys)
            .Select(key => key.IsValidAt(end) ? key with { ValidUntil = end } : key);
        return new(new UserTokenKey(Current.Generation + 1, CreateKey(), ValidUntil: null), [.. retired], now);
    }
}
