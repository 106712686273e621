using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;

namespace Actors.Api.Auth;

/// <summary>
/// Chooses how to ask the identity provider for a new login. <see cref="FreshLoginVerifier"/> checks the result.
/// </summary>
/// <remarks>
/// Authentic and LemonLDAP::NG check the request again after their login form and their consent page. With
/// <c>prompt=login</c> or a small <c>max_age</c>, they reject the new login too, and show the form for ever. So each
/// request has the largest <c>max_age</c> that can lead to a new login. A sign-in makes at most three requests.
/// </remarks>
internal static class LoginChallenges
{
    /// <summary>
    /// A younger login is not replaced, because its age is all the time that the next user gets for a consent page.
    /// </summary>
    public const int MinReplaceableAgeSeconds = 30;

    private const string AttemptKey = "attempt";
    private const string MaxAgeKey = "max-age";

    /// <summary>Creates the first request. Any <c>max_age</c> obliges the provider to send <c>auth_time</c>.</summary>
    public static OpenIdConnectChallengeProperties CreateFirst(string returnUrl) =>
        Create(returnUrl, attempt: 1, FreshLoginVerifier.MaxSignInSeconds);

    /// <summary>Creates the request that follows a reused login, or returns null if none can help.</summary>
    /// <param name="previous">The request that the provider has answered.</param>
    /// <param name="loginAge">The age of the reused login, in seconds.</param>
    public static OpenIdConnectChallengeProperties? CreateNext(
        string returnUrl,
        AuthenticationProperties previous,
        long loginAge
    )
    {
        if (loginAge < MinReplaceableAgeSeconds)
        {
            return null;
        }

        var attempt = ReadNumber(previous, AttemptKey);
        if (attempt == 1)
        {
            return Create(returnUrl, attempt: 2, loginAge - FreshLoginVerifier.ToleranceSeconds);
        }

        var ignoresMaxAge = attempt == 2 && loginAge > ReadNumber(previous, MaxAgeKey);
        if (!ignoresMaxAge)
        {
            return null;
        }

        var last = Create(returnUrl, attempt: 3, maxAge: 0);
        last.Prompt = "login";
        return last;
    }

    private static OpenIdConnectChallengeProperties Create(string returnUrl, int attempt, long maxAge) =>
        new()
        {
            RedirectUri = returnUrl,
            MaxAge = TimeSpan.FromSeconds(maxAge),
            Items = { [AttemptKey] = $"{attempt}", [MaxAgeKey] = $"{maxAge}" },
        };

    private static long ReadNumber(AuthenticationProperties properties, string key) =>
        long.Parse(properties.GetString(key) ?? "0", CultureInfo.InvariantCulture);
}
