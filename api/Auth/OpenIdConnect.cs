using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.IdentityModel.JsonWebTokens;

namespace Actors.Api.Auth;

/// <summary>The organisation's OpenID Connect provider, at which staff sign in to the console.</summary>
internal sealed class OidcOptions : ISettings
{
    public static string Section => "Oidc";

    /// <summary>The provider's issuer, such as https://login.example.org/realms/staff. Default: none, staff sign in with tokens.</summary>
    [NotSecret]
    public Uri? Authority { get; set; }

    /// <summary>This server's id at the provider, registered with the redirect address /console/oidc/callback.</summary>
    [NotSecret]
    public string? ClientId { get; set; }

    /// <summary>The secret of that client. Default: none, a public client.</summary>
    public string? ClientSecret { get; set; }

    /// <summary>Scopes to ask for beside openid and profile, such as groups. Default: none.</summary>
    [NotSecret]
    public IReadOnlyList<string> Scopes { get; set; } = [];

    /// <summary>The claim of the ID token or the user info that lists a person's roles or groups. Default: roles.</summary>
    [NotSecret]
    public string RoleClaim { get; set; } = "roles";

    /// <summary>What values of that claim grant, each as <c>value=role</c> or <c>value=scope</c>. Whoever has none of them is refused.</summary>
    [NotSecret]
    public IReadOnlyList<string> Roles { get; set; } = [];

    /// <summary>
    /// Whether the provider returns the browser to /console/sign-in after sign-out. Default: false, because providers
    /// refuse the logout unless that address is registered.
    /// </summary>
    public bool ReturnAfterSignOut { get; set; }

    public ImmutableArray<string> ScopesOf(ClaimsPrincipal person) =>
        [
            .. Roles
                .Select(Parse)
                .Where(role => person.HasClaim(RoleClaim, role.Value))
                .SelectMany(role => role.Grants)
                .Distinct(),
        ];

    public IEnumerable<string> Problems()
    {
        if (Authority is { Scheme: not "https", IsLoopback: false })
        {
            yield return "Oidc:Authority must be an https address.";
        }

        if (
            (Authority is not null || ClientId is not null)
            && (Authority is null || ClientId is null || Roles.Count == 0)
        )
        {
            yield return "Oidc:Authority, Oidc:ClientId and Oidc:Roles (such as it-team=admin) are needed together.";
        }

        foreach (var wrong in Roles.Where(role => Parse(role) is { Value: "" } or { Grants: [] }))
        {
            yield return $"Oidc:Roles has '{wrong}', but needs a value of the claim, = and a scope or one of: {string.Join(", ", Role.All.Select(role => role.Name))}.";
        }
    }

    private static (string Value, string[] Grants) Parse(string text)
    {
        var at = text.LastIndexOf('=');
        var name = text[(at + 1)..].Trim();
        return (
            text[..Math.Max(at, 0)].Trim(),
            Role.All.FirstOrDefault(role => role.Name == name)?.Grants ?? (Auth.Scopes.IsKnown(name) ? [name] : [])
        );
    }
}

/// <summary>
/// The authorization code flow with PKCE. It ends in a session of our own; only the ID token is kept, for sign-out.
/// </summary>
internal static class OpenIdConnect
{
    public const string Scheme = "Oidc";
    public const string Failed = SessionService.SignInPath + "?problem=provider";

    public static void AddProvider(this IServiceCollection services, OidcOptions provider) =>
        services
            .AddAuthentication()
            .AddOpenIdConnect(Scheme, oidc =>
            {
                (oidc.Authority, oidc.ClientId, oidc.ClientSecret) = (
                    provider.Authority!.AbsoluteUri,
                    provider.ClientId,
                    provider.ClientSecret
                );
                (oidc.ResponseType, oidc.ResponseMode, oidc.CallbackPath) = ("code", "query", "/console/oidc/callback");
                (oidc.RemoteSignOutPath, oidc.SignedOutCallbackPath) = (PathString.Empty, PathString.Empty);
                oidc.RequireHttpsMetadata = !provider.Authority.IsLoopback;
                oidc.BackchannelTimeout = TimeSpan.FromSeconds(15);
                // computers at a counter are shared: after a sign-out the provider must not let the next person in unasked
                oidc.Prompt = "login";
                // max_age obliges the provider to send auth_time, which FreshLogin checks.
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
                            .HttpContext.RequestServices.GetRequiredService<PublicAddress>()
                            .Of(context.Request);
                        context.ProtocolMessage.RedirectUri = site + oidc.CallbackPath;
                        context.HttpContext.RequestServices.GetRequiredService<FreshLogin>().Begin(context.Properties);
                        return Task.CompletedTask;
                    },
                    OnTicketReceived = context => SignInAsync(context, provider),
                    OnRemoteFailure = async context =>
                    {
                        await RecordFailureAsync(context.HttpContext, context.Failure);
                        context.Response.Redirect(Failed);
                        context.HandleResponse();
                    },
                };
            });

    public static string CallerIdOf(string subject) => ColumnText.Cut($"oidc:{subject}");

    /// <summary>The provider's session id in an ID token or logout token, or null.</summary>
    public static string? SidOf(JsonWebToken token) =>
        token.TryGetPayloadValue("sid", out string? sid) && !string.IsNullOrEmpty(sid) ? ColumnText.Cut(sid) : null;

    /// <summary>The reason goes to the security log; the visitor reads only that it failed.</summary>
    public static Task RecordFailureAsync(HttpContext http, Exception? failure) =>
        http
            .RequestServices.GetRequiredService<AuditTrail>()
            .AddProblemAsync(
                new AuditEvent(
                    "",
                    http.Connection.RemoteIpAddress?.ToString() ?? "",
                    "OpenID Connect",
                    ColumnText.Cut(failure?.Message ?? ""),
                    "401"
                )
            );

    private static async Task SignInAsync(TicketReceivedContext context, OidcOptions provider)
    {
        var (http, person) = (context.HttpContext, context.Principal!);
        var subject = person.FindFirstValue("sub")!;
        var name = person.FindFirstValue("name")
            ?? person.FindFirstValue("preferred_username")
            ?? person.FindFirstValue("email")
            ?? subject;
        var caller = new Caller(CallerIdOf(subject), ColumnText.Cut(name), provider.ScopesOf(person));
        context.HandleResponse();
        if (caller.Scopes.IsEmpty)
        {
            var claimed =
                $"{provider.RoleClaim}: {string.Join(", ", person.FindAll(provider.RoleClaim).Select(claim => claim.Value))}";
            await http
                .RequestServices.GetRequiredService<AuditTrail>()
                .AddAsync(caller.At(http), StatusCodes.Status403Forbidden, claimed);
            http.Response.Redirect(SessionService.SignInPath + "?problem=role");
            return;
        }

        try
        {
            var freshLogin = http.RequestServices.GetRequiredService<FreshLogin>();
            var login = await freshLogin.VerifyAsync(caller.Id, context.Properties!, http.RequestAborted);
            await http.RequestServices.GetRequiredService<SessionService>().SignInAsync(http, caller, login);
            http.Response.Redirect(context.ReturnUri!);
        }
        catch (AuthenticationFailureException failure)
        {
            var audit = http.RequestServices.GetRequiredService<AuditTrail>();
            await audit.AddAsync(caller.At(http), StatusCodes.Status401Unauthorized, failure.Message);
            http.Response.Redirect(Failed);
        }
    }
}
