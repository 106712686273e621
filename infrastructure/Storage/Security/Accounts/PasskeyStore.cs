namespace Actors.Storage;

/// <summary>Stores the passkeys of staff accounts, and the challenges that browsers have yet to answer.</summary>
public sealed class PasskeyStore(Tables tables, TimeProvider time)
{
    public const int MaxPasskeysPerAccount = 10;
    public const int MaxSignInChallenges = 10_000;
    private const int MaxChallengesPerAccount = 10;
    private const string Columns = "id, account_id, name, credential, created_at, used_at";

    public static string GetId(byte[] credentialId) => Convert.ToHexStringLower(SHA256.HashData(credentialId));

    public ValueTask<StaffPasskey?> FindAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync<StaffPasskey>(
            $"SELECT {Columns} FROM staff_passkey WHERE id = @id",
            new { id },
            cancellationToken
        );

    public ValueTask<ImmutableArray<StaffPasskey>> ListAsync(string accountId, CancellationToken cancellationToken) =>
        tables.ListAsync<StaffPasskey>(
            $"SELECT {Columns} FROM staff_passkey WHERE account_id = @accountId ORDER BY created_at, id",
            new { accountId },
            cancellationToken
        );

    /// <summary>Adds a passkey to an account that still has this stamp.</summary>
    /// <returns>False if the stamp has changed, the passkey exists, or the account has too many.</returns>
    public async Task<bool> TryAddAsync(StaffPasskey passkey, string stamp, CancellationToken cancellationToken)
    {
        var added = await tables.WriteAsync<string>(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.StaffAccounts)}
            INSERT INTO staff_passkey (id, account_id, name, credential, created_at)
            SELECT @passkeyId, @id, @Name, @Credential, @CreatedAt
            WHERE {StaffAccountSql.HasStamp}
              AND (SELECT count(*) FROM staff_passkey WHERE account_id = @id) < @limit
            ON CONFLICT DO NOTHING RETURNING id
            """,
            new
            {
                passkeyId = passkey.Id,
                id = passkey.AccountId,
                passkey.Name,
                passkey.Credential,
                passkey.CreatedAt,
                stamp,
                limit = MaxPasskeysPerAccount,
            },
            cancellationToken
        );
        return !added.IsEmpty;
    }

    /// <summary>Stores a passkey's new signature counter. Returns false if the passkey has been removed.</summary>
    public async Task<bool> TryRecordUseAsync(string id, string credential, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE staff_passkey SET credential = @credential, used_at = @now WHERE id = @id",
            new
            {
                id,
                credential,
                now = time.GetUtcNow(),
            },
            cancellationToken
        ) == 1;

    public async Task<bool> TryRenameAsync(
        string accountId,
        string id,
        string name,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            "UPDATE staff_passkey SET name = @name WHERE id = @id AND account_id = @accountId",
            new
            {
                accountId,
                id,
                name,
            },
            cancellationToken
        ) == 1;

    public async Task<bool> TryDeleteAsync(string accountId, string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM staff_passkey WHERE id = @id AND account_id = @accountId",
            new { accountId, id },
            cancellationToken
        ) == 1;

    /// <summary>
    /// Stores a challenge, and deletes the oldest ones above the limit. Sign-ins share one limit and each account has
    /// its own, so anonymous clients cannot displace the challenge of an account that adds a passkey.
    /// </summary>
    /// <param name="accountId">The account that adds a passkey, or empty for a sign-in.</param>
    public async Task AddChallengeAsync(
        string id,
        string accountId,
        string state,
        DateTimeOffset expiresAt,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            """
            DELETE FROM staff_challenge WHERE expires_at <= @now;
            DELETE FROM staff_challenge WHERE id IN (
              SELECT id FROM staff_challenge WHERE account_id = @accountId
              ORDER BY expires_at DESC LIMIT 100 OFFSET @kept);
            INSERT INTO staff_challenge (id, account_id, state, expires_at) VALUES (@id, @accountId, @state, @expiresAt)
            """,
            new
            {
                id,
                accountId,
                state,
                expiresAt,
                kept = (accountId is "" ? MaxSignInChallenges : MaxChallengesPerAccount) - 1,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <summary>Deletes a challenge and returns its state. Returns null if it is unknown, used or expired.</summary>
    /// <param name="accountId">The account that adds a passkey, or empty for a sign-in.</param>
    public async Task<string?> TakeChallengeAsync(string id, string accountId, CancellationToken cancellationToken)
    {
        var states = await tables.WriteAsync<string>(
            """
            DELETE FROM staff_challenge WHERE id = @id AND account_id = @accountId AND expires_at > @now
            RETURNING state
            """,
            new
            {
                id = ColumnText.Truncate(id),
                accountId,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );
        return states.FirstOrDefault();
    }

    public async Task DeleteExpiredChallengesAsync(CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM staff_challenge WHERE expires_at <= @now",
            new { now = time.GetUtcNow() },
            cancellationToken
        );
}
