using System.Security.Claims;

namespace Actors.Api.Auth;

/// <summary>Endpoint metadata: a page or the connection of the console, which a session opens and a token does not.</summary>
internal sealed record RequiresSession;

/// <summary>Sessions of the console: a random cookie whose hash is stored, so that any process can check it and end it.</summary>
internal sealed partial class SessionService(
    SessionStore store,
    TokenService tokens,
    AuditTrail audit,
    PublicAddress address,
    ConsoleSessionOptions options,
    TimeProvider time,
    ILogger<SessionService> log
)
{
    public const string SignInPath = "/console/sign-in";
    public const string AddressClaim = "address";
    public const string SiteClaim = "site";
    private static readonly TimeSpan s_lifetime = TimeSpan.FromHours(12);

    /// <summary>An open page records activity at most this often: once a minute by default.</summary>
    public TimeSpan ActivityInterval => options.IdleTimeout / 30;

    public static string? IdOf(ClaimsPrincipal user) => user.FindFirst(ClaimTypes.Sid)?.Value;

    /// <summary>
    /// Who is signed in, or null. The cookie counts at the console, and where its pages read from the API: downloads and pictures.
    /// It never counts for a change over HTTP, nor for a request that another site caused, except for a link to a page.
    /// </summary>
    public async ValueTask<ClaimsPrincipal?> AuthenticateAsync(HttpContext http)
    {
        var (request, route) = (http.Request, http.GetEndpoint()?.Metadata);
        if (request.Headers.Cookie.Count == 0 || request.Cookies[CookieName(request)] is not { Length: > 0 } secret)
        {
            return null;
        }

        var isOwnRead =
            HttpMethods.IsGet(request.Method)
            && route?.GetMetadata<RequiredScope>() is not null
            && route.GetMetadata<HubMetadata>() is null
            && request.Headers["Sec-Fetch-Site"].ToString() is "" or "none" or "same-origin";
        if (
            !(isOwnRead || route?.GetMetadata<RequiresSession>() is not null)
            || IsFromAnotherSite(request)
            || await store.FindAsync([.. TokenSecret.Hash(secret)], http.RequestAborted) is not { } session
        )
        {
            return null;
        }

        // Opening a page is activity. Images, reconnection probes and websockets are requested without the user.
        if (SmallPage.IsNavigation(http))
        {
            await RecordActivityAsync(session.Id);
        }

        var caller = new Caller(session.Subject, session.Name, [.. session.Scopes]).At(http);
        var user = caller.ToPrincipal("Session");
        user.Identities.First()
            .AddClaims([
                new(ClaimTypes.Sid, session.Id),
                new(AddressClaim, caller.Address),
                new(SiteClaim, caller.Site),
            ]);
        return user;
    }

    /// <summary>Restarts the idle timeout. A failure is only logged, because the next activity tries again.</summary>
    public async Task RecordActivityAsync(string id)
    {
        try
        {
            await store.ExtendAsync(id, time.GetUtcNow() + options.IdleTimeout, CancellationToken.None);
        }
        catch (Exception failure) when (Outages.Include(failure))
        {
            LogActivityNotRecorded(failure.Message);
        }
    }

    /// <summary>Behind a proxy that rewrites the host, our own origin is Public:Url.</summary>
    public bool IsFromAnotherSite(HttpRequest request) =>
        BasicPassword.IsSentByAnotherSite(request) && request.Headers.Origin != address.Of(request);

    public async Task SignInAsync(HttpContext http, Caller caller, ProviderLogin? login = null)
    {
        // other tabs may still run on the session that this cookie replaces, and signing out would no longer reach them
        if (
            http.Request.Cookies[CookieName(http.Request)] is { } old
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
            caller.At(http),
            StatusCodes.Status200OK,
            $"session {session.Id}: {string.Join(' ', caller.Scopes)}"
        );
        http.Response.Cookies.Append(CookieName(http.Request), secret, Cookie(http.Request));
    }

    /// <summary>Ends the request's session and returns the ID token that opened it, if there is one.</summary>
    public async Task<string?> SignOutAsync(HttpContext http)
    {
        if (IdOf(http.User) is not { } id)
        {
            return null;
        }

        var idToken = await store.DeleteAndGetIdTokenAsync(id, http.RequestAborted);
        await audit.AddAsync(Caller.Of(http.User).At(http), StatusCodes.Status200OK, $"session {id}");
        http.Response.Cookies.Delete(CookieName(http.Request), Cookie(http.Request));
        return idToken;
    }

    public Task<ListPage<StaffSession>> ListAsync(Caller caller, ListQuery query, CancellationToken cancellationToken)
    {
        caller.Needs(Scopes.Admin);
        return store.ListAsync(query, cancellationToken);
    }

    /// <summary>Signs somebody out, for an administrator; his pages close within a second.</summary>
    public Task EndAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, id, async () =>
            await store.DeleteAsync(id, cancellationToken) ? true : throw new ProblemException(Problem.NotFound)
        );

    /// <summary>Also where a proxy that is not in Proxy:Known ends TLS.</summary>
    private bool IsSecure(HttpRequest request) => request.IsHttps || address.Of(request) == $"https://{request.Host}";

    /// <summary>The prefix keeps sibling hosts and plain HTTP from setting the cookie (RFC 6265bis, 4.1.3).</summary>
    private string CookieName(HttpRequest request) => IsSecure(request) ? "__Host-actors-session" : "actors-session";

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
