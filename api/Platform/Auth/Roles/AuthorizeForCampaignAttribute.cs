using Microsoft.AspNetCore.Authorization;

namespace Actors.Api.Auth;

/// <summary>Restricts a console page to users who have a scope for the campaign in its <c>{slug}</c>.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class AuthorizeForCampaignAttribute(string scope)
    : AuthorizeAttribute(new RequiredScope(scope, ScopeTarget.RouteCampaign).PolicyName)
{
    public string Scope { get; } = scope;
}
