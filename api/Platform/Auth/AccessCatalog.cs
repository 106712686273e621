namespace Actors.Api.Auth;

/// <summary>The scopes and roles of the platform and its modules. No other scope or role can be granted.</summary>
public sealed class AccessCatalog(params IReadOnlyList<ModuleAccess> modules)
{
    public IReadOnlyList<string> AllScopes { get; } =
    [
        Scopes.Admin,
        Scopes.AuditRead,
        .. modules.SelectMany(module => module.LimitableScopes),
        Scopes.ConsoleRead,
        .. modules.SelectMany(module => module.Scopes),
        Scopes.PrivacyManage,
        Scopes.ReportsRead,
    ];

    /// <summary>The scopes that can be limited to certain campaigns.</summary>
    public IReadOnlyList<string> LimitableScopes { get; } = [.. modules.SelectMany(module => module.LimitableScopes)];

    public IReadOnlyList<Role> Roles { get; } =
    [
        .. modules.SelectMany(module => module.Roles),
        new("reports", Translatable("Reads the reports, which have no personal data"), Scopes.ReportsRead),
        new("privacy", Translatable("Answers requests about personal data"), Scopes.PrivacyManage),
        new("auditor", Translatable("Reads the audit log"), Scopes.AuditRead),
        new("admin", Translatable("Administers everything"), Scopes.Admin),
    ];

    public static AccessCatalog Create(IEnumerable<IApiModule> modules) =>
        new([.. modules.Select(module => module.Access)]);

    public bool IsKnown(string scope) => AllScopes.Contains(scope, StringComparer.Ordinal);

    public Role? FindRole(string name) => Roles.FirstOrDefault(role => role.Name == name);

    public bool CanBeLimited(string scope) => LimitableScopes.Contains(scope, StringComparer.Ordinal);

    public bool CanBeLimited(Role role) => Array.TrueForAll(role.GrantedScopes, CanBeLimited);

    /// <summary>Limits scopes to campaigns. Scopes that cannot be limited are dropped.</summary>
    /// <param name="campaigns">The slugs. If there are none, the scopes are returned unchanged.</param>
    public IEnumerable<string> Limit(IEnumerable<string> scopes, IReadOnlyList<string> campaigns) =>
        campaigns.Count == 0
            ? scopes
            : scopes
                .Where(CanBeLimited)
                .SelectMany(scope => campaigns.Select(campaign => CampaignScopes.Format(scope, campaign)));

    /// <summary>Returns the scopes of the assignments that have not expired. An unknown role grants nothing.</summary>
    public ImmutableArray<string> GetScopes(IEnumerable<RoleAssignment> assignments, DateTimeOffset now) =>
        [
            .. assignments
                .Where(assignment => assignment.ExpiresAt is null || assignment.ExpiresAt > now)
                .SelectMany(GetGrantedScopes)
                .Distinct(StringComparer.Ordinal),
        ];

    private IEnumerable<string> GetGrantedScopes(RoleAssignment assignment) =>
        Limit(FindRole(assignment.Role)?.GrantedScopes ?? [], assignment.Campaigns);
}
