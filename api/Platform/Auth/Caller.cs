using System.Security.Claims;
using Actors.Silo.Telemetry;

namespace Actors.Api.Auth;

/// <summary>The identity behind a request: an API token or a user who is signed in to the console.</summary>
/// <param name="Address">The client's IP address, or empty.</param>
/// <param name="MethodAndPath">The HTTP method and path for the audit log, with secret keys masked, or empty.</param>
/// <param name="BaseUrl">The base URL of the API as this caller reaches it, without a trailing slash.</param>
public sealed record Caller(
    string Id,
    string Name,
    ImmutableArray<string> Scopes,
    string Address = "",
    string MethodAndPath = "",
    string BaseUrl = ""
)
{
    private const string ScopeClaim = "scope";

    /// <summary>Whether the call comes from a console page instead of an API request.</summary>
    public bool IsConsole { get; init; }

    /// <summary>
    /// The HTTP method and route template, such as <c>DELETE /api/tokens/{id}</c>. It contains no values from the
    /// request.
    /// </summary>
    public string Route { get; init; } = "";

    /// <summary>The action that the request's endpoint declares, or null.</summary>
    internal AuditAction? RouteAction { get; init; }

    /// <summary>The route template of the console page, such as <c>/console/webhooks/{id}</c>, or empty.</summary>
    internal string PageRoute { get; init; } = "";

    /// <summary>The open console page that makes the call, or null.</summary>
    internal PageVisit? Visit { get; init; }

    /// <summary>
    /// Returns a copy whose audit events show the route template instead of the request path. Use it if the path
    /// contains a user id, which may be personal data.
    /// </summary>
    public Caller WithoutPath() => this with { MethodAndPath = IsConsole ? "" : Route };

    public ClaimsPrincipal ToPrincipal(string scheme) =>
        new(
            new ClaimsIdentity(
                [
                    new Claim(ClaimTypes.NameIdentifier, Id),
                    new Claim(ClaimTypes.Name, Name),
                    .. Scopes.Select(scope => new Claim(ScopeClaim, scope)),
                ],
                scheme
            )
        );

    /// <summary>Binds the caller as an endpoint parameter. An anonymous caller has no scopes.</summary>
    public static ValueTask<Caller?> BindAsync(HttpContext http) =>
        ValueTask.FromResult<Caller?>(From(http.User).WithRequest(http));

    public static Caller From(ClaimsPrincipal user) =>
        new(
            GetId(user) ?? "",
            user.FindFirst(ClaimTypes.Name)?.Value ?? "",
            [.. user.FindAll(ScopeClaim).Select(claim => claim.Value)]
        );

    /// <summary>Returns a copy with the IP address, path, route and base URL of a request.</summary>
    public Caller WithRequest(HttpContext http)
    {
        var masker = http.RequestServices.GetRequiredService<SecretMasker>();
        return this with
        {
            Address = http.Connection.RemoteIpAddress?.ToString() ?? "",
            MethodAndPath = $"{http.Request.Method} {masker.MaskSecrets(http.Request.Path.Value ?? "")}",
            Route = GetRoute(http),
            RouteAction = http.GetEndpoint()?.Metadata.GetMetadata<AuditAction>(),
            BaseUrl = http.RequestServices.GetRequiredService<PublicUrlProvider>().GetBaseUrl(http.Request),
        };
    }

    public LocalizableText ExplainMissingScope(string scope) =>
        HasScopeForAnyCampaign(scope)
            ? Translatable("Your access is limited to certain events, and does not allow this. Ask your administrator.")
            : Translatable("The token lacks the scope {scope}.", scope);

    /// <summary>
    /// Returns a copy in which this scope counts as unlimited if the caller has it for this campaign. Use it only to
    /// check access to that campaign, and never pass it to a service.
    /// </summary>
    public Caller ForCampaign(string scope, string campaign) =>
        HasScope(scope, campaign) ? this with { Scopes = Scopes.Add(scope) } : this;

    /// <summary>Returns whether the caller has this scope for this campaign or for all campaigns.</summary>
    public bool HasScope(string scope, string campaign) =>
        HasScope(scope) || Scopes.Contains(CampaignScopes.Format(scope, campaign), StringComparer.Ordinal);

    public bool HasScopeForAnyCampaign(string scope) =>
        HasScope(scope) || Scopes.Any(granted => CampaignScopes.Parse(granted).Name == scope);

    /// <summary>Returns whether the caller has this scope without a limit to campaigns, or the admin scope.</summary>
    public bool HasScope(string scope) =>
        Scopes.Contains(scope, StringComparer.Ordinal) || Scopes.Contains(Auth.Scopes.Admin, StringComparer.Ordinal);

    public static bool HasScope(ClaimsPrincipal user, string scope) =>
        user.HasClaim(ScopeClaim, scope) || user.HasClaim(ScopeClaim, Auth.Scopes.Admin);

    public static string? GetId(ClaimsPrincipal user) => user.FindFirst(ClaimTypes.NameIdentifier)?.Value;

    /// <summary>Returns the caller as the author of a change.</summary>
    internal Actor ToActor()
    {
        if (OpenIdConnect.IsCallerId(Id))
        {
            return new(ActorKind.Staff, Name: Name);
        }

        return new(StaffAccount.IsAccountId(Id) ? ActorKind.Staff : ActorKind.ApiKey, Id);
    }

    /// <summary>Returns the action of a request that is refused before a service names one.</summary>
    internal AuditAction GetAction()
    {
        if (RouteAction is not null)
        {
            return RouteAction;
        }

        if (IsConsole || MethodAndPath.StartsWith("GET /console", StringComparison.Ordinal))
        {
            return PlatformAudit.UsePage;
        }

        return AuditCatalog.GetGeneralAction(MethodAndPath);
    }

    /// <summary>Returns the values in <see cref="MethodAndPath"/>, as subjects of an audit event.</summary>
    internal IEnumerable<AuditSubject> ListSubjects()
    {
        if (!IsConsole)
        {
            return RouteSubjects.List(WithoutMethod(Route), WithoutMethod(MethodAndPath));
        }

        // Unlike the path of a request, that of a page is URL-encoded.
        return RouteSubjects
            .List(PageRoute, WithoutMethod(MethodAndPath))
            .Select(subject => subject with { Id = Uri.UnescapeDataString(subject.Id) });
    }

    private static string WithoutMethod(string request) => request.Split(' ', 2)[^1];

    private static string GetRoute(HttpContext http)
    {
        if (http.GetEndpoint() is not RouteEndpoint endpoint)
        {
            return "";
        }

        var takesAnyMethod = endpoint.Metadata.GetMetadata<HttpMethodMetadata>() is null;
        var method = takesAnyMethod ? "*" : http.Request.Method.ToUpperInvariant();
        return $"{method} {endpoint.RoutePattern.RawText}";
    }
}
