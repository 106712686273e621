using Microsoft.AspNetCore.Authorization;

namespace Actors.Api.Auth;

/// <summary>
/// Restricts a console page to users who have a scope for at least one campaign. The page must show only their
/// campaigns.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class AuthorizeForAnyCampaignAttribute(string scope)
    : AuthorizeAttribute(new RequiredScope(scope, ScopeTarget.AnyCampaign).PolicyName)
{
    public string Scope { get; } = scope;
}
