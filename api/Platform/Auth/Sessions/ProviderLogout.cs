using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;

namespace Actors.Api.Auth;

/// <summary>
/// Keeps sign-outs in step between the console and the identity provider (OpenID Connect RP-Initiated Logout 1.0 and
/// Back-Channel Logout 1.0).
/// </summary>
internal sealed class ProviderLogout(
    OidcOptions provider,
    IOptionsMonitor<OpenIdConnectOptions> handlerOptions,
    SessionStore sessions,
    AuditTrail audit,
    PublicUrlProvider address,
    TimeProvider time
)
{
    private const string LogoutEvent = "http://schemas.openid.net/event/backchannel-logout";

    /// <summary>
    /// How far a logout token's issue time (<c>iat</c>) may be from now. This allows for clock skew and delayed
    /// delivery.
    /// </summary>
    private const int MaxTokenAgeSeconds = 10 * 60;

    private OpenIdConnectOptions HandlerOptions => handlerOptions.Get(OpenIdConnect.Scheme);

    /// <summary>Returns the provider's end-session URL, or null if the provider has none or is unreachable.</summary>
    public async Task<string?> GetEndSessionUrlAsync(HttpContext http, string idToken)
    {
        if (!provider.IsActive)
        {
            return null;
        }

        OpenIdConnectConfiguration configuration;
        try
        {
            configuration = await HandlerOptions.ConfigurationManager!.GetConfigurationAsync(http.RequestAborted);
        }
        catch (InvalidOperationException exception)
        {
            await OpenIdConnect.RecordFailureAsync(http, exception);
            return null;
        }

        if (string.IsNullOrEmpty(configuration.EndSessionEndpoint))
        {
            return null;
        }

        var query = new Dictionary<string, string?> { ["id_token_hint"] = idToken, ["client_id"] = provider.ClientId };
        if (provider.ReturnAfterSignOut)
        {
            query["post_logout_redirect_uri"] = address.GetSignInBaseUrl(http.Request) + SessionService.SignInPath;
        }

        return QueryHelpers.AddQueryString(configuration.EndSessionEndpoint, query);
    }

    /// <summary>
    /// Ends the console sessions that a logout token from the provider identifies. Their open pages disconnect within a
    /// second.
    /// </summary>
    /// <exception cref="AuthenticationFailureException">The token is invalid.</exception>
    public async Task EndSessionsAsync(HttpContext http, string logoutToken)
    {
        var token = await ValidateAsync(logoutToken);
        var subject = string.IsNullOrEmpty(token.Subject) ? "" : OpenIdConnect.GetCallerId(token.Subject);
        var sid = OpenIdConnect.GetSid(token) ?? "";
        var issuedAt = token.GetPayloadValue<long>("iat");
        var ended = await sessions.DeleteByProviderLogoutAsync(subject, sid, issuedAt, CancellationToken.None);
        foreach (var session in ended)
        {
            var user = new Caller(session.Subject, session.Name, []).WithRequest(http);
            await audit.AddAsync(
                user,
                PlatformAudit.SignOut,
                StatusCodes.Status200OK,
                AuditDetails.Technical($"session {session.Id}")
            );
        }
    }

    private static void Require(bool condition, string fault)
    {
        if (!condition)
        {
            throw new AuthenticationFailureException($"The logout token {fault}.");
        }
    }

    private static bool HasLogoutEvent(JsonWebToken token) =>
        token.TryGetPayloadValue("events", out JsonElement events)
        && events.ValueKind is JsonValueKind.Object
        && events.TryGetProperty(LogoutEvent, out var logout)
        && logout.ValueKind is JsonValueKind.Object;

    /// <summary>Validates a logout token as specified in Back-Channel Logout 1.0, section 2.6.</summary>
    private async Task<JsonWebToken> ValidateAsync(string logoutToken)
    {
        var result = await new JsonWebTokenHandler().ValidateTokenAsync(
            logoutToken,
            new TokenValidationParameters
            {
                // Supplies the issuer and the signing keys, and reloads the keys after a rotation.
                ConfigurationManager = (BaseConfigurationManager)HandlerOptions.ConfigurationManager!,
                ValidAudience = provider.ClientId,
                // Accept a token without an exp claim, because the specification did not require one before 2023. If
                // the claim is present, it is still validated.
                RequireExpirationTime = false,
            }
        );
        Require(result.IsValid, $"is invalid: {result.Exception?.Message}");

        var token = (JsonWebToken)result.SecurityToken;
        var now = time.GetUtcNow().ToUnixTimeSeconds();
        Require(token.TryGetPayloadValue("iat", out long issuedAt), "has no iat");
        Require(
            issuedAt >= now - MaxTokenAgeSeconds && issuedAt <= now + MaxTokenAgeSeconds,
            "was not issued recently"
        );
        Require(!string.IsNullOrEmpty(token.Id), "has no jti");
        Require(!string.IsNullOrEmpty(token.Subject) || OpenIdConnect.GetSid(token) is not null, "has no sub or sid");
        Require(HasLogoutEvent(token), "has no logout event");
        Require(!token.TryGetClaim("nonce", out _), "has a nonce");
        return token;
    }
}
