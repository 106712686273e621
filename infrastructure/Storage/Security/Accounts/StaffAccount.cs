namespace Actors.Storage;

/// <summary>The account of a staff member, including its credentials. Never return it from the API.</summary>
/// <param name="Id">Starts with <see cref="IdPrefix"/>. It is also the subject of the account's sessions.</param>
/// <param name="Stamp">A random value. A session is valid only while the account has the stamp of its sign-in.</param>
public sealed record StaffAccount(
    string Id,
    string Email,
    string Name,
    IReadOnlyList<RoleAssignment> Roles,
    string Stamp
)
{
    public const string IdPrefix = "staff:";
    public const string AdminRole = "admin";

    /// <summary>How the IDs of all emails that notify an account start.</summary>
    public const string NoticeMailIdPrefix = "staff-notice:";

    /// <summary>The password's hash, or null until the invitation is accepted.</summary>
    public string? PasswordHash { get; init; }

    public DateTimeOffset CreatedAt { get; init; }

    public DateTimeOffset? SignedInAt { get; init; }

    public DateTimeOffset? DeactivatedAt { get; init; }

    /// <summary>The end of the latest lockout of the password. It can be in the past.</summary>
    public DateTimeOffset? LockedUntil { get; init; }

    /// <summary>When the latest unused invitation or reset link expires. It can be in the past.</summary>
    public DateTimeOffset? LinkExpiresAt { get; init; }

    /// <summary>Whether the email with the latest link that an administrator issued has failed.</summary>
    public bool HasMailFailed { get; init; }

    /// <summary>The names of the roles that were taken away at some time. The account may have them again.</summary>
    public IReadOnlyList<string> FormerRoles { get; init; } = [];

    public bool IsActive => PasswordHash is not null && DeactivatedAt is null;

    public static string CreateId() => IdPrefix + RandomNumberGenerator.GetHexString(16, lowercase: true);

    public static string CreateStamp() => RandomNumberGenerator.GetHexString(32);

    /// <summary>Returns how the IDs of the emails that notify an account start. Erasing it deletes them.</summary>
    public static string GetNoticeMailIdPrefix(string id) => $"{NoticeMailIdPrefix}{id}:";

    public static bool IsAccountId(string id) => id.StartsWith(IdPrefix, StringComparison.Ordinal);

    /// <summary>Returns whether the account once had a role and no longer does. The admin role counts as any role.</summary>
    public bool HasLostRole(string role, DateTimeOffset now)
    {
        var held = Roles.Select(assignment => assignment.Role).Concat(FormerRoles);
        var current = Roles.Where(assignment => !(assignment.ExpiresAt <= now)).Select(assignment => assignment.Role);
        return held.Any(Covers) && !current.Any(Covers);

        bool Covers(string name) => name == role || name is AdminRole;
    }

    /// <summary>Returns the <see cref="FormerRoles"/> after a change of the roles.</summary>
    internal static string[] ListFormerRoles(
        IEnumerable<string> former,
        IEnumerable<RoleAssignment> before,
        IEnumerable<RoleAssignment> after
    )
    {
        var removed = before.Select(role => role.Role).Except(after.Select(role => role.Role), StringComparer.Ordinal);
        return [.. former.Union(removed, StringComparer.Ordinal)];
    }
}
