using System.Data.Common;

namespace Actors.Webhooks;

/// <summary>The registered hooks. Changes return false for a hook that is not there.</summary>
internal sealed class WebhookStore(Tables tables)
{
    public const int MaxHooks = 20;

    /// <summary>After a change by the staff the hook is tried at once, and an attempt that was under way no longer counts against it.</summary>
    /// <remarks>One that failures switched off keeps them, and so its warning, until the staff switches it.</remarks>
    public const string Restart =
        "version = version + 1, failures = CASE WHEN enabled THEN 0 ELSE failures END, retry_at = NULL";

    private const int Adding = 16;
    private const string Select =
        "SELECT id, name, url, events, email, secret, site, tally_cursor, enabled, version, failures, retry_at FROM webhook";

    public ValueTask<ImmutableArray<Webhook>> ListAsync(CancellationToken cancellationToken) =>
        tables.ListAsync($"{Select} ORDER BY name, id", parameters: null, Read, cancellationToken);

    public ValueTask<Webhook?> FindAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync($"{Select} WHERE id = @id", new { id = ColumnText.Cut(id) }, Read, cancellationToken);

    /// <summary>Adds a hook, which gets the events from now on; false when one has its name, or there are too many.</summary>
    public async Task<bool> AddAsync(Webhook hook, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            {tables.OneAtATime(Adding)} INSERT INTO webhook (id, name, url, events, email, secret, site, tally_cursor)
            SELECT @Id, @Name, @Url, @Events, @Email, @Secret, @Site, ({LogHead.Log.Find})
            WHERE (SELECT count(*) FROM webhook) < {MaxHooks} AND NOT EXISTS (SELECT 1 FROM webhook WHERE name = @Name)
            """,
            hook,
            cancellationToken
        ) > 0;

    /// <summary>A hook that did not follow the log of scans begins at its end.</summary>
    public Task<bool> UpdateAsync(Webhook hook, CancellationToken cancellationToken) =>
        ChangeAsync(
            $"""
            name = @Name, url = @Url, events = @Events, email = @Email,
            tally_cursor = CASE WHEN events LIKE '%tally.%' THEN tally_cursor ELSE ({LogHead.Log.Find}) END
            """,
            hook,
            cancellationToken
        );

    public async Task<bool> SetEnabledAsync(string id, bool enabled, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE webhook SET enabled = @enabled, version = version + 1, failures = 0, retry_at = NULL WHERE id = @id",
            new { id, enabled },
            cancellationToken
        ) > 0;

    public Task<bool> SetSecretAsync(string id, string secret, CancellationToken cancellationToken) =>
        ChangeAsync("secret = @secret", new { Id = id, secret }, cancellationToken);

    public async Task<bool> RestartAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync($"UPDATE webhook SET {Restart} WHERE id = @id", new { id }, cancellationToken) > 0;

    /// <summary>Stores the failures of a hook and whether it is on, unless the staff changed it meanwhile.</summary>
    public async Task SetFailuresAsync(Webhook hook, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE webhook SET failures = @Failures, retry_at = CAST(@retryAt AS bigint), enabled = @Enabled WHERE id = @Id AND version = @Version",
            new
            {
                hook.Id,
                hook.Version,
                hook.Failures,
                hook.Enabled,
                retryAt = ColumnTypes.Number(hook.RetryAt),
            },
            cancellationToken
        );

    /// <summary>Deletes a hook, then its deliveries; retention takes those that a crash leaves behind.</summary>
    public async Task<bool> DeleteAsync(string id, CancellationToken cancellationToken)
    {
        var deleted = await tables.WriteAsync("DELETE FROM webhook WHERE id = @id", new { id }, cancellationToken);
        await Tables.DeleteInStepsAsync(limit =>
            tables.WriteAsync(
                "DELETE FROM webhook_delivery WHERE place IN (SELECT place FROM webhook_delivery WHERE hook = @id LIMIT @limit)",
                new { id, limit },
                CancellationToken.None
            )
        );
        return deleted > 0;
    }

    private async Task<bool> ChangeAsync(string assignments, object parameters, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"UPDATE webhook SET {assignments}, {Restart} WHERE id = @Id",
            parameters,
            cancellationToken
        ) > 0;

    private static Webhook Read(DbDataReader row) =>
        new(
            row.GetString(0),
            row.GetString(1),
            row.GetString(2),
            row.GetString(3),
            row.GetString(4),
            row.GetString(5),
            row.GetString(6),
            row.GetInt64(7),
            row.GetBoolean(8),
            row.GetInt32(9),
            row.GetInt32(10),
            row.TimeOrNull(11)
        );
}

/// <summary>A row of the table <c>webhook</c>, whose script explains the columns.</summary>
internal sealed record Webhook(
    string Id,
    string Name,
    string Url,
    string Events,
    string Email,
    string Secret,
    string Site,
    long TallyCursor = 0,
    bool Enabled = true,
    int Version = 0,
    int Failures = 0,
    DateTimeOffset? RetryAt = null
)
{
    public bool FollowsScans => Events.Contains("tally.", StringComparison.Ordinal);
}
