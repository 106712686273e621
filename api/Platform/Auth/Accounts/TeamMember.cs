namespace Actors.Api.Auth;

/// <summary>A staff account.</summary>
/// <param name="Id">The ID. The audit log and the list of sessions show it too.</param>
/// <param name="Email">The address with which the person signs in.</param>
/// <param name="Name">The person's name.</param>
/// <param name="State">Whether the person can sign in.</param>
/// <param name="Roles">The roles, including those that have expired.</param>
/// <param name="CreatedAt">When the person was first invited.</param>
/// <param name="SignedInAt">When the person last signed in, or null if never.</param>
/// <param name="LinkExpiresAt">When the invitation or reset link expires, or null if there is no usable link.</param>
/// <param name="LockedUntil">When the password can be used again after too many wrong ones, or null.</param>
/// <param name="EmailFailed">Whether the email with the latest invitation or reset link from an administrator failed.</param>
public sealed record TeamMember(
    string Id,
    string Email,
    string Name,
    TeamMemberState State,
    IReadOnlyList<RoleAssignment> Roles,
    DateTimeOffset CreatedAt,
    DateTimeOffset? SignedInAt,
    DateTimeOffset? LinkExpiresAt,
    DateTimeOffset? LockedUntil,
    bool EmailFailed
)
{
    internal static TeamMember From(StaffAccount account, DateTimeOffset now) =>
        new(
            account.Id,
            account.Email,
            account.Name,
            account switch
            {
                { DeactivatedAt: not null } => TeamMemberState.Deactivated,
                { PasswordHash: null } => TeamMemberState.Invited,
                _ => TeamMemberState.Active,
            },
            account.Roles,
            account.CreatedAt,
            account.SignedInAt,
            account.LinkExpiresAt > now ? account.LinkExpiresAt : null,
            account.LockedUntil > now ? account.LockedUntil : null,
            account.HasMailFailed
        );
}

/// <summary>The state of a staff account. Only an active account can sign in.</summary>
public enum TeamMemberState
{
    Invited,
    Active,
    Deactivated,
}
