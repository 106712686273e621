namespace Actors.Storage;

/// <summary>The SQL that the stores of staff accounts, links, passwords and passkeys share.</summary>
/// <remarks>
/// Each command checks its conditions in SQL and writes only its own columns, so concurrent requests cannot undo each
/// other. Commands that depend on other rows share one lock.
/// </remarks>
internal static class StaffAccountSql
{
    /// <summary>True if the account <c>@id</c> has the stamp <c>@stamp</c>.</summary>
    public const string HasStamp = "EXISTS (SELECT 1 FROM staff_account WHERE id = @id AND stamp = @stamp)";

    public const string IsActive = "password_hash IS NOT NULL AND deactivated_at IS NULL";

    public const string IsLastAdmin = $"""
        (is_admin AND {IsActive}
         AND NOT EXISTS (SELECT 1 FROM staff_account other WHERE other.id <> @id AND is_admin AND {IsActive}))
        """;

    public const string IsValidSetupLink = """
        EXISTS (SELECT 1 FROM staff_link WHERE hash = @hash AND account_id = '' AND expires_at > @now)
        AND NOT EXISTS (SELECT 1 FROM staff_account)
        """;

    /// <summary>True if the link <c>l</c> has not expired, and its issuer has not lost access.</summary>
    public const string IsValidLink = $"""
        (l.expires_at > @now
         AND NOT EXISTS (SELECT 1 FROM api_token t
                         WHERE t.id = l.issued_by AND (t.revoked_at IS NOT NULL OR t.expires_at <= @now))
         AND (l.issued_by NOT LIKE '{StaffAccount.IdPrefix}%'
              OR EXISTS (SELECT 1 FROM staff_account issuer
                         WHERE issuer.id = l.issued_by AND issuer.deactivated_at IS NULL
                           AND issuer.admin_until > @now)))
        """;

    public const string SelectIfStamped = "SELECT id FROM staff_account WHERE id = @id AND stamp = @stamp";

    public static string Lock(Tables tables) => tables.AdvisoryLockSql(AdvisoryLock.StaffAccounts);

    public static ValueTask<StaffAccount?> FindAsync(
        Tables tables,
        string condition,
        object parameters,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync(
            $"SELECT {StaffAccountRow.Columns} FROM staff_account WHERE {condition}",
            parameters,
            (StaffAccountRow row) => row.ToAccount(),
            cancellationToken
        );

    /// <summary>Runs statements under the lock, and returns whether the last one returned a row.</summary>
    public static async Task<bool> TryWriteAsync(
        Tables tables,
        string sql,
        object parameters,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.WriteAsync<string>($"{Lock(tables)} {sql}", parameters, cancellationToken);
        return !rows.IsEmpty;
    }
}
