using System.Security.Claims;
using Actors.Http;

namespace Actors.Api.Auth;

/// <summary>Settings for the OpenID Connect provider that staff use to sign in to the console.</summary>
public sealed class OidcOptions : ISettings
{
    public static string Section => "Oidc";

    /// <summary>Whether staff can sign in through the provider, if one is configured. Default: true.</summary>
    public bool Enabled { get; set; } = true;

    /// <summary>
    /// The provider's issuer URL, such as https://login.example.org/realms/staff. Default: none, so staff sign in with
    /// accounts or tokens.
    /// </summary>
    [NotSecret, HttpsByDefault]
    public Uri? Authority { get; set; }

    /// <summary>The client id at the provider. Register the client with redirect URI /console/oidc/callback.</summary>
    [NotSecret]
    public string? ClientId { get; set; }

    /// <summary>The client secret. Default: none, for a public client.</summary>
    public string? ClientSecret { get; set; }

    /// <summary>The scopes to request in addition to openid and profile, such as groups. Default: none.</summary>
    [NotSecret]
    public IReadOnlyList<string> Scopes { get; set; } = [];

    /// <summary>The ID token or user info claim that lists a user's roles or groups. Default: roles.</summary>
    [NotSecret]
    public string RoleClaim { get; set; } = "roles";

    /// <summary>
    /// Maps values of the role claim to permissions in Actors. Each entry is <c>claimValue=role</c> or
    /// <c>claimValue=scope</c>. A user whose claim has none of the listed values cannot sign in. To limit a
    /// tallying role or scope to a campaign, append its slug, as in <c>gala-team=tallying@gala</c>.
    /// </summary>
    [NotSecret]
    public IReadOnlyList<string> Roles { get; set; } = [];

    /// <summary>
    /// Whether the provider should redirect the browser to /console/sign-in after sign-out. Register that URL at the
    /// provider first, or it will reject the sign-out. Default: false.
    /// </summary>
    public bool ReturnAfterSignOut { get; set; }

    public bool IsActive => Enabled && Authority is not null;

    /// <summary>Returns the issuer's URL. Many providers show the URL of their discovery document instead.</summary>
    public string GetIssuerUrl() => TypedAddress.RemoveSuffix(Authority!, "/.well-known/openid-configuration");

    public ImmutableArray<string> GetGrantedScopes(ClaimsPrincipal user, AccessCatalog access) =>
        [
            .. Roles
                .Select(role => ParseRoleMapping(role, access))
                .Where(role => user.HasClaim(RoleClaim, role.Value))
                .SelectMany(role => role.Grants)
                .Distinct(),
        ];

    public IEnumerable<string> Validate()
    {
        if (Authority is { Scheme: not "https", IsLoopback: false })
        {
            yield return "Oidc:Authority must be an https address.";
        }

        var isConfigured = Authority is not null || ClientId is not null;
        var isIncomplete = Authority is null || ClientId is null || Roles.Count == 0;
        if (isConfigured && isIncomplete)
        {
            yield return "Oidc:Authority, Oidc:ClientId and Oidc:Roles (such as it-team=admin) must be set together.";
        }
    }

    /// <summary>Returns one message for each entry of <see cref="Roles"/> that grants nothing.</summary>
    public IEnumerable<string> ValidateRoles(AccessCatalog access)
    {
        foreach (var invalid in Roles.Where(role => ParseRoleMapping(role, access) is { Value: "" } or { Grants: [] }))
        {
            var roleNames = string.Join(", ", access.Roles.Select(role => role.Name));
            yield return $"Oidc:Roles has '{invalid}'. Use value=scope or value=role, with one of: {roleNames}."
                + DescribeLimits(access);
        }
    }

    private static string DescribeLimits(AccessCatalog access)
    {
        if (access.LimitableScopes.Count == 0)
        {
            return "";
        }

        var roles = string.Join(", ", access.Roles.Where(access.CanBeLimited).Select(role => role.Name));
        var patterns = access.LimitableScopes.Select(scope => $"{scope.Split('.')[0]}.*");
        var scopes = string.Join(", ", patterns.Distinct(StringComparer.Ordinal));
        return $" Only {roles} and {scopes} can be followed by @ and the slug of a campaign.";
    }

    private static (string Value, string[] Grants) ParseRoleMapping(string text, AccessCatalog access)
    {
        var separator = text.LastIndexOf('=');
        var value = text[..Math.Max(separator, 0)].Trim();
        var (name, campaign) = CampaignScopes.Parse(text[(separator + 1)..].Trim());
        string[] singleScope = access.IsKnown(name) ? [name] : [];
        var grants = access.FindRole(name)?.GrantedScopes ?? singleScope;
        if (campaign is null)
        {
            return (value, grants);
        }

        string[] limited = TextRules.IsSlug(campaign) ? [.. access.Limit(grants, [campaign])] : [];
        return (value, limited);
    }
}
