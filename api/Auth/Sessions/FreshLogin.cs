using Microsoft.AspNetCore.Authentication;
using Microsoft.IdentityModel.JsonWebTokens;

namespace Actors.Api.Auth;

/// <summary>
/// Verifies that the user really logged in at the provider for this sign-in. <c>prompt=login</c> alone proves
/// nothing, because the browser can remove it from the URL. Every sign-in is checked, so no cookie has to remember
/// a sign-out or an idle timeout.
/// </summary>
internal sealed class FreshLogin(SessionStore store, TimeProvider time)
{
    private const string ChallengedAtKey = "challenged-at";

    /// <summary>Covers the rounding of <c>iat</c> and <c>auth_time</c> to seconds.</summary>
    private const int ToleranceSeconds = 2;

    private const int MaxDurationSeconds = 15 * 60;

    /// <summary>Puts the start time into the <c>state</c> parameter, which is encrypted and authenticated.</summary>
    public void Begin(AuthenticationProperties properties) =>
        properties.Items[ChallengedAtKey] = $"{time.GetUtcNow().ToUnixTimeSeconds()}";

    /// <summary>Checks the ID token, which the handler has validated, and marks its login as used.</summary>
    /// <exception cref="AuthenticationFailureException">The login is not provably new.</exception>
    public async Task<ProviderLogin> VerifyAsync(
        string subject,
        AuthenticationProperties properties,
        CancellationToken cancellationToken
    )
    {
        var idToken = new JsonWebToken(properties.GetTokenValue("id_token"));
        if (!idToken.TryGetPayloadValue("auth_time", out long authTime))
        {
            throw new AuthenticationFailureException(
                "The ID token has no auth_time. Either the URL was edited, or the provider must be set up to send it."
            );
        }

        var challengedAt = long.Parse(properties.GetString(ChallengedAtKey) ?? "0", CultureInfo.InvariantCulture);
        var duration = time.GetUtcNow().ToUnixTimeSeconds() - challengedAt;
        if (duration > MaxDurationSeconds)
        {
            throw new AuthenticationFailureException("The sign-in was started too long ago.");
        }

        // Each duration is measured on a single clock, so clock skew relative to the provider does not matter.
        var loginAge = idToken.GetPayloadValue<long>("iat") - authTime;
        if (loginAge > duration + ToleranceSeconds)
        {
            throw new AuthenticationFailureException("The provider reused an earlier login (auth_time is too old).");
        }

        // The age check misses a sign-in that was started before the previous user logged in and finished afterwards.
        if (!await store.TryUseLoginAsync(subject, authTime, cancellationToken))
        {
            throw new AuthenticationFailureException("The provider reused a login that was already used here.");
        }

        var sid = OpenIdConnect.GetSid(idToken);
        return new ProviderLogin(idToken.EncodedToken, sid, authTime);
    }
}
