using System.Buffers.Text;
using System.Text.Json.Serialization;

namespace Actors.Api.Notifications;

/// <summary>A browser's push subscription, as returned by <c>PushSubscription.toJSON()</c>.</summary>
/// <param name="Endpoint">The URL at which the push service accepts messages for this browser.</param>
/// <param name="Keys">The keys used to encrypt messages.</param>
/// <param name="ExpirationTime">When the subscription expires, in milliseconds since the Unix epoch, or null.</param>
/// <param name="Replaces">The id of the device whose subscription is being renewed, or null.</param>
public sealed record NewSubscription(
    string Endpoint,
    SubscriptionKeys Keys,
    [property: Range(0, 253_402_300_799_999d)] double? ExpirationTime = null,
    [property: StringLength(64, MinimumLength = 1)] string? Replaces = null
) : IValidatableObject
{
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (!validationContext.GetRequiredService<PushEndpointRules>().IsAllowed(Endpoint, out _, out var reason))
        {
            yield return reason.ToValidationResult(nameof(Endpoint));
        }

        if (!EcPoints.IsValidPoint(DecodeKey(Keys.P256dh)))
        {
            yield return Translatable("keys.p256dh must be a P-256 point: 65 bytes as base64url.")
                .ToValidationResult(nameof(Keys));
        }

        if (DecodeKey(Keys.Auth).Length != 16)
        {
            yield return Translatable("keys.auth must be 16 bytes as base64url.").ToValidationResult(nameof(Keys));
        }
    }

    internal PushSubscription ToSubscription() =>
        new(
            new Uri(Endpoint).AbsoluteUri,
            [.. DecodeKey(Keys.P256dh)],
            [.. DecodeKey(Keys.Auth)],
            ExpirationTime is { } time ? DateTimeOffset.FromUnixTimeMilliseconds((long)time) : null
        );

    /// <summary>
    /// Decodes a key from base64url, which browsers send, or base64, which some libraries send. Returns an empty array
    /// if the text is invalid.
    /// </summary>
    internal static byte[] DecodeKey(string text)
    {
        var url = text.TrimEnd('=').Replace('+', '-').Replace('/', '_');
        return url.Length <= 100 && Base64Url.IsValid(url) ? Base64Url.DecodeFromChars(url) : [];
    }
}

/// <summary>The encryption keys of a subscription, encoded as base64url.</summary>
/// <remarks>Other keys are ignored, because the Push API defines this object as an open map.</remarks>
/// <param name="P256dh">The browser's public key: 65 bytes.</param>
/// <param name="Auth">The authentication secret: 16 bytes.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public sealed record SubscriptionKeys(string P256dh, string Auth);
