using Microsoft.AspNetCore.Authentication;
using Microsoft.IdentityModel.JsonWebTokens;

namespace Actors.Api.Auth;

/// <summary>
/// Verifies that a user who signs in to the console has just authenticated at the identity provider. Otherwise the next
/// person at a shared computer could sign in with the previous user's session at the provider.
/// </summary>
/// <remarks>
/// Asking the provider is not enough, because it may ignore the request, and a user can edit the URL.
/// </remarks>
internal sealed class FreshLoginVerifier(SessionStore store, TimeProvider time)
{
    /// <summary>
    /// The tolerance for rounding errors. The claims <c>iat</c> and <c>auth_time</c> are whole seconds.
    /// </summary>
    public const int ToleranceSeconds = 2;

    public const int MaxSignInSeconds = 15 * 60;

    private const string ChallengedAtKey = "challenged-at";

    /// <summary>
    /// Records when the user is redirected to the provider. The time is kept in the OpenID Connect <c>state</c>
    /// parameter, which the user cannot read or change.
    /// </summary>
    public void RecordRedirectTime(AuthenticationProperties properties) =>
        properties.Items[ChallengedAtKey] = $"{time.GetUtcNow().ToUnixTimeSeconds()}";

    /// <summary>
    /// Checks that the user authenticated at the provider just now, and records that authentication so that it cannot
    /// be reused. The OpenID Connect handler must already have validated the ID token.
    /// </summary>
    /// <exception cref="ReusedLoginException">The authentication is old, or was already used.</exception>
    /// <exception cref="AuthenticationFailureException">The authentication's age cannot be checked.</exception>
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
        if (duration > MaxSignInSeconds)
        {
            throw new AuthenticationFailureException("The sign-in was started too long ago.");
        }

        // The user must have authenticated after being redirected to the provider. Compare the age of the login (on the
        // provider's clock) with the time since the redirect (on this clock). Unlike timestamps, durations are not
        // affected by clock skew.
        var loginAge = idToken.GetPayloadValue<long>("iat") - authTime;
        if (loginAge > duration + ToleranceSeconds)
        {
            throw new ReusedLoginException("The provider reused an earlier login (auth_time is too old).", loginAge);
        }

        // Accept each authentication only once. Otherwise an attacker could start a sign-in in one tab and wait until a
        // user authenticates in another. The attacker could then finish the first sign-in as that user.
        if (!await store.TryUseLoginAsync(subject, authTime, cancellationToken))
        {
            throw new ReusedLoginException("The provider reused a login that was already used here.", loginAge);
        }

        var sid = OpenIdConnect.GetSid(idToken);
        return new ProviderLogin(idToken.EncodedToken, sid, authTime);
    }
}
