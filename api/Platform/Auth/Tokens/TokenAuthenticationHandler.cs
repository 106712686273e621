using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;

namespace Actors.Api.Auth;

/// <summary>
/// Authenticates a request by its token, by its signed URL or, for the console, by its session cookie.
/// </summary>
/// <remarks>
/// The <c>Authorization</c> header may hold <c>Bearer …</c>, <c>token …</c>, the bare token, or the token as a
/// <c>Basic</c> password. Hubs also accept <c>?access_token=…</c>, because their browser clients cannot set headers.
/// </remarks>
public sealed class TokenAuthenticationHandler(
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory loggers,
    UrlEncoder encoder,
    TokenService tokens,
    SignedUrlVerifier signedUrls,
    TokenUses uses,
    SessionService sessions,
    AuditTrail audit
) : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, encoder)
{
    public const string SchemeName = "Bearer";
    public const string HubPrefix = "/hubs";

    // Clients written for print-api send the scheme "token", or no scheme at all.
    private static readonly string[] s_schemes = ["Bearer ", "token "];

    private LocalizableText? _signedUrlRefusal;

    private bool IsConsole => Context.GetEndpoint()?.Metadata.GetMetadata<RequiresSession>() is not null;

    /// <summary>
    /// Returns the API token in the request, without verifying it. Returns null if there is none, or if the request has
    /// a token of a <see cref="ModuleTokenScheme"/> instead.
    /// </summary>
    public static string? ReadApiToken(HttpRequest request) =>
        ReadAnyToken(request) is { } secret && !IsModuleToken(request, secret) ? secret : null;

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (!IsConsole && SignedUrlVerifier.HasSignature(Request) && ReadApiToken(Request) is null)
        {
            var result = await signedUrls.VerifyAsync(Context);
            _signedUrlRefusal = result.Refusal;
            return await AcceptOrCountFailureAsync(result.Caller);
        }

        if (IsConsole || ReadApiToken(Request) is not { } secret)
        {
            return await sessions.AuthenticateAsync(Context) is { } user
                ? AuthenticateResult.Success(new AuthenticationTicket(user, Scheme.Name))
                : AuthenticateResult.NoResult();
        }

        // Look up the token before checking the rate limit. A valid token then works even if its IP address is blocked
        // because of other clients. This is safe because tokens are too long to guess.
        return await AcceptOrCountFailureAsync(await tokens.FindCallerAsync(secret, Context.RequestAborted));
    }

    protected override async Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        if (IsConsole && Context.IsBrowserNavigation())
        {
            Response.Redirect(
                SessionService.SignInPath + QueryString.Create("next", Request.Path + Request.QueryString)
            );
            return;
        }

        if (Context.Items[typeof(TokenAuthenticationHandler)] is TimeSpan wait)
        {
            await Context.CreateTooManyAttemptsResult(wait).ExecuteAsync(Context);
            return;
        }

        var failed = (await HandleAuthenticateOnceSafeAsync()).Failure is not null;
        Response.Headers.WWWAuthenticate = failed
            ? "Bearer realm=\"actors\", error=\"invalid_token\""
            : "Bearer realm=\"actors\"";
        if (
            Context.GetEndpoint()?.Metadata.GetMetadata<BasicAuthentication>() is not null
            && !Request.Headers.Authorization.ToString().StartsWith("Bearer", StringComparison.OrdinalIgnoreCase)
        )
        {
            // Offer Basic authentication only if the request had no Bearer header. Actors' own pages send that header,
            // and a rejection must not open the browser's password dialog there.
            Response.Headers.Append("WWW-Authenticate", "Basic realm=\"actors\", charset=\"UTF-8\"");
        }

        await Context.WriteProblemAsync(
            Problem.Unauthenticated,
            failed
                ? _signedUrlRefusal ?? Translatable("The token is unknown, expired or revoked.")
                : Translatable("Send a token: Authorization: Bearer …")
        );
    }

    protected override async Task HandleForbiddenAsync(AuthenticationProperties properties)
    {
        var caller = Caller.From(Context.User).WithRequest(Context);
        await audit.AddDenialAsync(caller);
        var needed = Context.GetEndpoint()?.Metadata.GetOrderedMetadata<RequiredScope>() ?? [];
        var missing = needed.FirstOrDefault(required => !required.IsMetBy(caller, Context));
        if (missing is null)
        {
            await Context.WriteProblemAsync(Problem.Forbidden);
            return;
        }

        var scope = missing.Scope;
        Response.Headers.WWWAuthenticate = $"Bearer realm=\"actors\", error=\"insufficient_scope\", scope=\"{scope}\"";
        await Context.WriteProblemAsync(Problem.MissingScope, caller.ExplainMissingScope(scope), ("scope", scope));
    }

    private static bool IsModuleToken(HttpRequest request, string secret) =>
        request
            .HttpContext.RequestServices.GetServices<ModuleTokenScheme>()
            .Any(scheme => secret.StartsWith(scheme.Prefix, StringComparison.Ordinal));

    private static string? ReadAnyToken(HttpRequest request)
    {
        var header = request.Headers.Authorization.ToString().Trim();
        if (Array.Find(s_schemes, scheme => header.StartsWith(scheme, StringComparison.OrdinalIgnoreCase)) is { } named)
        {
            return header[named.Length..].Trim();
        }

        if (BasicAuthentication.ReadPassword(header) is { Length: > 0 } password)
        {
            return BasicAuthentication.IsCrossSite(request) ? null : password;
        }

        var isBareToken = header.Length > 0 && !header.Contains(' ', StringComparison.Ordinal);
        if (isBareToken)
        {
            return header;
        }

        var isHub = request.Path.StartsWithSegments(HubPrefix, StringComparison.Ordinal);
        return isHub && request.Query["access_token"] is [{ Length: > 0 } token] ? token : null;
    }

    private async Task<AuthenticateResult> AcceptOrCountFailureAsync(Caller? caller)
    {
        if (caller is not null)
        {
            uses.RecordUse(caller.Id, Request);
            return AuthenticateResult.Success(new AuthenticationTicket(caller.ToPrincipal(Scheme.Name), Scheme.Name));
        }

        Context.Items[typeof(TokenAuthenticationHandler)] = await Context.CountFailedAttemptAsync(GuessKind.Tokens);
        return AuthenticateResult.Fail("unknown token");
    }
}
