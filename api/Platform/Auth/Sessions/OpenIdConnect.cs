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
    public const string FailureUrl = SessionService.SignInPath + "?problem=provider";
    private const string CallerIdPrefix = "oidc:";

    public static void AddOidcProvider(this IServiceCollection services, OidcOptions provider) =>
        services
            .AddAuthentication()
            .AddOpenIdConnect(Scheme, oidc =>
            {
                oidc.Authority = provider.Authority!.AbsoluteUri;
                oidc.ClientId = provider.ClientId;
                oidc.ClientSecret = provider.ClientSecret;
                oidc.ResponseType = "code";
                oidc.ResponseMode = "query";
                oidc.CallbackPath = "/console/oidc/callback";
                oidc.RemoteSignOutPath = PathString.Empty;
                oidc.SignedOutCallbackPath = PathString.Empty;
                oidc.RequireHttpsMetadata = !provider.Authority.IsLoopback;
                oidc.BackchannelHttpHandler = OutboundConnections
                    .Create(services.GetSettings<OutboundOptions>())
                    .CreateHandler(handler => handler.AllowAutoRedirect = true);
                oidc.BackchannelTimeout = TimeSpan.FromSeconds(15);
                // Staff share computers, so the provider must prompt for credentials on every sign-in.
                oidc.Prompt = "login";
                // max_age obliges the provider to send auth_time, which FreshLoginVerifier checks.
                oidc.MaxAge = TimeSpan.Zero;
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
                    OnTicketReceived = context => SignInAsync(context, provider),
                    OnRemoteFailure = async context =>
                    {
                        await RecordFailureAsync(context.HttpContext, context.Failure);
                        context.Response.Redirect(FailureUrl);
                        context.HandleResponse();
                    },
                };
            });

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
                    "",
                    http.Connection.RemoteIpAddress?.ToString() ?? "",
                    "OpenID Connect",
                    ColumnText.Truncate(exception?.Message ?? ""),
                    "401"
                )
            );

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
        if (caller.Scopes.IsEmpty)
        {
            var claimValues = string.Join(", ", user.FindAll(provider.RoleClaim).Select(claim => claim.Value));
            await http
                .RequestServices.GetRequiredService<AuditTrail>()
                .AddAsync(
                    caller.WithRequest(http),
                    StatusCodes.Status403Forbidden,
                    $"{provider.RoleClaim}: {claimValues}"
                );
            http.Response.Redirect(SessionService.SignInPath + "?problem=role");
            return;
        }

        try
        {
            var freshLogin = http.RequestServices.GetRequiredService<FreshLoginVerifier>();
            var login = await freshLogin.VerifyAsync(caller.Id, context.Properties!, http.RequestAborted);
            await http.RequestServices.GetRequiredService<SessionService>().SignInAsync(http, caller, login);
            http.Response.Redirect(context.ReturnUri!);
        }
        catch (AuthenticationFailureException exception)
        {
            var audit = http.RequestServices.GetRequiredService<AuditTrail>();
            await audit.AddAsync(caller.WithRequest(http), StatusCodes.Status401Unauthorized, exception.Message);
            http.Response.Redirect(FailureUrl);
        }
    }
}
