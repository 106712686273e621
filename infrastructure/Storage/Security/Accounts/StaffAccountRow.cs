namespace Actors.Storage;

/// <summary>A row of <c>staff_account</c>, with the expiry of its latest link.</summary>
internal sealed record StaffAccountRow(
    string Id,
    string Email,
    string Name,
    string Roles,
    string Stamp,
    string? PasswordHash,
    DateTimeOffset CreatedAt,
    DateTimeOffset? SignedInAt,
    DateTimeOffset? DeactivatedAt,
    DateTimeOffset? LockedUntil,
    string FormerRoles,
    bool MailFailed,
    DateTimeOffset? LinkExpiresAt
)
{
    public const string Columns = """
        id, email, name, roles, stamp, password_hash, created_at, signed_in_at, deactivated_at, locked_until,
        former_roles, mail_failed,
        (SELECT max(l.expires_at) FROM staff_link l WHERE l.account_id = staff_account.id) AS link_expires_at
        """;

    public StaffAccount ToAccount() =>
        new(Id, Email, Name, ColumnTypes.FromJson<RoleAssignment[]>(Roles), Stamp)
        {
            PasswordHash = PasswordHash,
            CreatedAt = CreatedAt,
            SignedInAt = SignedInAt,
            DeactivatedAt = DeactivatedAt,
            LockedUntil = LockedUntil,
            LinkExpiresAt = LinkExpiresAt,
            FormerRoles = ColumnTypes.FromJson<string[]>(FormerRoles),
            HasMailFailed = MailFailed,
        };
}
