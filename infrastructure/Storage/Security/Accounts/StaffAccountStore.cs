using Actors.Mail;

namespace Actors.Storage;

/// <summary>Stores staff accounts, their passwords and their one-time links.</summary>
/// <remarks>
/// Each command checks its conditions in SQL and writes only its own columns, so concurrent requests cannot undo each
/// other. Commands that depend on other rows share one lock.
/// </remarks>
public sealed class StaffAccountStore(Tables tables, FormerStaff formerStaff, TimeProvider time)
{
    /// <summary>The number of consecutive wrong passwords that locks an account's password.</summary>
    public const int MaxFailures = 10;
    public const int LockoutMinutes = 15;

    /// <summary>True if the account <c>@id</c> has the stamp <c>@stamp</c>.</summary>
    internal const string HasStampSql = "EXISTS (SELECT 1 FROM staff_account WHERE id = @id AND stamp = @stamp)";

    private const string Columns = """
        id, email, name, roles, stamp, password_hash, created_at, signed_in_at, deactivated_at, locked_until,
        former_roles, mail_failed,
        (SELECT max(l.expires_at) FROM staff_link l WHERE l.account_id = staff_account.id) AS link_expires_at
        """;
    private const string InsertSql = """
        INSERT INTO staff_account
          (id, email, email_key, name, name_key, roles, is_admin, admin_until, password_hash, stamp, created_at,
           invited_at)
        SELECT @id, @email, @emailKey, @name, @nameKey, @roles, @isAdmin, @adminUntil, @passwordHash, @stamp, @now, @now
        """;
    private const string IsActiveSql = "password_hash IS NOT NULL AND deactivated_at IS NULL";
    private const string IsLastAdminSql = $"""
        (is_admin AND {IsActiveSql}
         AND NOT EXISTS (SELECT 1 FROM staff_account other WHERE other.id <> @id AND is_admin AND {IsActiveSql}))
        """;
    private const string IsValidSetupLinkSql = """
        EXISTS (SELECT 1 FROM staff_link WHERE hash = @hash AND account_id = '' AND expires_at > @now)
        AND NOT EXISTS (SELECT 1 FROM staff_account)
        """;

    /// <summary>True if the link <c>l</c> has not expired, and its issuer has not lost access.</summary>
    private const string IsValidLinkSql = $"""
        (l.expires_at > @now
         AND NOT EXISTS (SELECT 1 FROM api_token t
                         WHERE t.id = l.issued_by AND (t.revoked_at IS NOT NULL OR t.expires_at <= @now))
         AND (l.issued_by NOT LIKE '{StaffAccount.IdPrefix}%'
              OR EXISTS (SELECT 1 FROM staff_account issuer
                         WHERE issuer.id = l.issued_by AND issuer.deactivated_at IS NULL
                           AND issuer.admin_until > @now)))
        """;
    private const string SelectIfStampedSql = "SELECT id FROM staff_account WHERE id = @id AND stamp = @stamp";

    private string LockSql => tables.AdvisoryLockSql(AdvisoryLock.StaffAccounts);

    public ValueTask<StaffAccount?> FindAsync(string id, CancellationToken cancellationToken) =>
        FindWhereAsync("id = @id", new { id = ColumnText.Truncate(id) }, cancellationToken);

    public ValueTask<StaffAccount?> FindByEmailAsync(string email, CancellationToken cancellationToken) =>
        FindWhereAsync("email_key = @emailKey", new { emailKey = GetEmailKey(email) }, cancellationToken);

    /// <summary>Returns the account of a link that is unused and still valid, or null.</summary>
    public ValueTask<StaffAccount?> FindByLinkAsync(byte[] hash, CancellationToken cancellationToken) =>
        FindWhereAsync(
            $"id IN (SELECT l.account_id FROM staff_link l WHERE l.hash = @hash AND {IsValidLinkSql})",
            new { hash, now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>Returns the email addresses of up to 20 active administrators, the permanent ones first.</summary>
    public ValueTask<ImmutableArray<string>> ListAdminAddressesAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<string>(
            $"""
            SELECT email FROM staff_account WHERE admin_until > @now AND {IsActiveSql}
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
            new(Columns, "staff_account", "name_key, id")
            {
                NameSearchSql = "name_key",
                TextSearchSql = "email_key",
                Sorts = { ["name"] = "name_key", ["signedInAt"] = "signed_in_at" },
            },
            query,
            parameters: null,
            (AccountRow row) => row.ToAccount(),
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
            new(Columns, "staff_account", "name_key, id") { NameSearchSql = "name_key" },
            new ListQuery(ColumnText.Truncate(text), Limit: limit),
            parameters: null,
            (AccountRow row) => row.ToAccount(),
            cancellationToken
        );
        return page.Items;
    }

    /// <summary>Adds an account with its invitation. Returns false if the email address is in use.</summary>
    public Task<bool> TryInviteAsync(StaffAccount account, StaffLink link, CancellationToken cancellationToken) =>
        TryWriteAsync(
            $"""
            {InsertSql} WHERE NOT EXISTS (SELECT 1 FROM staff_account WHERE email_key = @emailKey);
            DELETE FROM staff_link WHERE account_id = '';
            INSERT INTO staff_link (hash, account_id, created_at, expires_at, issued_by)
            SELECT @hash, @id, @now, @expiresAt, @issuedBy WHERE {HasStampSql};
            {SelectIfStampedSql}
            """,
            GetInsertParameters(account, link),
            cancellationToken
        );

    /// <summary>Adds a link that creates the first administrator. Returns false if an account exists.</summary>
    public Task<bool> TryAddSetupLinkAsync(StaffLink link, CancellationToken cancellationToken) =>
        TryWriteAsync(
            """
            DELETE FROM staff_link WHERE account_id = '' AND expires_at <= @now;
            INSERT INTO staff_link (hash, account_id, created_at, expires_at)
            SELECT @Hash, '', @now, @ExpiresAt WHERE NOT EXISTS (SELECT 1 FROM staff_account) RETURNING account_id
            """,
            new
            {
                link.Hash,
                link.ExpiresAt,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    public async Task<bool> IsValidSetupLinkAsync(byte[] hash, CancellationToken cancellationToken) =>
        await tables.FindAsync<int>(
            $"SELECT 1 WHERE {IsValidSetupLinkSql}",
            new { hash, now = time.GetUtcNow() },
            cancellationToken
        ) == 1;

    /// <summary>Adds the first account. Returns false if the link is invalid or an account exists.</summary>
    public Task<bool> TryAddFirstAsync(StaffAccount account, byte[] linkHash, CancellationToken cancellationToken) =>
        TryWriteAsync(
            $"""
            {InsertSql} WHERE {IsValidSetupLinkSql};
            DELETE FROM staff_link WHERE account_id = '' AND {HasStampSql};
            {SelectIfStampedSql}
            """,
            GetInsertParameters(account, new StaffLink(linkHash, ExpiresAt: default)),
            cancellationToken
        );

    /// <summary>Replaces an account's links. Returns false if the account is unknown or deactivated.</summary>
    public Task<bool> TryReplaceLinksAsync(string id, StaffLink link, CancellationToken cancellationToken) =>
        TryWriteAsync(
            """
            DELETE FROM staff_link WHERE account_id = @id;
            UPDATE staff_account SET invited_at = @now WHERE id = @id AND password_hash IS NULL;
            UPDATE staff_account SET mail_failed = FALSE WHERE id = @id AND deactivated_at IS NULL;
            INSERT INTO staff_link (hash, account_id, created_at, expires_at, issued_by)
            SELECT @Hash, id, @now, @ExpiresAt, @IssuedBy FROM staff_account WHERE id = @id AND deactivated_at IS NULL
            RETURNING account_id
            """,
            new
            {
                id,
                link.Hash,
                link.IssuedBy,
                link.ExpiresAt,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <summary>
    /// Adds a link to an active account, and keeps its other links. Returns false if the account is not active, or if
    /// it got a link less than <paramref name="minInterval"/> ago.
    /// </summary>
    public Task<bool> TryAddLinkAsync(
        string id,
        StaffLink link,
        TimeSpan minInterval,
        CancellationToken cancellationToken
    ) =>
        TryWriteAsync(
            $"""
            INSERT INTO staff_link (hash, account_id, created_at, expires_at)
            SELECT @Hash, id, @now, @ExpiresAt FROM staff_account
            WHERE id = @id AND {IsActiveSql}
              AND NOT EXISTS (SELECT 1 FROM staff_link l WHERE l.account_id = @id AND l.created_at > @recent)
            RETURNING account_id
            """,
            new
            {
                id,
                link.Hash,
                link.ExpiresAt,
                now = time.GetUtcNow(),
                recent = time.GetUtcNow() - minInterval,
            },
            cancellationToken
        );

    /// <summary>
    /// Uses a link to set the password. It removes the account's links, sessions and passkeys, and the links that it
    /// issued, because an intruder may have added them.
    /// </summary>
    /// <param name="changed">The account with its new password hash and a new stamp.</param>
    /// <returns>False if the link is not valid for this account.</returns>
    public Task<bool> TryUseLinkAsync(StaffAccount changed, byte[] hash, CancellationToken cancellationToken) =>
        TryWriteAsync(
            $"""
            UPDATE staff_account SET password_hash = @PasswordHash, stamp = @stamp, failures = 0, locked_until = NULL,
              mail_failed = FALSE
            WHERE id = @id AND deactivated_at IS NULL
              AND EXISTS (SELECT 1 FROM staff_link l WHERE l.hash = @hash AND l.account_id = @id AND {IsValidLinkSql});
            DELETE FROM staff_link WHERE (account_id = @id OR issued_by = @id) AND {HasStampSql};
            DELETE FROM staff_passkey WHERE account_id = @id AND {HasStampSql};
            DELETE FROM staff_challenge WHERE account_id = @id AND {HasStampSql};
            DELETE FROM console_session WHERE subject = @id AND {HasStampSql};
            {SelectIfStampedSql}
            """,
            new
            {
                id = changed.Id,
                stamp = changed.Stamp,
                changed.PasswordHash,
                hash,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <summary>Changes the password, and ends the account's links and its other sessions.</summary>
    /// <param name="account">The account as it was when its current password was checked.</param>
    /// <param name="keepPasskeysAndLinks">Whether to keep its passkeys, and the links that it issued to others.</param>
    /// <returns>False if the account was deactivated or got another password in the meantime.</returns>
    public Task<bool> TryChangePasswordAsync(
        StaffAccount account,
        string passwordHash,
        string keptSessionId,
        bool keepPasskeysAndLinks,
        CancellationToken cancellationToken
    ) =>
        TryWriteAsync(
            $"""
            UPDATE staff_account SET password_hash = @passwordHash, stamp = @stamp, mail_failed = FALSE
            WHERE id = @id AND stamp = @oldStamp;
            DELETE FROM staff_link WHERE account_id = @id AND {HasStampSql};
            DELETE FROM staff_link WHERE issued_by = @id AND NOT @keepPasskeysAndLinks AND {HasStampSql};
            DELETE FROM staff_passkey WHERE account_id = @id AND NOT @keepPasskeysAndLinks AND {HasStampSql};
            DELETE FROM staff_challenge WHERE account_id = @id AND {HasStampSql};
            DELETE FROM console_session WHERE subject = @id AND id <> @keptSessionId AND {HasStampSql};
            UPDATE console_session SET account_stamp = @stamp
            WHERE id = @keptSessionId AND account_stamp = @oldStamp AND {HasStampSql};
            {SelectIfStampedSql}
            """,
            new
            {
                id = account.Id,
                oldStamp = account.Stamp,
                stamp = StaffAccount.CreateStamp(),
                passwordHash,
                keptSessionId,
                keepPasskeysAndLinks,
            },
            cancellationToken
        );

    /// <summary>
    /// Counts an attempt as failed before its password is checked, so that parallel guesses cannot exceed
    /// <see cref="MaxFailures"/>. Call <see cref="ClearFailuresAsync"/> if the password is right.
    /// </summary>
    /// <returns>False if the account is not active or its password is locked.</returns>
    public async Task<bool> TryCountAttemptAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE staff_account SET
              failures = CASE WHEN failures + 1 < @maxFailures THEN failures + 1 ELSE 0 END,
              locked_until = CASE WHEN failures + 1 < @maxFailures THEN locked_until ELSE @lockedUntil END
            WHERE id = @id AND {IsActiveSql} AND (locked_until IS NULL OR locked_until <= @now)
            """,
            new
            {
                id,
                maxFailures = MaxFailures,
                lockedUntil = time.GetUtcNow().AddMinutes(LockoutMinutes),
                now = time.GetUtcNow(),
            },
            cancellationToken
        ) == 1;

    public async Task ClearFailuresAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE staff_account SET failures = 0, locked_until = NULL WHERE id = @id",
            new { id },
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
        && await TryWriteAsync(
            $"""
            UPDATE staff_account SET roles = @roles, former_roles = @formerRoles, is_admin = @isAdmin, admin_until = @adminUntil
            WHERE id = @id AND (@isAdmin OR NOT {IsLastAdminSql}) RETURNING id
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
            $"SELECT id FROM staff_account WHERE is_admin AND {IsActiveSql}",
            parameters: null,
            cancellationToken
        );
        return !admins.IsEmpty && !admins.Except(ids, StringComparer.Ordinal).Any();
    }

    /// <summary>Deactivates an account, and ends its sessions, its links and the links that it issued.</summary>
    /// <returns>False if the account is unknown, or is the last administrator and that is not allowed.</returns>
    public Task<bool> TryDeactivateAsync(string id, bool allowLastAdmin, CancellationToken cancellationToken) =>
        TryWriteAsync(
            $"""
            UPDATE staff_account SET deactivated_at = coalesce(deactivated_at, @now), stamp = @stamp
            WHERE id = @id AND (@allowLastAdmin OR NOT {IsLastAdminSql});
            DELETE FROM staff_link WHERE (account_id = @id OR issued_by = @id) AND {HasStampSql};
            DELETE FROM staff_challenge WHERE account_id = @id AND {HasStampSql};
            DELETE FROM console_session WHERE subject = @id AND {HasStampSql};
            {SelectIfStampedSql}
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

    /// <summary>Deletes an account with its credentials, and removes its name from tokens that it created.</summary>
    /// <returns>False if the account is the last administrator and was kept. True for an unknown account.</returns>
    public async Task<bool> TryDeleteAsync(string id, CancellationToken cancellationToken)
    {
        var isKept = await TryWriteAsync(
            $"""
            {GetDeleteSql($"NOT {IsLastAdminSql}")}
            SELECT id FROM staff_account WHERE id = @id
            """,
            new { id = ColumnText.Truncate(id), addressHash = await HashAddressAsync(id, cancellationToken) },
            cancellationToken
        );
        return !isKept;
    }

    /// <summary>Deletes the accounts that were deactivated before a time.</summary>
    public Task DeleteDeactivatedAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        DeleteAllWhereAsync("deactivated_at < @before", before, cancellationToken);

    /// <summary>Deletes the accounts that were last invited before a time, and can no longer accept.</summary>
    public Task DeleteUnacceptedAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        DeleteAllWhereAsync(
            """
            password_hash IS NULL AND invited_at < @before
            AND NOT EXISTS (SELECT 1 FROM staff_link l WHERE l.account_id = staff_account.id AND l.expires_at > @now)
            """,
            before,
            cancellationToken
        );

    /// <summary>Deletes invalid links, and the sent emails with links, which hold the secrets in clear.</summary>
    public async Task DeleteSpentLinksAsync(CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            [
                new(
                    $"DELETE FROM staff_link WHERE hash IN (SELECT l.hash FROM staff_link l WHERE NOT {IsValidLinkSql})",
                    new { now = time.GetUtcNow() }
                ),
                MailStatements.DeleteByPrefix(StaffLink.MailIdPrefix, MailState.Sent),
            ],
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

    /// <summary>Returns the statements that delete the account <c>@id</c> if it meets a condition.</summary>
    /// <remarks>They store <c>@addressHash</c> in <see cref="FormerStaff"/>, unless the person never joined.</remarks>
    private static string GetDeleteSql(string condition)
    {
        const string IsDeletedSql = $"""
            @id LIKE '{StaffAccount.IdPrefix}%' AND NOT EXISTS (SELECT 1 FROM staff_account WHERE id = @id)
            """;
        return $"""
            INSERT INTO former_staff (address_hash)
            SELECT @addressHash FROM staff_account WHERE id = @id AND password_hash IS NOT NULL AND {condition}
            ON CONFLICT DO NOTHING;
            DELETE FROM staff_account WHERE id = @id AND {condition};
            DELETE FROM staff_link WHERE (account_id = @id OR issued_by = @id) AND {IsDeletedSql};
            DELETE FROM staff_passkey WHERE account_id = @id AND {IsDeletedSql};
            DELETE FROM staff_challenge WHERE account_id = @id AND {IsDeletedSql};
            DELETE FROM console_session WHERE subject = @id AND {IsDeletedSql};
            UPDATE api_token SET created_by = '(' || @id || ')'
            WHERE replace(created_by, '(' || @id || ')', '') <> created_by AND {IsDeletedSql};
            """;
    }

    private async Task DeleteAllWhereAsync(string condition, DateTimeOffset before, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var ids = await tables.ListAsync<string>(
            $"SELECT id FROM staff_account WHERE {condition}",
            new { before, now },
            cancellationToken
        );
        foreach (var id in ids)
        {
            // The condition is checked again, because the account may have been reactivated or invited again.
            await tables.WriteAsync(
                $"{LockSql} {GetDeleteSql(condition)}",
                new
                {
                    id,
                    before,
                    now,
                    addressHash = await HashAddressAsync(id, cancellationToken),
                },
                cancellationToken
            );
        }
    }

    private async Task<string> HashAddressAsync(string id, CancellationToken cancellationToken) =>
        await FindAsync(id, cancellationToken) is { } account
            ? await formerStaff.HashAsync(account.Email, cancellationToken)
            : "";

    private ValueTask<StaffAccount?> FindWhereAsync(
        string condition,
        object parameters,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync(
            $"SELECT {Columns} FROM staff_account WHERE {condition}",
            parameters,
            (AccountRow row) => row.ToAccount(),
            cancellationToken
        );

    /// <summary>Runs statements under the lock, and returns whether the last one returned a row.</summary>
    private async Task<bool> TryWriteAsync(string sql, object parameters, CancellationToken cancellationToken)
    {
        var rows = await tables.WriteAsync<string>($"{LockSql} {sql}", parameters, cancellationToken);
        return !rows.IsEmpty;
    }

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

    private sealed record AccountRow(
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
}
