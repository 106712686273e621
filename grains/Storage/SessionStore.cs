using System.Data.Common;

namespace Actors.Storage;

/// <summary>Sessions of the console. One is valid until it expires, is idle, is deleted, or the token it was opened with ends.</summary>
internal sealed class SessionStore(Tables tables, TimeProvider time)
{
    private const string Columns = "id, subject, name, scopes, expires_at, idle_expires_at";
    private const string Valid =
        """
        expires_at > @now
        AND (idle_expires_at IS NULL OR idle_expires_at > @now)
        AND NOT EXISTS (
            SELECT 1 FROM api_token t WHERE t.id = subject AND (t.revoked_at IS NOT NULL OR t.expires_at <= @now))
        """;

    /// <summary>Adds a session, and deletes those that have expired.</summary>
    public async Task InsertAsync(StaffSession session, byte[] hash, CancellationToken cancellationToken) => await tables.WriteAsync(
        $"""
        DELETE FROM console_session WHERE expires_at <= @now;
        INSERT INTO console_session ({Columns}, hash)
        VALUES (@Id, @Subject, @Name, @scopes, @ExpiresAt, @idleExpiresAt, @hash)
        """,
        new
        {
            session.Id,
            session.Subject,
            session.Name,
            scopes = string.Join(' ', session.Scopes),
            session.ExpiresAt,
            idleExpiresAt = ColumnTypes.Number(session.IdleExpiresAt),
            hash,
            now = time.GetUtcNow(),
        },
        cancellationToken);

    /// <summary>Postpones the idle expiry. A session that has already ended stays ended.</summary>
    public async Task ExtendAsync(string id, DateTimeOffset idleExpiresAt, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"UPDATE console_session SET idle_expires_at = @idleExpiresAt WHERE id = @id AND {Valid}",
            new { id, idleExpiresAt, now = time.GetUtcNow() },
            cancellationToken);

    public ValueTask<StaffSession?> FindAsync(byte[] hash, CancellationToken cancellationToken) => tables.FindAsync(
        $"SELECT {Columns} FROM console_session WHERE hash = @hash AND {Valid}", new { hash, now = time.GetUtcNow() }, Read, cancellationToken);

    public ValueTask<ImmutableArray<string>> FindValidAsync(IReadOnlyCollection<string> ids, CancellationToken cancellationToken) => tables.ListAsync(
        $"SELECT id FROM console_session WHERE id IN {tables.Each("@ids")} AND {Valid}",
        new { ids = JsonSerializer.Serialize(ids), now = time.GetUtcNow() }, row => row.GetString(0), cancellationToken);

    public Task<ListPage<StaffSession>> ListAsync(ListQuery query, CancellationToken cancellationToken) => tables.PageAsync(
        new(Columns, "console_session", "expires_at DESC, id") { Where = Valid, SearchText = "name" },
        query, new { now = time.GetUtcNow() }, Read, cancellationToken);

    public async Task<bool> DeleteAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM console_session WHERE id = @id", new { id = ColumnText.Cut(id) }, cancellationToken) == 1;

    private static StaffSession Read(DbDataReader row) =>
        new(row.GetString(0), row.GetString(1), row.GetString(2), row.GetString(3).Split(' '), row.Time(4),
            row.TimeOrNull(5));
}

/// <summary>A browser that is signed in at the console.</summary>
/// <param name="Id">The session's public id.</param>
/// <param name="Subject">The id of the token it was opened with, or <c>oidc:</c> and the person's id at the provider.</param>
/// <param name="Name">The token's or the person's name.</param>
/// <param name="Scopes">What it may do.</param>
/// <param name="ExpiresAt">When it ends by itself.</param>
/// <param name="IdleExpiresAt">When it ends unless its user is active before then.</param>
public sealed record StaffSession(
    string Id, string Subject, string Name, IReadOnlyList<string> Scopes, DateTimeOffset ExpiresAt,
    DateTimeOffset? IdleExpiresAt = null);
