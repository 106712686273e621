namespace Actors.Storage;

/// <summary>Stores who has a staff account, with which roles, and whether it is active.</summary>
/// <remarks>Its commands follow the rules of <see cref="StaffAccountSql"/>.</remarks>
public sealed class StaffAccountStore(Tables tables, TimeProvider time)
{
    private const string InsertSql = """
        INSERT INTO staff_account
          (id, email, email_key, name, name_key, roles, is_admin, admin_until, password_hash, stamp, created_at,
           invited_at)
        SELECT @id, @email, @emailKey, @name, @nameKey, @roles, @isAdmin, @adminUntil, @passwordHash, @stamp, @now, @now
        """;

    public ValueTask<StaffAccount?> FindAsync(string id, CancellationToken cancellationToken) =>
        StaffAccountSql.FindAsync(tables, "id = @id", new { id = ColumnText.Truncate(id) }, cancellationToken);

    public ValueTask<StaffAccount?> FindByEmailAsync(string email, CancellationToken cancellationToken) =>
        StaffAccountSql.FindAsync(
            tables,
            "email_key = @emailKey",
            new { emailKey = GetEmailKey(email) },
            cancellationToken
        );

    /// <summary>Returns the email addresses of up to 20 active administrators, the permanent ones first.</summary>
    public ValueTask<ImmutableArray<string>> ListAdminAddressesAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<string>(
            $"""
            SELECT email FROM staff_account WHERE admin_until > @now AND {StaffAccountSql.IsActive}
            ORDER BY admin_until DESC, email_key LIMIT 20
            """,
            new { now = time.GetUtcNow() },
            cancellationToken
        );

    public async Task<bool> HasAnyAsync(CancellationToken cancellationToken) =>
        await tables.FindAsync<string>("SELECT id FROM staff_account LIMIT 1", parameters: null, cancellationToken)
            is not null;

    /// <summary>Lists the accounts. The search covers names and email addresses.</summary>
    public Task<ListPage<StaffAccount>> ListAsync(ListQuery query, CancellationToken cancellationToken) =>
        tables.PageAsync(
            new(StaffAccountRow.Columns, "staff_account", "name_key, id")
            {
                NameSearchSql = "name_key",
                TextSearchSql = "email_key",
                Sorts = { ["name"] = "name_key", ["signedInAt"] = "signed_in_at" },
            },
            query,
            parameters: null,
            (StaffAccountRow row) => row.ToAccount(),
            cancellationToken
        );

    /// <summary>Lists the accounts whose name contains every word of a text, ignoring case and accents.</summary>
    public async Task<IReadOnlyList<StaffAccount>> FindByNameAsync(
        string text,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var page = await tables.PageAsync(
            new(StaffAccountRow.Columns, "staff_account", "name_key, id") { NameSearchSql = "name_key" },
            new ListQuery(ColumnText.Truncate(text), Limit: limit),
            parameters: null,
            (StaffAccountRow row) => row.ToAccount(),
            cancellationToken
        );
        return page.Items;
    }

    /// <summary>Adds an account with its invitation. Returns false if the email address is in use.</summary>
    public Task<bool> TryInviteAsync(StaffAccount account, StaffLink link, CancellationToken cancellationToken) =>
        StaffAccountSql.TryWriteAsync(
            tables,
            $"""
            {InsertSql} WHERE NOT EXISTS (SELECT 1 FROM staff_account WHERE email_key = @emailKey);
            DELETE FROM staff_link WHERE account_id = '';
            INSERT INTO staff_link (hash, account_id, created_at, expires_at, issued_by)
            SELECT @hash, @id, @now, @expiresAt, @issuedBy WHERE {StaffAccountSql.HasStamp};
            {StaffAccountSql.SelectIfStamped}
            """,
            GetInsertParameters(account, link),
            cancellationToken
        );

    /// <summary>Adds the first account. Returns false if the link is invalid or an account exists.</summary>
    public Task<bool> TryAddFirstAsync(StaffAccount account, byte[] linkHash, CancellationToken cancellationToken) =>
        StaffAccountSql.TryWriteAsync(
            tables,
            $"""
            {InsertSql} WHERE {StaffAccountSql.IsValidSetupLink};
            DELETE FROM staff_link WHERE account_id = '' AND {StaffAccountSql.HasStamp};
            {StaffAccountSql.SelectIfStamped}
            """,
            GetInsertParameters(account, new StaffLink(linkHash, ExpiresAt: default)),
            cancellationToken
        );

    public async Task RecordSignInAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE staff_account SET signed_in_at = @now WHERE id = @id",
            new { id, now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>
    /// Replaces the roles. Returns false if the account is unknown, or if no active account would keep an admin role
    /// that does not expire.
    /// </summary>
    public async Task<bool> TrySetRolesAsync(
        string id,
        IReadOnlyList<RoleAssignment> roles,
        CancellationToken cancellationToken
    ) =>
        await FindAsync(id, cancellationToken) is { } account
        && await StaffAccountSql.TryWriteAsync(
            tables,
            $"""
            UPDATE staff_account SET roles = @roles, former_roles = @formerRoles, is_admin = @isAdmin, admin_until = @adminUntil
            WHERE id = @id AND (@isAdmin OR NOT {StaffAccountSql.IsLastAdmin}) RETURNING id
            """,
            new
            {
                id,
                roles = ColumnTypes.ToJson(roles),
                formerRoles = ColumnTypes.ToJson(
                    StaffAccount.ListFormerRoles(account.FormerRoles, account.Roles, roles)
                ),
                isAdmin = HasPermanentAdminRole(roles),
                adminUntil = GetAdminRoleEnd(roles),
            },
            cancellationToken
        );

    /// <summary>Returns whether these are the only active accounts with an admin role that does not expire.</summary>
    public async Task<bool> AreLastAdminsAsync(IEnumerable<string> ids, CancellationToken cancellationToken)
    {
        var admins = await tables.ListAsync<string>(
            $"SELECT id FROM staff_account WHERE is_admin AND {StaffAccountSql.IsActive}",
            parameters: null,
            cancellationToken
        );
        return !admins.IsEmpty && !admins.Except(ids, StringComparer.Ordinal).Any();
    }

    /// <summary>Deactivates an account, and ends its sessions, its links and the links that it issued.</summary>
    /// <returns>False if the account is unknown, or is the last administrator and that is not allowed.</returns>
    public Task<bool> TryDeactivateAsync(string id, bool allowLastAdmin, CancellationToken cancellationToken) =>
        StaffAccountSql.TryWriteAsync(
            tables,
            $"""
            UPDATE staff_account SET deactivated_at = coalesce(deactivated_at, @now), stamp = @stamp
            WHERE id = @id AND (@allowLastAdmin OR NOT {StaffAccountSql.IsLastAdmin});
            DELETE FROM staff_link WHERE (account_id = @id OR issued_by = @id) AND {StaffAccountSql.HasStamp};
            DELETE FROM staff_challenge WHERE account_id = @id AND {StaffAccountSql.HasStamp};
            DELETE FROM console_session WHERE subject = @id AND {StaffAccountSql.HasStamp};
            {StaffAccountSql.SelectIfStamped}
            """,
            new
            {
                id,
                allowLastAdmin,
                stamp = StaffAccount.CreateStamp(),
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    public async Task ReactivateAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE staff_account SET deactivated_at = NULL, failures = 0, locked_until = NULL WHERE id = @id",
            new { id },
            cancellationToken
        );

    private static string GetEmailKey(string email) =>
        email.Replace("\0", "", StringComparison.Ordinal).ToLowerInvariant();

    internal static bool HasPermanentAdminRole(IEnumerable<RoleAssignment> roles) =>
        roles.Any(role => role is { Role: StaffAccount.AdminRole, ExpiresAt: null });

    internal static DateTimeOffset GetAdminRoleEnd(IEnumerable<RoleAssignment> roles) =>
        roles
            .Where(role => role.Role is StaffAccount.AdminRole)
            .Select(role => role.ExpiresAt ?? DateTimeOffset.MaxValue)
            .Append(DateTimeOffset.UnixEpoch)
            .Max();

    private object GetInsertParameters(StaffAccount account, StaffLink link) =>
        new
        {
            id = account.Id,
            email = account.Email,
            emailKey = GetEmailKey(account.Email),
            name = account.Name,
            nameKey = NameKey.From(account.Name),
            roles = ColumnTypes.ToJson(account.Roles),
            isAdmin = HasPermanentAdminRole(account.Roles),
            adminUntil = GetAdminRoleEnd(account.Roles),
            passwordHash = account.PasswordHash,
            stamp = account.Stamp,
            hash = link.Hash,
            expiresAt = link.ExpiresAt,
            issuedBy = link.IssuedBy,
            now = time.GetUtcNow(),
        };
}
