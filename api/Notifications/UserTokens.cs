using System.Buffers.Text;

namespace Actors.Api.Notifications;

/// <summary>
/// Issues and validates user tokens and device tokens, the bearer tokens of the notification endpoints.
/// </summary>
/// <remarks>
/// A user token is short-lived. A portal requests it for the browser of a signed-in user. A device token is used by a
/// service worker, and is valid until the device is removed. Neither is stored: a token contains its own claims, signed
/// with HMAC-SHA-256 (RFC 2104).
/// </remarks>
public sealed class UserTokens(UserTokenKeys keys, TimeProvider time)
{
    public const string Prefix = "usr_";

    private const char Separator = '\n';
    private const int MaxTokenLength = 1_024;

    public ValueTask<string> CreateUserTokenAsync(
        string user,
        DateTimeOffset expires,
        CancellationToken cancellationToken
    ) =>
        SignAsync(
            string.Create(CultureInfo.InvariantCulture, $"{expires.ToUnixTimeSeconds()}{Separator}{Separator}{user}"),
            cancellationToken
        );

    public ValueTask<string> CreateDeviceTokenAsync(string user, string device, CancellationToken cancellationToken) =>
        SignAsync($"0{Separator}{device}{Separator}{user}", cancellationToken);

    /// <summary>
    /// Validates a token. <c>Caller</c> is the token's user, or null if the token is invalid. An expired token still
    /// returns its user, with <c>IsExpired</c> set. A token also expires with the grace period of a replaced key.
    /// </summary>
    public async ValueTask<(UserCaller? Caller, bool IsExpired)> ValidateAsync(
        string token,
        CancellationToken cancellationToken
    )
    {
        if (token.Length > MaxTokenLength || !token.StartsWith(Prefix, StringComparison.Ordinal))
        {
            return default;
        }

        var dot = token.IndexOf('.', StringComparison.Ordinal);
        if (dot < 0)
        {
            return default;
        }

        var encodedClaims = token[Prefix.Length..dot];
        var encodedSignature = token[(dot + 1)..];
        if (!Base64Url.IsValid(encodedClaims) || !Base64Url.IsValid(encodedSignature))
        {
            return default;
        }

        var claims = Base64Url.DecodeFromChars(encodedClaims);
        var signature = Base64Url.DecodeFromChars(encodedSignature);

        // If no cached key matches, another process may just have added one.
        var key = FindKey(await keys.GetAsync(cancellationToken), claims, signature)
            ?? FindKey(await keys.ReadOrUseCacheAsync(cancellationToken), claims, signature);
        if (key is null)
        {
            return default;
        }

        var parts = Encoding.UTF8.GetString(claims).Split(Separator, 3);
        var seconds = long.Parse(parts[0], CultureInfo.InvariantCulture);
        DateTimeOffset? expires = seconds > 0 ? DateTimeOffset.FromUnixTimeSeconds(seconds) : null;
        var device = parts[1].Length > 0 ? parts[1] : null;
        var now = time.GetUtcNow();
        return (new UserCaller(parts[2], device, expires, key.Generation), now >= expires || !key.IsValidAt(now));
    }

    private static UserTokenKey? FindKey(UserTokenKeyRing ring, byte[] claims, byte[] signature) =>
        ring.GetKeys().FirstOrDefault(key => CryptographicOperations.FixedTimeEquals(key.Sign(claims), signature));

    private async ValueTask<string> SignAsync(string claims, CancellationToken cancellationToken)
    {
        var bytes = Encoding.UTF8.GetBytes(claims);
        var hash = (await keys.ReadOrUseCacheAsync(cancellationToken)).Current.Sign(bytes);
        return $"{Prefix}{Base64Url.EncodeToString(bytes)}.{Base64Url.EncodeToString(hash)}";
    }
}
