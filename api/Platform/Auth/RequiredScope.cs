using Microsoft.AspNetCore.Authorization;

namespace Actors.Api.Auth;

/// <summary>Endpoint metadata: the caller needs this scope or the admin scope.</summary>
/// <param name="Alternative">Another scope that is also enough, or null.</param>
internal sealed record RequiredScope(
    string Scope,
    ScopeTarget Target = ScopeTarget.Installation,
    string? Alternative = null
)
{
    /// <summary>The name under which console pages find the policy. It does not include the alternative.</summary>
    public string PolicyName => Target is ScopeTarget.Installation ? Scope : $"{Scope} for {Target}";

    public AuthorizationPolicy ToPolicy() =>
        new AuthorizationPolicyBuilder()
            .RequireAuthenticatedUser()
            .RequireAssertion(context => IsMetBy(Caller.From(context.User), context.Resource))
            .Build();

    /// <param name="resource">The HTTP request, or the route data of a page in an open console.</param>
    public bool IsMetBy(Caller caller, object? resource) =>
        HasScope(caller, Scope, resource) || (Alternative is not null && HasScope(caller, Alternative, resource));

    private static string? FindCampaign(object? resource)
    {
        IReadOnlyDictionary<string, object?>? values = resource switch
        {
            HttpContext http => http.Request.RouteValues,
            Microsoft.AspNetCore.Components.RouteData page => page.RouteValues,
            _ => null,
        };
        return (values?.GetValueOrDefault("slug") ?? values?.GetValueOrDefault("campaign")) as string;
    }

    private bool HasScope(Caller caller, string scope, object? resource) =>
        Target switch
        {
            ScopeTarget.RouteCampaign when FindCampaign(resource) is { } campaign => caller.HasScope(scope, campaign),
            ScopeTarget.AnyCampaign => caller.HasScopeForAnyCampaign(scope),
            _ => caller.HasScope(scope),
        };
}
