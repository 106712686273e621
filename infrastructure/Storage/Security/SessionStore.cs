namespace Actors.Storage;

/// <summary>
/// Stores console sessions. A session ends when it expires, is idle for too long or is deleted. It also ends when the
/// token that was used to sign in is revoked or expires, and when the stamp of its staff account changes.
/// </summary>
public sealed class SessionStore(Tables tables, SecretCipher cipher, TimeProvider time)
{
    private const string Columns =
        "id, subject, name, scopes, expires_at, idle_expires_at, started_at, address, browser";
    private const string ColumnsWithRoles = $"""
        {Columns}, (SELECT a.roles FROM staff_account a WHERE a.id = subject) AS roles
        """;
    private const string IsValidSql = $"expires_at > @now AND idle_expires_at > @now AND {HasValidCredentialSql}";
    private const string HasValidCredentialSql = """
        NOT EXISTS (
            SELECT 1 FROM api_token t WHERE t.id = subject AND (t.revoked_at IS NOT NULL OR t.expires_at <= @now))
        AND (account_stamp IS NULL OR account_stamp = (SELECT a.stamp FROM staff_account a WHERE a.id = subject))
        """;

    /// <summary>Adds a session, and deletes those that have expired.</summary>
    public async Task InsertAsync(
        StaffSession session,
        byte[] hash,
        ProviderLogin? login,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"""
            DELETE FROM console_session WHERE expires_at <= @now;
            INSERT INTO console_session ({Columns}, hash, id_token, provider_sid, auth_time, account_stamp)
            VALUES (@Id, @Subject, @Name, @scopes, @ExpiresAt, @IdleExpiresAt, @now, @Address, @Browser,
              @hash, @idToken, @Sid, @AuthTime, @AccountStamp)
            """,
            new
            {
                session.Id,
                session.Subject,
                session.Name,
                scopes = string.Join(' ', session.Scopes),
                session.ExpiresAt,
                session.IdleExpiresAt,
                session.Address,
                session.Browser,
                session.AccountStamp,
                hash,
                idToken = login is null ? null : cipher.Protect(SecretColumns.IdToken, login.IdToken),
                login?.Sid,
                login?.AuthTime,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <summary>
    /// Records that a login at the identity provider has been used, so that it cannot be replayed. The record is kept
    /// for one day. Returns false if the login was already used.
    /// </summary>
    public async Task<bool> TryUseLoginAsync(string subject, long authTime, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var inserted = await tables.WriteAsync<int>(
            """
            DELETE FROM used_login WHERE expires_at <= @now;
            INSERT INTO used_login (subject, auth_time, expires_at) VALUES (@subject, @authTime, @expiresAt)
            ON CONFLICT DO NOTHING RETURNING 1
            """,
            new
            {
                subject,
                authTime,
                expiresAt = now.AddDays(1),
                now,
            },
            cancellationToken
        );
        return !inserted.IsEmpty;
    }

    /// <summary>Postpones the session's idle timeout. Does nothing if the session has already ended.</summary>
    public async Task ExtendIdleTimeoutAsync(
        string id,
        DateTimeOffset idleExpiresAt,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"UPDATE console_session SET idle_expires_at = @idleExpiresAt WHERE id = @id AND {IsValidSql}",
            new
            {
                id,
                idleExpiresAt,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    public ValueTask<StaffSession?> FindAsync(byte[] hash, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"SELECT {ColumnsWithRoles} FROM console_session WHERE hash = @hash AND {IsValidSql}",
            new { hash, now = time.GetUtcNow() },
            (SessionRow row) => row.ToSession(),
            cancellationToken
        );

    /// <summary>Returns whether a session has been idle for too long, while its token or account is unchanged.</summary>
    public async Task<bool> IsIdleAsync(byte[] hash, CancellationToken cancellationToken)
    {
        var ids = await tables.ListAsync<string>(
            $"SELECT id FROM console_session WHERE hash = @hash AND idle_expires_at <= @now AND {HasValidCredentialSql}",
            new { hash, now = time.GetUtcNow() },
            cancellationToken
        );
        return !ids.IsEmpty;
    }

    public ValueTask<ImmutableArray<StaffSession>> FindValidAsync(
        IReadOnlyCollection<string> ids,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {ColumnsWithRoles} FROM console_session
            WHERE id IN {tables.JsonValuesSql("@ids")} AND {IsValidSql}
            """,
            new { ids = JsonSerializer.Serialize(ids), now = time.GetUtcNow() },
            (SessionRow row) => row.ToSession(),
            cancellationToken
        );

    public Task<ListPage<StaffSession>> ListAsync(ListQuery query, CancellationToken cancellationToken) =>
        ListWhereAsync(IsValidSql, subject: "", query, cancellationToken);

    public Task<ListPage<StaffSession>> ListBySubjectAsync(
        string subject,
        ListQuery query,
        CancellationToken cancellationToken
    ) => ListWhereAsync($"subject = @subject AND {IsValidSql}", subject, query, cancellationToken);

    /// <summary>Deletes the sessions and the records of used logins that have expired.</summary>
    public async Task DeleteExpiredAsync(CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM console_session WHERE expires_at <= @now; DELETE FROM used_login WHERE expires_at <= @now",
            new { now = time.GetUtcNow() },
            cancellationToken
        );

    public async Task<bool> DeleteAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM console_session WHERE id = @id",
            new { id = ColumnText.Truncate(id) },
            cancellationToken
        ) == 1;

    /// <summary>Deletes the sessions that a user opened with other scopes than these.</summary>
    public async Task DeleteWithOtherScopesAsync(
        string subject,
        IEnumerable<string> scopes,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            "DELETE FROM console_session WHERE subject = @subject AND scopes <> @scopes",
            new { subject, scopes = string.Join(' ', scopes) },
            cancellationToken
        );

    /// <summary>Deletes a session and returns its OpenID Connect ID token, or null if it has none.</summary>
    public async Task<string?> DeleteAndGetIdTokenAsync(string id, CancellationToken cancellationToken)
    {
        var tokens = await tables.WriteAsync<string?>(
            "DELETE FROM console_session WHERE id = @id RETURNING id_token",
            new { id },
            cancellationToken
        );
        return tokens is [{ } stored] ? cipher.Unprotect(SecretColumns.IdToken, stored) : null;
    }

    /// <summary>Deletes and returns the sessions of a user who logged out at the identity provider.</summary>
    /// <remarks>
    /// If both the logout and a session have a provider session id (<paramref name="sid"/>), the session ends if the
    /// ids are equal. Otherwise it ends if it belongs to the same user and began no later than
    /// <paramref name="logoutTime"/>. The time check prevents a replayed logout from ending a newer session.
    /// </remarks>
    /// <param name="subject">The user who logged out, or empty if the provider did not say.</param>
    /// <param name="sid">The provider's session id, or empty.</param>
    /// <param name="logoutTime">When the user logged out, in Unix seconds on the provider's clock.</param>
    public async ValueTask<ImmutableArray<StaffSession>> DeleteByProviderLogoutAsync(
        string subject,
        string sid,
        long logoutTime,
        CancellationToken cancellationToken
    )
    {
        var deleted = await tables.WriteAsync<SessionRow>(
            $"""
            DELETE FROM console_session
            WHERE (provider_sid = @sid AND (@subject = '' OR subject = @subject))
               OR (subject = @subject AND (@sid = '' OR provider_sid IS NULL) AND coalesce(auth_time, 0) <= @logoutTime)
            RETURNING {Columns}, CAST(NULL AS text) AS roles
            """,
            new
            {
                subject,
                sid,
                logoutTime,
            },
            cancellationToken
        );
        return [.. deleted.Select(row => row.ToSession())];
    }

    private Task<ListPage<StaffSession>> ListWhereAsync(
        string condition,
        string subject,
        ListQuery query,
        CancellationToken cancellationToken
    ) =>
        tables.PageAsync(
            new(ColumnsWithRoles, "console_session", "expires_at DESC, id")
            {
                Where = condition,
                TextSearchSql = "name",
            },
            query,
            new { subject, now = time.GetUtcNow() },
            (SessionRow row) => row.ToSession(),
            cancellationToken
        );

    private sealed record SessionRow(
        string Id,
        string Subject,
        string Name,
        string Scopes,
        DateTimeOffset ExpiresAt,
        DateTimeOffset IdleExpiresAt,
        DateTimeOffset? StartedAt,
        string? Address,
        string? Browser,
        string? Roles
    )
    {
        public StaffSession ToSession() =>
            new(Id, Subject, Name, Scopes.Split(' ', StringSplitOptions.RemoveEmptyEntries), ExpiresAt, IdleExpiresAt)
            {
                StartedAt = StartedAt,
                Address = Address,
                Browser = Browser,
                Roles = ColumnTypes.FromJsonOrNull<RoleAssignment[]>(Roles),
            };
    }
}
