namespace Actors.Storage;

/// <summary>Deletes staff accounts with their credentials, for an erasure or at the end of their retention.</summary>
public sealed class StaffAccountDeleter(
    Tables tables,
    StaffAccountStore accounts,
    FormerStaff formerStaff,
    TimeProvider time
)
{
    /// <summary>Deletes an account with its credentials, and removes its name from tokens that it created.</summary>
    /// <returns>False if the account is the last administrator and was kept. True for an unknown account.</returns>
    public async Task<bool> TryDeleteAsync(string id, CancellationToken cancellationToken)
    {
        var isKept = await StaffAccountSql.TryWriteAsync(
            tables,
            $"""
            {GetDeleteSql($"NOT {StaffAccountSql.IsLastAdmin}")}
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
                $"{StaffAccountSql.Lock(tables)} {GetDeleteSql(condition)}",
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
        await accounts.FindAsync(id, cancellationToken) is { } account
            ? await formerStaff.HashAsync(account.Email, cancellationToken)
            : "";
}
