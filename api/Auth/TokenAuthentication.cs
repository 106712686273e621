using System.Text.Encodings.Web;
using Actors.Api.Notifications;
using Microsoft.AspNetCore.Authentication;

namespace Actors.Api.Auth;

/// <summary>
/// <c>Authorization: Bearer …</c> (also <c>token …</c>, the bare token, or as the password of <c>Basic …</c>), or for hubs, whose
/// browser clients cannot set headers, <c>?access_token=…</c>. The console has the cookie of a session in their place.
/// </summary>
internal sealed class TokenAuthenticationHandler(
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory loggers,
    UrlEncoder encoder,
    TokenService tokens,
    TokenUses uses,
    SessionService sessions,
    AuditTrail audit
) : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, encoder)
{
    public const string SchemeName = "Bearer";
    public const string HubPrefix = "/hubs";

    // print-api's clients write "token", or nothing at all before it
    private static readonly string[] s_schemes = ["Bearer ", "token "];

    private bool IsConsole => Context.GetEndpoint()?.Metadata.GetMetadata<RequiresSession>() is not null;

    /// <summary>What a request says to be a token, unless it is a user's.</summary>
    public static string? ReadSecret(HttpRequest request) =>
        Read(request) is { } secret && !secret.StartsWith(UserTokens.Prefix, StringComparison.Ordinal) ? secret : null;

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (IsConsole || ReadSecret(Request) is not { } secret)
        {
            return await sessions.AuthenticateAsync(Context) is { } user
                ? AuthenticateResult.Success(new AuthenticationTicket(user, Scheme.Name))
                : AuthenticateResult.NoResult();
        }

        // first the token: too long to be guessed, it must not be locked out by others behind the same address
        if (await tokens.FindAsync(secret, Context.RequestAborted) is { } caller)
        {
            uses.Add(caller.Id, Request);
            return AuthenticateResult.Success(new AuthenticationTicket(caller.ToPrincipal(Scheme.Name), Scheme.Name));
        }

        Context.Items[typeof(TokenAuthenticationHandler)] = await Context.CountFailedAttemptAsync(GuessKind.Tokens);
        return AuthenticateResult.Fail("unknown token");
    }

    protected override async Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        if (IsConsole && SmallPage.IsNavigation(Context))
        {
            Response.Redirect(
                SessionService.SignInPath + QueryString.Create("next", Request.Path + Request.QueryString)
            );
            return;
        }

        if (Context.Items[typeof(TokenAuthenticationHandler)] is TimeSpan wait)
        {
            await Context.TooManyAttempts(wait).ExecuteAsync(Context);
            return;
        }

        var failed = (await HandleAuthenticateOnceSafeAsync()).Failure is not null;
        Response.Headers.WWWAuthenticate = failed
            ? "Bearer realm=\"actors\", error=\"invalid_token\""
            : "Bearer realm=\"actors\"";
        if (
            Context.GetEndpoint()?.Metadata.GetMetadata<BasicPassword>() is not null
            && !Request.Headers.Authorization.ToString().StartsWith("Bearer", StringComparison.OrdinalIgnoreCase)
        )
        {
            // pages send the header themselves, and want no dialog
            Response.Headers.Append("WWW-Authenticate", "Basic realm=\"actors\", charset=\"UTF-8\"");
        }

        await Context.WriteProblemAsync(
            Problem.Unauthenticated,
            failed ? "The token is unknown, expired or revoked." : "Send a token: Authorization: Bearer …"
        );
    }

    protected override async Task HandleForbiddenAsync(AuthenticationProperties properties)
    {
        await audit.AddAsync((await Caller.BindAsync(Context))!, StatusCodes.Status403Forbidden);
        var needed = Context.GetEndpoint()?.Metadata.GetOrderedMetadata<RequiredScope>() ?? [];
        if (
            needed.FirstOrDefault(required => !Caller.HasScope(Context.User, required.Scope))
            is not { Scope: var scope }
        )
        {
            await Context.WriteProblemAsync(Problem.Forbidden);
            return;
        }

        Response.Headers.WWWAuthenticate = $"Bearer realm=\"actors\", error=\"insufficient_scope\", scope=\"{scope}\"";
        await Context.WriteProblemAsync(Problem.MissingScope, $"The token has no scope {scope}.", ("scope", scope));
    }

    private static string? Read(HttpRequest request)
    {
        var header = request.Headers.Authorization.ToString().Trim();
        if (Array.Find(s_schemes, scheme => header.StartsWith(scheme, StringComparison.OrdinalIgnoreCase)) is { } named)
        {
            return header[named.Length..].Trim();
        }

        if (BasicPassword.Read(header) is { Length: > 0 } password)
        {
            return BasicPassword.IsSentByAnotherSite(request) ? null : password;
        }

        return header.Length > 0 && !header.Contains(' ', StringComparison.Ordinal) ? header
            : request.Path.StartsWithSegments(HubPrefix, StringComparison.Ordinal)
            && request.Query["access_token"] is [{ Length: > 0 } token]
                ? token
            : null;
    }
}

/// <summary>Endpoint metadata: a browser that opens the address is asked for a password, which is a token (RFC 7617).</summary>
internal sealed record BasicPassword
{
    private const string Scheme = "Basic ";

    /// <summary>
    /// Whether another site had a browser send this request: the browser adds the password by itself (Fetch Metadata, and the
    /// origin for browsers without it). A link that somebody follows is his own doing.
    /// </summary>
    public static bool IsSentByAnotherSite(HttpRequest request)
    {
        var site = request.Headers["Sec-Fetch-Site"].ToString();
        if (site.Length > 0)
        {
            return site is not ("same-origin" or "none")
                && !(HttpMethods.IsGet(request.Method) && request.Headers["Sec-Fetch-Mode"] == "navigate");
        }

        return request.Headers.Origin.ToString() is { Length: > 0 } origin
            && !(
                Uri.TryCreate(origin, UriKind.Absolute, out var from)
                && from.Authority.Equals(request.Host.Value, StringComparison.OrdinalIgnoreCase)
            );
    }

    public static string? Read(string header)
    {
        var bytes = new byte[header.Length];
        return
            header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase)
            && Convert.TryFromBase64String(header[Scheme.Length..].Trim(), bytes, out var count)
            && Encoding.UTF8.GetString(bytes, 0, count).Split(':', 2) is [_, var password]
            ? password
            : null;
    }
}
