using System.Runtime.InteropServices;

namespace Actors.Storage;

/// <summary>Stores API tokens. Only the hash of each secret is stored.</summary>
public sealed class TokenStore(Tables tables, TimeProvider time)
{
    private const string Columns = "id, name, scopes, hash, created_at, revoked_at, expires_at, created_by";
    private const string ValueParameters = "@Id, @Name, @Scopes, @Hash, @CreatedAt, @RevokedAt, @ExpiresAt, @CreatedBy";
    private const string ActiveWithScopeSql =
        "revoked_at IS NULL AND (expires_at IS NULL OR expires_at > @now) "
        + "AND replace(' ' || scopes || ' ', ' ' || @scope || ' ', '') <> ' ' || scopes || ' '";
    private const int FirstTokenLockId = 1;

    /// <summary>Adds a token. Returns false if its id or hash already exists.</summary>
    public async ValueTask<bool> InsertAsync(ApiToken token, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"INSERT INTO api_token ({Columns}) VALUES ({ValueParameters}) ON CONFLICT DO NOTHING",
            ToParameters(token),
            cancellationToken
        ) == 1;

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
            $"{tables.AdvisoryLockSql(FirstTokenLockId)} INSERT INTO api_token ({Columns}) SELECT {ValueParameters} "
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

    /// <summary>Revokes a token. Returns false if it does not exist or is already revoked.</summary>
    public async ValueTask<bool> RevokeAsync(string id, DateTimeOffset at, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE api_token SET revoked_at = @at WHERE id = @id AND revoked_at IS NULL",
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

    private object ToParameters(ApiToken token, string? scope = null) =>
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
            scope,
            now = time.GetUtcNow(),
        };

    private sealed record TokenRow(
        string Id,
        string Name,
        string Scopes,
        byte[] Hash,
        DateTimeOffset CreatedAt,
        DateTimeOffset? RevokedAt,
        DateTimeOffset? ExpiresAt,
        string? CreatedBy,
        DateTimeOffset? UsedAt,
        string? UsedFor
    )
    {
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
                UsedFor
            );
    }
}
