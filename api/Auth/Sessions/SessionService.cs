using System.Security.Claims;

namespace Actors.Api.Auth;

/// <summary>
/// Manages console sessions. The cookie is a random secret whose hash is stored in the database, so any API process can
/// validate or revoke it.
/// </summary>
internal sealed partial class SessionService(
    SessionStore store,
    TokenService tokens,
    AuditTrail audit,
    PublicAddress address,
    ConsoleSessionOptions options,
    TimeProvider time,
    ILogger<SessionService> logger
)
{
    public const string SignInPath = "/console/sign-in";
    public const string AddressClaim = "address";
    public const string BaseUrlClaim = "site";
    private static readonly TimeSpan s_lifetime = TimeSpan.FromHours(12);

    /// <summary>An open page records activity at most this often: once a minute by default.</summary>
    public TimeSpan ActivityInterval => options.IdleTimeout / 30;

    public static string? GetSessionId(ClaimsPrincipal user) => user.FindFirst(ClaimTypes.Sid)?.Value;

    /// <summary>Returns the user of the session cookie, or null.</summary>
    /// <remarks>
    /// The cookie is accepted for the console and for API reads by its pages, such as downloads and images. To prevent
    /// CSRF, it is never accepted for API writes, nor for cross-site requests other than a link to a console page.
    /// </remarks>
    public async ValueTask<ClaimsPrincipal?> AuthenticateAsync(HttpContext http)
    {
        var request = http.Request;
        var route = http.GetEndpoint()?.Metadata;
        if (request.Headers.Cookie.Count == 0 || request.Cookies[GetCookieName(request)] is not { Length: > 0 } secret)
        {
            return null;
        }

        var isSameOriginRead =
            HttpMethods.IsGet(request.Method)
            && route?.GetMetadata<RequiredScope>() is not null
            && route.GetMetadata<HubMetadata>() is null
            && request.Headers["Sec-Fetch-Site"].ToString() is "" or "none" or "same-origin";
        var isConsole = route?.GetMetadata<RequiresSession>() is not null;
        if (!(isSameOriginRead || isConsole) || IsCrossSite(request))
        {
            return null;
        }

        var session = await store.FindAsync([.. TokenSecret.Hash(secret)], http.RequestAborted);
        if (session is null)
        {
            return null;
        }

        // Only navigation counts as activity. Images, reconnection probes and WebSockets need no user action.
        if (SmallPage.IsNavigation(http))
        {
            await RecordActivityAsync(session.Id);
        }

        var caller = new Caller(session.Subject, session.Name, [.. session.Scopes]).WithRequest(http);
        var user = caller.ToPrincipal("Session");
        user.Identities.First()
            .AddClaims([
                new(ClaimTypes.Sid, session.Id),
                new(AddressClaim, caller.Address),
                new(BaseUrlClaim, caller.BaseUrl),
            ]);
        return user;
    }

    /// <summary>Restarts the idle timeout. A failure is only logged, because the next activity retries.</summary>
    public async Task RecordActivityAsync(string id)
    {
        try
        {
            await store.ExtendAsync(id, time.GetUtcNow() + options.IdleTimeout, CancellationToken.None);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            LogActivityNotRecorded(exception.Message);
        }
    }

    /// <summary>Detects a cross-site request. Public:Url is accepted too, in case a proxy rewrites the host.</summary>
    public bool IsCrossSite(HttpRequest request) =>
        BasicPassword.IsCrossSite(request) && request.Headers.Origin != address.GetBaseUrl(request);

    public async Task SignInAsync(HttpContext http, Caller caller, ProviderLogin? login = null)
    {
        // Delete the session that the new cookie replaces. Other tabs may still use it, and a sign-out would miss them.
        if (
            http.Request.Cookies[GetCookieName(http.Request)] is { } old
            && await store.FindAsync([.. TokenSecret.Hash(old)], http.RequestAborted) is { } replaced
        )
        {
            await store.DeleteAsync(replaced.Id, http.RequestAborted);
        }

        var secret = TokenSecret.Create();
        var origin = await tokens.GetOriginAsync(caller, http.RequestAborted);
        var expiresAt = origin.Limit(time.GetUtcNow() + s_lifetime);
        var session = new StaffSession(TokenSecret.CreateId(), caller.Id, caller.Name, caller.Scopes, expiresAt)
        {
            IdleExpiresAt = time.GetUtcNow() + options.IdleTimeout,
        };
        await store.InsertAsync(session, [.. TokenSecret.Hash(secret)], login, http.RequestAborted);
        await audit.AddAsync(
            caller.WithRequest(http),
            StatusCodes.Status200OK,
            $"session {session.Id}: {string.Join(' ', caller.Scopes)}"
        );
        http.Response.Cookies.Append(GetCookieName(http.Request), secret, Cookie(http.Request));
    }

    /// <summary>Ends the request's session and returns the ID token that opened it, if there is one.</summary>
    public async Task<string?> SignOutAsync(HttpContext http)
    {
        if (GetSessionId(http.User) is not { } id)
        {
            return null;
        }

        var idToken = await store.DeleteAndGetIdTokenAsync(id, http.RequestAborted);
        await audit.AddAsync(Caller.From(http.User).WithRequest(http), StatusCodes.Status200OK, $"session {id}");
        http.Response.Cookies.Delete(GetCookieName(http.Request), Cookie(http.Request));
        return idToken;
    }

    public Task<ListPage<StaffSession>> ListAsync(Caller caller, ListQuery query, CancellationToken cancellationToken)
    {
        caller.EnsureScope(Scopes.Admin);
        return store.ListAsync(query, cancellationToken);
    }

    /// <summary>Ends a session for an administrator. The session's open pages disconnect within a second.</summary>
    public Task EndAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, id, async () =>
            await store.DeleteAsync(id, cancellationToken) ? true : throw new ProblemException(Problem.NotFound)
        );

    /// <summary>Returns true for HTTPS, also if a proxy that is not listed in Proxy:Known terminates TLS.</summary>
    private bool IsSecure(HttpRequest request) =>
        request.IsHttps || address.GetBaseUrl(request) == $"https://{request.Host}";

    /// <summary>The prefix keeps sibling hosts and plain HTTP from setting the cookie (RFC 6265bis, 4.1.3).</summary>
    private string GetCookieName(HttpRequest request) => IsSecure(request) ? "__Host-actors-session" : "actors-session";

    private CookieOptions Cookie(HttpRequest request) =>
        new()
        {
            HttpOnly = true,
            SameSite = SameSiteMode.Lax,
            Secure = IsSecure(request),
        };

    [LoggerMessage(Level = LogLevel.Debug, Message = "The activity of a session could not be recorded: {Reason}")]
    private partial void LogActivityNotRecorded(string reason);
}
