using System.Runtime.InteropServices;

namespace Actors.Storage;

/// <summary>
/// Stores API tokens. Only the hash of each secret is stored, except for a <see cref="SigningKey"/>, whose secret is
/// also stored, and encrypted if <c>Secrets:Key</c> is set.
/// </summary>
public sealed class TokenStore(Tables tables, SecretCipher cipher, TimeProvider time)
{
    /// <summary>The most active tokens with the same <see cref="ApiToken.Orig"/>.</summary>
    public const int MaxSigningKeysPerOrig = 10;

    private const string Columns = "id, name, scopes, hash, created_at, revoked_at, expires_at, created_by, orig";
    private const string ValueParameters =
        "@Id, @Name, @Scopes, @Hash, @CreatedAt, @RevokedAt, @ExpiresAt, @CreatedBy, @Orig";
    private const string ActiveWithScopeSql =
        "revoked_at IS NULL AND (expires_at IS NULL OR expires_at > @now) "
        + "AND replace(' ' || scopes || ' ', ' ' || @scope || ' ', '') <> ' ' || scopes || ' '";

    public bool EncryptsSigningKeys => cipher.IsEncrypting;

    /// <summary>Adds a token. Returns false if its id or hash already exists.</summary>
    public async ValueTask<bool> InsertAsync(ApiToken token, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"INSERT INTO api_token ({Columns}) VALUES ({ValueParameters}) ON CONFLICT DO NOTHING",
            ToParameters(token),
            cancellationToken
        ) == 1;

    /// <summary>Adds a token that signs URLs. Returns false if its id or hash already exists.</summary>
    public async ValueTask<bool> InsertSigningKeyAsync(SigningKey key, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            INSERT INTO api_token ({Columns}, signing_secret) VALUES ({ValueParameters}, @signingSecret)
            ON CONFLICT DO NOTHING
            """,
            ToParameters(key.Token, signingSecret: cipher.Protect(SecretColumns.SigningSecret, key.Secret)),
            cancellationToken
        ) == 1;

    /// <summary>Returns the active signing keys of a site, newest first.</summary>
    public ValueTask<ImmutableArray<SigningKey>> ListSigningKeysAsync(
        string orig,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {Columns}, used_at, used_for, signing_secret FROM api_token
            WHERE orig = @orig AND signing_secret IS NOT NULL
              AND revoked_at IS NULL AND (expires_at IS NULL OR expires_at > @now)
            ORDER BY created_at DESC, id LIMIT {MaxSigningKeysPerOrig}
            """,
            new { orig, now = time.GetUtcNow() },
            (SigningKeyRow row) =>
                new SigningKey(row.ToToken(), cipher.Unprotect(SecretColumns.SigningSecret, row.SigningSecret)),
            cancellationToken
        );

    /// <summary>Returns a token's <see cref="ApiToken.Orig"/>, or null if it has none or does not exist.</summary>
    public ValueTask<string?> FindOrigAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync<string>(
            "SELECT orig FROM api_token WHERE id = @id AND orig IS NOT NULL",
            new { id },
            cancellationToken
        );

    /// <summary>
    /// Records the nonce of a signed URL. Returns false if it was used before. Of several concurrent calls from any
    /// processes, only one succeeds.
    /// </summary>
    public async ValueTask<bool> TryUseNonceAsync(
        string orig,
        string nonce,
        DateTimeOffset expiresAt,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            "INSERT INTO used_nonce (orig, nonce, expires_at) VALUES (@orig, @nonce, @expiresAt) "
                + "ON CONFLICT DO NOTHING",
            new
            {
                orig,
                nonce,
                expiresAt,
            },
            cancellationToken
        ) == 1;

    public async Task DeleteExpiredNoncesAsync(CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM used_nonce WHERE expires_at <= @now",
            new { now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>
    /// Adds a token only if no active token has the given scope, and returns whether it was added. At most one of
    /// several concurrent calls succeeds.
    /// </summary>
    public async ValueTask<bool> InsertIfNoneHasScopeAsync(
        ApiToken token,
        string scope,
        CancellationToken cancellationToken
    )
    {
        var inserted = await tables.WriteAsync<int>(
            $"{tables.AdvisoryLockSql(AdvisoryLock.FirstToken)} INSERT INTO api_token ({Columns}) SELECT {ValueParameters} "
                + $"WHERE NOT EXISTS (SELECT 1 FROM api_token WHERE {ActiveWithScopeSql}) ON CONFLICT DO NOTHING RETURNING 1",
            ToParameters(token, scope),
            cancellationToken
        );
        return !inserted.IsEmpty;
    }

    public ValueTask<ApiToken?> FindByHashAsync(ReadOnlyMemory<byte> hash, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"SELECT {Columns}, used_at, used_for FROM api_token WHERE hash = @hash",
            new { hash = hash.ToArray() },
            (TokenRow row) => row.ToToken(),
            cancellationToken
        );

    public ValueTask<ImmutableArray<ApiToken>> ListAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"SELECT {Columns}, used_at, used_for FROM api_token ORDER BY created_at, id",
            parameters: null,
            (TokenRow row) => row.ToToken(),
            cancellationToken
        );

    /// <summary>Returns the used tokens that expire within a period and are not revoked, soonest first.</summary>
    public ValueTask<ImmutableArray<ApiToken>> ListExpiringAsync(
        DateTimeOffset from,
        DateTimeOffset until,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {Columns}, used_at, used_for FROM api_token
            WHERE revoked_at IS NULL AND used_at IS NOT NULL AND expires_at BETWEEN @from AND @until
            ORDER BY expires_at, id LIMIT 100
            """,
            new { from, until },
            (TokenRow row) => row.ToToken(),
            cancellationToken
        );

    /// <summary>Revokes a token. Returns false if it does not exist or is already revoked.</summary>
    public async ValueTask<bool> RevokeAsync(string id, DateTimeOffset at, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE api_token SET revoked_at = @at, signing_secret = NULL WHERE id = @id AND revoked_at IS NULL",
            new { id, at },
            cancellationToken
        ) == 1;

    public async ValueTask<bool> RenameAsync(string id, string name, CancellationToken cancellationToken) =>
        await tables.WriteAsync("UPDATE api_token SET name = @name WHERE id = @id", new { id, name }, cancellationToken)
        == 1;

    /// <summary>
    /// Removes the personal fields of tokens that were revoked or expired before a given time. Their ids become
    /// their names.
    /// </summary>
    public async Task AnonymizeInactiveAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            UPDATE api_token SET name = id, created_by = NULL, used_for = NULL
            WHERE (revoked_at < @before OR expires_at < @before)
              AND (name <> id OR created_by IS NOT NULL OR used_for IS NOT NULL)
            """,
            new { before },
            cancellationToken
        );

    /// <summary>Returns when a token expires, or null if it never expires or does not exist.</summary>
    public ValueTask<DateTimeOffset?> FindExpiryAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            "SELECT expires_at FROM api_token WHERE id = @id",
            new { id },
            cancellationToken
        );

    /// <summary>Returns the ids in <paramref name="ids"/> whose tokens are revoked or expired.</summary>
    public ValueTask<ImmutableArray<string>> FindInactiveIdsAsync(
        IReadOnlyCollection<string> ids,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            $"SELECT id FROM api_token WHERE (revoked_at IS NOT NULL OR expires_at <= @now) "
                + $"AND id IN {tables.JsonValuesSql("@ids")}",
            new { ids = JsonSerializer.Serialize(ids), now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>
    /// Records the time and the request of a token's last use, unless a later use is already recorded.
    /// </summary>
    public async Task RecordUseAsync(
        string id,
        DateTimeOffset at,
        string usedFor,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            "UPDATE api_token SET used_at = @at, used_for = @usedFor "
                + "WHERE id = @id AND (used_at IS NULL OR used_at <= @at)",
            new
            {
                id,
                at,
                usedFor = ColumnText.Truncate(usedFor),
            },
            cancellationToken
        );

    public ValueTask<int> CountActiveAsync(string scope, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            $"SELECT count(*) FROM api_token WHERE {ActiveWithScopeSql}",
            new { scope, now = time.GetUtcNow() },
            cancellationToken
        );

    private object ToParameters(ApiToken token, string? scope = null, string? signingSecret = null) =>
        new
        {
            token.Id,
            token.Name,
            Scopes = string.Join(' ', token.Scopes),
            Hash = token.Hash.ToArray(),
            token.CreatedAt,
            token.RevokedAt,
            ExpiresAt = ColumnTypes.ToTicks(token.ExpiresAt),
            token.CreatedBy,
            token.Orig,
            signingSecret,
            scope,
            now = time.GetUtcNow(),
        };

    private record TokenRow
    {
        public required string Id { get; init; }

        public required string Name { get; init; }

        public required string Scopes { get; init; }

        public required byte[] Hash { get; init; }

        public required DateTimeOffset CreatedAt { get; init; }

        public required DateTimeOffset? RevokedAt { get; init; }

        public required DateTimeOffset? ExpiresAt { get; init; }

        public required string? CreatedBy { get; init; }

        public required DateTimeOffset? UsedAt { get; init; }

        public required string? UsedFor { get; init; }

        public required string? Orig { get; init; }

        public ApiToken ToToken() =>
            new(
                Id,
                Name,
                [.. Scopes.Split(' ', StringSplitOptions.RemoveEmptyEntries)],
                ImmutableCollectionsMarshal.AsImmutableArray(Hash),
                CreatedAt,
                RevokedAt,
                ExpiresAt,
                CreatedBy,
                UsedAt,
                UsedFor,
                Orig
            );
    }

    private sealed record SigningKeyRow : TokenRow
    {
        public required string SigningSecret { get; init; }
    }
}
