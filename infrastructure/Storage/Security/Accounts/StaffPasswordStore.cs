namespace Actors.Storage;

/// <summary>Sets the passwords of staff accounts, and locks a password after too many wrong attempts.</summary>
public sealed class StaffPasswordStore(Tables tables, TimeProvider time)
{
    /// <summary>The number of consecutive wrong passwords that locks an account's password.</summary>
    public const int MaxFailures = 10;
    public const int LockoutMinutes = 15;

    /// <summary>
    /// Uses a link to set the password. It removes the account's links, sessions and passkeys, and the links that it
    /// issued, because an intruder may have added them.
    /// </summary>
    /// <param name="changed">The account with its new password hash and a new stamp.</param>
    /// <returns>False if the link is not valid for this account.</returns>
    public Task<bool> TryUseLinkAsync(StaffAccount changed, byte[] hash, CancellationToken cancellationToken) =>
        StaffAccountSql.TryWriteAsync(
            tables,
            $"""
            UPDATE staff_account SET password_hash = @PasswordHash, stamp = @stamp, failures = 0, locked_until = NULL,
              mail_failed = FALSE
            WHERE id = @id AND deactivated_at IS NULL
              AND EXISTS (SELECT 1 FROM staff_link l
                          WHERE l.hash = @hash AND l.account_id = @id AND {StaffAccountSql.IsValidLink});
            DELETE FROM staff_link WHERE (account_id = @id OR issued_by = @id) AND {StaffAccountSql.HasStamp};
            DELETE FROM staff_passkey WHERE account_id = @id AND {StaffAccountSql.HasStamp};
            DELETE FROM staff_challenge WHERE account_id = @id AND {StaffAccountSql.HasStamp};
            DELETE FROM console_session WHERE subject = @id AND {StaffAccountSql.HasStamp};
            {StaffAccountSql.SelectIfStamped}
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
        StaffAccountSql.TryWriteAsync(
            tables,
            $"""
            UPDATE staff_account SET password_hash = @passwordHash, stamp = @stamp, mail_failed = FALSE
            WHERE id = @id AND stamp = @oldStamp;
            DELETE FROM staff_link WHERE account_id = @id AND {StaffAccountSql.HasStamp};
            DELETE FROM staff_link WHERE issued_by = @id AND NOT @keepPasskeysAndLinks AND {StaffAccountSql.HasStamp};
            DELETE FROM staff_passkey
            WHERE account_id = @id AND NOT @keepPasskeysAndLinks AND {StaffAccountSql.HasStamp};
            DELETE FROM staff_challenge WHERE account_id = @id AND {StaffAccountSql.HasStamp};
            DELETE FROM console_session WHERE subject = @id AND id <> @keptSessionId AND {StaffAccountSql.HasStamp};
            UPDATE console_session SET account_stamp = @stamp
            WHERE id = @keptSessionId AND account_stamp = @oldStamp AND {StaffAccountSql.HasStamp};
            {StaffAccountSql.SelectIfStamped}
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
            WHERE id = @id AND {StaffAccountSql.IsActive} AND (locked_until IS NULL OR locked_until <= @now)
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
}
