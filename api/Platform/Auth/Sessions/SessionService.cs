using System.Security.Claims;

namespace Actors.Api.Auth;

/// <summary>
/// Manages console sessions. The session cookie holds a random secret. Its hash is stored in the database, so any API
/// process can validate or end the session.
/// </summary>
public sealed partial class SessionService(
    SessionStore store,
    StaffAccountStore accounts,
    AccessExpiryService accessExpiry,
    StaffActions actions,
    AuditTrail audit,
    PublicUrlProvider address,
    ConsoleSessionOptions options,
    SessionAccess access,
    TimeProvider time,
    ILogger<SessionService> logger
)
{
    public const string SignInPath = "/console/sign-in";
    public const string AddressClaim = "address";
    public const string BaseUrlClaim = "site";
    private const char ExpirySeparator = '.';
    private static readonly TimeSpan s_maxSessionLifetime = TimeSpan.FromHours(12);

    /// <summary>
    /// The minimum time between two reports of user activity from one console page. With the default idle timeout, it
    /// is one minute.
    /// </summary>
    public TimeSpan ActivityReportInterval => options.IdleTimeout / 30;

    public static string? GetSessionId(ClaimsPrincipal user) => user.FindFirst(ClaimTypes.Sid)?.Value;

    /// <summary>Returns the user of the session cookie, or null.</summary>
    /// <remarks>
    /// The cookie is accepted for console pages, and for the GET requests that they send to the API, such as downloads
    /// and images. To prevent CSRF, it is never accepted for other API requests. A request from another site may use it
    /// only by following a link to a console page.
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
        if (session is null || !access.IsSignInMethodEnabled(session))
        {
            return null;
        }

        // Restart the idle timeout only when a page is opened. Other requests do not show that the user is present:
        // browsers load images and reconnect WebSockets automatically.
        if (http.IsBrowserNavigation())
        {
            await RecordActivityAsync(session.Id);
        }

        var caller = new Caller(session.Subject, session.Name, access.GetScopes(session)).WithRequest(http);
        var user = caller.ToPrincipal("Session");
        user.Identities.First()
            .AddClaims([
                new(ClaimTypes.Sid, session.Id),
                new(AddressClaim, caller.Address),
                new(BaseUrlClaim, address.GetSignInBaseUrl(http.Request)),
            ]);
        return user;
    }

    /// <summary>
    /// Returns whether the request's session has expired or was idle for too long, as opposed to being signed out or
    /// ended. The answer grants no access.
    /// </summary>
    public async Task<bool> HasTimedOutAsync(HttpContext http)
    {
        if (http.Request.Cookies[GetCookieName(http.Request)] is not { Length: > 0 } secret)
        {
            return false;
        }

        var hasExpired =
            secret.Split(ExpirySeparator) is [_, var expiry]
            && long.TryParse(expiry, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            && seconds <= time.GetUtcNow().ToUnixTimeSeconds();
        return hasExpired || await store.IsIdleAsync([.. TokenSecret.Hash(secret)], http.RequestAborted);
    }

    /// <summary>Returns the current credentials of those sessions that are still valid.</summary>
    public async Task<IReadOnlyList<SessionCredential>> FindCredentialsAsync(
        IReadOnlyCollection<string> ids,
        CancellationToken cancellationToken
    )
    {
        var valid = await store.FindValidAsync(ids, cancellationToken);
        return [.. valid.Select(session => SessionCredential.Create(session.Id, access.GetScopes(session)))];
    }

    /// <summary>Restarts the idle timeout. A failure is only logged, because the next activity retries.</summary>
    public async Task RecordActivityAsync(string id)
    {
        try
        {
            await store.ExtendIdleTimeoutAsync(id, time.GetUtcNow() + options.IdleTimeout, CancellationToken.None);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            LogActivityNotRecorded(exception.Message);
        }
    }

    /// <summary>
    /// Returns whether another site caused the request. A request whose Origin header equals Public:Url counts as
    /// same-site even if its Host header differs, because a proxy may have rewritten Host.
    /// </summary>
    public bool IsCrossSite(HttpRequest request) =>
        BasicAuthentication.IsCrossSite(request) && request.Headers.Origin != address.GetSignInBaseUrl(request);

    /// <summary>Opens a session for a token or a user of the identity provider. Its scopes never change.</summary>
    public async Task SignInAsync(HttpContext http, Caller caller, ProviderLogin? login = null)
    {
        var origin = await accessExpiry.GetOriginAsync(caller, http.RequestAborted);
        var session = CreateSession(http, caller);
        await OpenAsync(http, caller, session with { ExpiresAt = origin.LimitExpiry(session.ExpiresAt) }, login);
    }

    /// <summary>Ends the sessions that a user of the identity provider opened before their groups changed.</summary>
    internal Task EndOutdatedAsync(Caller caller) =>
        store.DeleteWithOtherScopesAsync(caller.Id, caller.Scopes, CancellationToken.None);

    /// <summary>Opens a session for a staff account. Its scopes follow the current roles.</summary>
    /// <param name="account">The account as it was when its credential was checked.</param>
    public async Task SignInAsync(HttpContext http, StaffAccount account)
    {
        var caller = new Caller(account.Id, account.Name, access.GetScopes(account));
        var session = CreateSession(http, caller) with { Scopes = [], AccountStamp = account.Stamp };
        await accounts.RecordSignInAsync(account.Id, http.RequestAborted);
        await OpenAsync(http, caller, session, login: null);
        RememberBrowser(http, account);
    }

    /// <summary>Makes the request's browser a <see cref="KnownBrowser"/> of the account.</summary>
    public void RememberBrowser(HttpContext http, StaffAccount account)
    {
        var cookie = CreateCookieOptions(http.Request);
        cookie.Path = "/console";
        cookie.MaxAge = KnownBrowser.CookieLifetime;
        http.Response.Cookies.Append(KnownBrowser.CookieName, KnownBrowser.GetCookieValue(account), cookie);
    }

    /// <summary>Ends the request's session. Returns its OpenID Connect ID token, or null if it has none.</summary>
    public async Task<string?> SignOutAsync(HttpContext http)
    {
        if (GetSessionId(http.User) is not { } id)
        {
            return null;
        }

        var idToken = await store.DeleteAndGetIdTokenAsync(id, http.RequestAborted);
        await audit.AddAsync(
            Caller.From(http.User).WithRequest(http),
            PlatformAudit.SignOut,
            StatusCodes.Status200OK,
            AuditDetails.Technical($"session {id}")
        );
        http.Response.Cookies.Delete(GetCookieName(http.Request), CreateCookieOptions(http.Request));
        return idToken;
    }

    public async Task<ListPage<StaffSession>> ListAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        await actions.Authorize(caller, Scopes.Admin).RecordReadAsync(PlatformAudit.ViewSessions, "sessions");
        var page = await store.ListAsync(query, cancellationToken);
        return page.Select(session => session with { Scopes = access.GetScopes(session) });
    }

    /// <summary>
    /// Ends any user's session at an administrator's request. Its open pages disconnect within a second.
    /// </summary>
    public Task EndAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PlatformAudit.EndSession, Scopes.Admin, id, async () =>
            await store.DeleteAsync(id, cancellationToken) ? true : throw new ProblemException(Problem.NotFound)
        );

    /// <summary>Lists the sessions of the caller's own account.</summary>
    public Task<ListPage<StaffSession>> ListOwnAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    ) => store.ListBySubjectAsync(caller.Id, query, cancellationToken);

    /// <summary>Ends a session of the caller's own account.</summary>
    public async Task EndOwnAsync(Caller caller, string id, CancellationToken cancellationToken)
    {
        var found = await store.FindValidAsync([id], cancellationToken);
        if (found is not [var session] || session.Subject != caller.Id)
        {
            throw new ProblemException(Problem.NotFound);
        }

        await store.DeleteAsync(session.Id, cancellationToken);
        await audit.AddAsync(
            caller,
            PlatformAudit.EndSession,
            StatusCodes.Status200OK,
            AuditDetails.Technical($"session {session.Id} ended")
        );
    }

    private StaffSession CreateSession(HttpContext http, Caller caller) =>
        new(
            TokenSecret.CreateId(),
            caller.Id,
            caller.Name,
            caller.Scopes,
            time.GetUtcNow() + s_maxSessionLifetime,
            IdleExpiresAt: time.GetUtcNow() + options.IdleTimeout
        )
        {
            Address = http.Connection.RemoteIpAddress?.ToString(),
            Browser = BrowserNames.Describe(http.Request.Headers.UserAgent.ToString()),
        };

    private async Task OpenAsync(HttpContext http, Caller caller, StaffSession session, ProviderLogin? login)
    {
        // Delete the browser's previous session. Otherwise other open tabs could keep using it after a sign-out, which
        // ends only the new session.
        if (
            http.Request.Cookies[GetCookieName(http.Request)] is { } old
            && await store.FindAsync([.. TokenSecret.Hash(old)], http.RequestAborted) is { } replaced
        )
        {
            await store.DeleteAsync(replaced.Id, http.RequestAborted);
        }

        // The cookie carries its expiry for HasTimedOutAsync, because the row of an expired session is deleted.
        var secret = $"{TokenSecret.Create()}{ExpirySeparator}{session.ExpiresAt.ToUnixTimeSeconds()}";
        await store.InsertAsync(session, [.. TokenSecret.Hash(secret)], login, http.RequestAborted);
        await audit.AddAsync(
            caller.WithRequest(http),
            PlatformAudit.SignIn,
            StatusCodes.Status200OK,
            AuditDetails.Technical($"session {session.Id}: {string.Join(' ', caller.Scopes)}")
        );
        http.Response.Cookies.Append(GetCookieName(http.Request), secret, CreateCookieOptions(http.Request));
    }

    /// <summary>
    /// Returns whether the browser uses HTTPS. The public address counts too, because requests look like plain HTTP
    /// behind a TLS proxy that Proxy:Known does not list.
    /// </summary>
    private bool IsHttps(HttpRequest request) =>
        request.IsHttps || address.GetSignInBaseUrl(request) == $"https://{request.Host}";

    /// <summary>
    /// Returns the name of the session cookie. Over HTTPS, the name has the <c>__Host-</c> prefix. This prevents other
    /// subdomains and plain HTTP responses from setting the cookie (RFC 6265bis, 4.1.3).
    /// </summary>
    /// <remarks>The console's public address has no effect on it, so that a change does not sign staff out.</remarks>
    private string GetCookieName(HttpRequest request) =>
        request.IsHttps || address.IsConfiguredForHttps(request) ? "__Host-actors-session" : "actors-session";

    private CookieOptions CreateCookieOptions(HttpRequest request) =>
        new()
        {
            HttpOnly = true,
            SameSite = SameSiteMode.Lax,
            Secure = IsHttps(request),
        };

    [LoggerMessage(Level = LogLevel.Debug, Message = "The activity of a session could not be recorded: {Reason}")]
    private partial void LogActivityNotRecorded(string reason);
}
