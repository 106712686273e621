namespace Actors.Storage;

/// <summary>A role that a staff member holds.</summary>
/// <param name="Role">The name of the role, such as <c>tallying</c>.</param>
/// <param name="Campaigns">The slugs of the campaigns to which the role is limited. Empty means all campaigns.</param>
/// <param name="ExpiresAt">When the role ends, or null if it does not expire.</param>
public sealed record RoleAssignment(string Role, IReadOnlyList<string> Campaigns, DateTimeOffset? ExpiresAt = null);
