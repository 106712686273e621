using Actors.Mail;

namespace Actors.Storage;

/// <summary>Stores the one-time links that set a staff member's password, or create the first administrator.</summary>
public sealed class StaffLinkStore(Tables tables, TimeProvider time)
{
    /// <summary>Returns the account of a link that is unused and still valid, or null.</summary>
    public ValueTask<StaffAccount?> FindByLinkAsync(byte[] hash, CancellationToken cancellationToken) =>
        StaffAccountSql.FindAsync(
            tables,
            $"id IN (SELECT l.account_id FROM staff_link l WHERE l.hash = @hash AND {StaffAccountSql.IsValidLink})",
            new { hash, now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>Adds a link that creates the first administrator. Returns false if an account exists.</summary>
    public Task<bool> TryAddSetupLinkAsync(StaffLink link, CancellationToken cancellationToken) =>
        StaffAccountSql.TryWriteAsync(
            tables,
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
            $"SELECT 1 WHERE {StaffAccountSql.IsValidSetupLink}",
            new { hash, now = time.GetUtcNow() },
            cancellationToken
        ) == 1;

    /// <summary>Replaces an account's links. Returns false if the account is unknown or deactivated.</summary>
    public Task<bool> TryReplaceLinksAsync(string id, StaffLink link, CancellationToken cancellationToken) =>
        StaffAccountSql.TryWriteAsync(
            tables,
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
        StaffAccountSql.TryWriteAsync(
            tables,
            $"""
            INSERT INTO staff_link (hash, account_id, created_at, expires_at)
            SELECT @Hash, id, @now, @ExpiresAt FROM staff_account
            WHERE id = @id AND {StaffAccountSql.IsActive}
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

    /// <summary>Deletes invalid links, and the sent emails with links, which hold the secrets in clear.</summary>
    public async Task DeleteSpentLinksAsync(CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            [
                new(
                    $"""
                    DELETE FROM staff_link
                    WHERE hash IN (SELECT l.hash FROM staff_link l WHERE NOT {StaffAccountSql.IsValidLink})
                    """,
                    new { now = time.GetUtcNow() }
                ),
                MailStatements.DeleteByPrefix(StaffLink.MailIdPrefix, MailState.Sent),
            ],
            cancellationToken
        );
}
