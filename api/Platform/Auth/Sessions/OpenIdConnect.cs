using System.Security.Claims;
using Actors.Http;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.IdentityModel.JsonWebTokens;

namespace Actors.Api.Auth;

/// <summary>
/// Signs staff in to the console with OpenID Connect (authorization code flow with PKCE). Of the provider's tokens,
/// only the ID token is kept, because sign-out needs it.
/// </summary>
internal static class OpenIdConnect
{
    public const string Scheme = "Oidc";
    private const string ProblemUrl = SessionService.SignInPath + "?problem=";
    private const string CallerIdPrefix = "oidc:";

    public static void AddOidcProvider(this IServiceCollection services, OidcOptions provider) =>
        services
            .AddAuthentication()
            .AddOpenIdConnect(Scheme, oidc =>
            {
                oidc.Authority = provider.GetIssuerUrl();
                oidc.ClientId = provider.ClientId;
                oidc.ClientSecret = provider.ClientSecret;
                oidc.ResponseType = "code";
                oidc.ResponseMode = "query";
                oidc.CallbackPath = "/console/oidc/callback";
                oidc.RemoteSignOutPath = PathString.Empty;
                oidc.SignedOutCallbackPath = PathString.Empty;
                oidc.RequireHttpsMetadata = !provider.Authority!.IsLoopback;
                oidc.BackchannelHttpHandler = OutboundConnections
                    .Create(services.GetSettings<OutboundOptions>())
                    .CreateHandler(handler => handler.AllowAutoRedirect = true);
                oidc.BackchannelTimeout = TimeSpan.FromSeconds(15);
                oidc.SaveTokens = true;
                oidc.MapInboundClaims = false;
                oidc.GetClaimsFromUserInfoEndpoint = true;
                oidc.ClaimActions.MapJsonKey(provider.RoleClaim, provider.RoleClaim);
                oidc.NonceCookie.SameSite = oidc.CorrelationCookie.SameSite = SameSiteMode.Lax;
                oidc.NonceCookie.SecurePolicy = oidc.CorrelationCookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
                foreach (var scope in provider.Scopes)
                {
                    oidc.Scope.Add(scope);
                }

                oidc.Events = new OpenIdConnectEvents
                {
                    OnRedirectToIdentityProvider = context =>
                    {
                        var site = context
                            .HttpContext.RequestServices.GetRequiredService<PublicUrlProvider>()
                            .GetSignInBaseUrl(context.Request);
                        context.ProtocolMessage.RedirectUri = site + oidc.CallbackPath;
                        context
                            .HttpContext.RequestServices.GetRequiredService<FreshLoginVerifier>()
                            .RecordRedirectTime(context.Properties);
                        return Task.CompletedTask;
                    },
                    OnTokenResponseReceived = RejectSymmetricSignatureAsync,
                    OnTicketReceived = context => SignInAsync(context, provider),
                    OnRemoteFailure = async context =>
                    {
                        await RecordFailureAsync(context.HttpContext, context.Failure);
                        context.Response.Redirect(ProblemUrl + "provider");
                        context.HandleResponse();
                    },
                };
            });

    /// <summary>Redirects the browser to the provider or, if that is unreachable, to the sign-in page.</summary>
    public static async Task ChallengeAsync(HttpContext http, AuthenticationProperties challenge)
    {
        try
        {
            await http.ChallengeAsync(Scheme, challenge);
        }
        catch (Exception exception) when (!http.RequestAborted.IsCancellationRequested)
        {
            await RecordFailureAsync(http, exception);
            http.Response.Redirect(ProblemUrl + "provider");
        }
    }

    public static string GetCallerId(string subject) => ColumnText.Truncate(CallerIdPrefix + subject);

    public static bool IsCallerId(string id) => id.StartsWith(CallerIdPrefix, StringComparison.Ordinal);

    /// <summary>Returns the provider's session id from an ID token or logout token, or null.</summary>
    public static string? GetSid(JsonWebToken token) =>
        token.TryGetPayloadValue("sid", out string? sid) && !string.IsNullOrEmpty(sid)
            ? ColumnText.Truncate(sid)
            : null;

    /// <summary>Writes the reason for a failure to the audit log. The user sees only a generic error.</summary>
    public static Task RecordFailureAsync(HttpContext http, Exception? exception) =>
        http
            .RequestServices.GetRequiredService<AuditTrail>()
            .AddFailedAttemptAsync(
                new AuditEvent(
                    PlatformAudit.SignIn,
                    "",
                    http.Connection.RemoteIpAddress?.ToString() ?? "",
                    "OpenID Connect",
                    ColumnText.Truncate(exception?.Message ?? ""),
                    "401"
                )
            );

    /// <summary>
    /// Explains an ID token that is signed with the client secret. The handler would only report a missing key.
    /// </summary>
    private static async Task RejectSymmetricSignatureAsync(TokenResponseReceivedContext context)
    {
        var algorithm = new JsonWebToken(context.TokenEndpointResponse.IdToken).Alg;
        if (algorithm.StartsWith("HS", StringComparison.Ordinal))
        {
            var reason =
                $"The ID token is signed with the client secret ({algorithm}). "
                + "At the provider, set this client's ID token signature algorithm to RSA (RS256).";
            await RecordFailureAsync(context.HttpContext, new AuthenticationFailureException(reason));
            context.Response.Redirect(ProblemUrl + "signature");
            context.HandleResponse();
        }
    }

    private static async Task SignInAsync(TicketReceivedContext context, OidcOptions provider)
    {
        var http = context.HttpContext;
        var user = context.Principal!;
        var subject = user.FindFirstValue("sub")!;
        var name = user.FindFirstValue("name")
            ?? user.FindFirstValue("preferred_username")
            ?? user.FindFirstValue("email")
            ?? subject;
        var scopes = provider.GetGrantedScopes(user, http.RequestServices.GetRequiredService<AccessCatalog>());
        var caller = new Caller(GetCallerId(subject), ColumnText.Truncate(name), scopes);
        context.HandleResponse();

        // Verify the login before the roles, because a reused login has the previous user's roles.
        if (await VerifyLoginOrRedirectAsync(context, caller) is not { } login)
        {
            return;
        }

        var sessions = http.RequestServices.GetRequiredService<SessionService>();
        await sessions.EndOutdatedAsync(caller);
        if (caller.Scopes.IsEmpty)
        {
            var claimValues = string.Join(", ", user.FindAll(provider.RoleClaim).Select(claim => claim.Value));
            var reason = $"{provider.RoleClaim}: {claimValues}";
            await RefuseAsync(http, caller, StatusCodes.Status403Forbidden, reason, problem: "role");
            return;
        }

        await sessions.SignInAsync(http, caller, login);
        http.Response.Redirect(context.ReturnUri!);
    }

    /// <summary>Returns the login if it is new. Otherwise asks the provider again, or refuses the sign-in.</summary>
    private static async Task<ProviderLogin?> VerifyLoginOrRedirectAsync(TicketReceivedContext context, Caller caller)
    {
        var http = context.HttpContext;
        try
        {
            var freshLogin = http.RequestServices.GetRequiredService<FreshLoginVerifier>();
            return await freshLogin.VerifyAsync(caller.Id, context.Properties!, http.RequestAborted);
        }
        catch (ReusedLoginException exception)
        {
            if (LoginChallenges.CreateNext(context.ReturnUri!, context.Properties!, exception.AgeSeconds) is { } next)
            {
                await ChallengeAsync(http, next);
                return null;
            }

            await RefuseAsync(http, caller, StatusCodes.Status401Unauthorized, exception.Message, "reused-login");
        }
        catch (AuthenticationFailureException exception)
        {
            await RefuseAsync(http, caller, StatusCodes.Status401Unauthorized, exception.Message, "provider");
        }

        return null;
    }

    /// <param name="reason">The text for the audit log.</param>
    /// <param name="problem">Selects the text on the sign-in page.</param>
    private static async Task RefuseAsync(HttpContext http, Caller caller, int status, string reason, string problem)
    {
        await http
            .RequestServices.GetRequiredService<AuditTrail>()
            .AddAsync(caller.WithRequest(http), PlatformAudit.SignIn, status, reason);
        http.Response.Redirect(ProblemUrl + problem);
    }
}
