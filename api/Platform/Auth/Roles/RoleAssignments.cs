namespace Actors.Api.Auth;

/// <summary>Converts role assignments to scopes.</summary>
internal static class RoleAssignments
{
    /// <summary>Returns the scopes of the assignments that have not expired. An unknown role grants nothing.</summary>
    public static ImmutableArray<string> GetScopes(IEnumerable<RoleAssignment> assignments, DateTimeOffset now) =>
        [
            .. assignments
                .Where(assignment => assignment.ExpiresAt is null || assignment.ExpiresAt > now)
                .SelectMany(GetGrantedScopes)
                .Distinct(StringComparer.Ordinal),
        ];

    private static IEnumerable<string> GetGrantedScopes(RoleAssignment assignment) =>
        CampaignScopes.Limit(Role.Find(assignment.Role)?.GrantedScopes ?? [], assignment.Campaigns);
}
