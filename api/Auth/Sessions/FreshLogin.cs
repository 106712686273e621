using Microsoft.AspNetCore.Authentication;
using Microsoft.IdentityModel.JsonWebTokens;

namespace Actors.Api.Auth;

/// <summary>
/// Verifies that the user authenticated again at the identity provider for this sign-in, and that the provider did not
/// reuse an earlier login.
/// </summary>
/// <remarks>
/// Sending <c>prompt=login</c> is not enough, because a user can remove it from the URL. Every sign-in is verified, so
/// there is no need to remember whether the previous session was signed out or timed out.
/// </remarks>
internal sealed class FreshLogin(SessionStore store, TimeProvider time)
{
    private const string ChallengedAtKey = "challenged-at";

    /// <summary>The allowance for rounding, because <c>iat</c> and <c>auth_time</c> are whole seconds.</summary>
    private const int ToleranceSeconds = 2;

    private const int MaxDurationSeconds = 15 * 60;

    /// <summary>
    /// Records when the sign-in started. The time travels in the OpenID Connect <c>state</c> parameter, which is
    /// encrypted and authenticated.
    /// </summary>
    public void Begin(AuthenticationProperties properties) =>
        properties.Items[ChallengedAtKey] = $"{time.GetUtcNow().ToUnixTimeSeconds()}";

    /// <summary>
    /// Checks that the ID token comes from a new login, and records that login so that it cannot be reused. The OpenID
    /// Connect handler must have validated the token.
    /// </summary>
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

        // The login must not be older than this sign-in. Its age is measured on the provider's clock and the sign-in's
        // duration on this process's clock, so skew between the two does not matter.
        var loginAge = idToken.GetPayloadValue<long>("iat") - authTime;
        if (loginAge > duration + ToleranceSeconds)
        {
            throw new AuthenticationFailureException("The provider reused an earlier login (auth_time is too old).");
        }

        // Accept each login only once. Otherwise an attacker could start a sign-in, wait for a user to log in on the
        // same browser, and then finish the sign-in with that login, which would pass the age check.
        if (!await store.TryUseLoginAsync(subject, authTime, cancellationToken))
        {
            throw new AuthenticationFailureException("The provider reused a login that was already used here.");
        }

        var sid = OpenIdConnect.GetSid(idToken);
        return new ProviderLogin(idToken.EncodedToken, sid, authTime);
    }
}
