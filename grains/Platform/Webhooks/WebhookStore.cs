namespace Actors.Webhooks;

/// <summary>Stores the registered webhooks. Update methods return false if the webhook does not exist.</summary>
public sealed class WebhookStore(Tables tables, SecretCipher cipher, IWebhookFeed? feed = null)
{
    public const int MaxWebhooks = 20;

    /// <summary>
    /// The SQL <c>SET</c> assignments that reset a webhook's backoff after a change by staff, so that delivery is
    /// retried immediately. They also increment the version. If an attempt that started before the change then fails,
    /// <see cref="SaveRetryStateAsync"/> ignores the failure.
    /// </summary>
    /// <remarks>
    /// If a webhook was disabled automatically, its failure count is kept so that the console can show a warning. The
    /// count is cleared when staff explicitly switch the webhook on or off.
    /// </remarks>
    public const string ResetBackoffSql =
        "version = version + 1, failures = CASE WHEN enabled THEN 0 ELSE failures END, retry_at = NULL";

    private const string SelectWebhooksSql = """
        SELECT id, name, url, events, email, secret, site, enabled, version, failures, retry_at,
          previous_secret, previous_secret_expires_at
        FROM webhook
        """;

    public ValueTask<ImmutableArray<Webhook>> ListAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<Webhook, Webhook>(
            $"{SelectWebhooksSql} ORDER BY name, id",
            parameters: null,
            Unprotect,
            cancellationToken
        );

    public ValueTask<Webhook?> FindAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync<Webhook, Webhook>(
            $"{SelectWebhooksSql} WHERE id = @id",
            new { id = ColumnText.Truncate(id) },
            Unprotect,
            cancellationToken
        );

    /// <summary>Adds a webhook, which receives only future events.</summary>
    /// <returns>False if the name is taken or the maximum number of webhooks is reached.</returns>
    public async Task<bool> AddAsync(Webhook hook, CancellationToken cancellationToken)
    {
        var canAddSql =
            $"(SELECT count(*) FROM webhook) < {MaxWebhooks} AND NOT EXISTS (SELECT 1 FROM webhook WHERE name = @Name)";
        var changed = await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName],
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.Webhooks)}
            {BuildSkipFeedSql(canAddSql)}
            INSERT INTO webhook (id, name, url, events, email, secret, site)
            SELECT @Id, @Name, @Url, @Events, @Email, @Secret, @Site WHERE {canAddSql}
            """,
            Protect(hook),
            cancellationToken
        );
        return changed > 0;
    }

    /// <summary>
    /// Updates a webhook. If the update adds the feed's events to a webhook that had none, the webhook receives
    /// only rows logged after the update.
    /// </summary>
    public async Task<bool> UpdateAsync(Webhook hook, CancellationToken cancellationToken)
    {
        var hadNoFeedEventsSql =
            $"EXISTS (SELECT 1 FROM webhook WHERE id = @Id AND events NOT LIKE '%{feed?.TypePrefix}%')";
        var changed = await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName],
            $"""
            {BuildSkipFeedSql(hadNoFeedEventsSql)}
            UPDATE webhook SET name = @Name, url = @Url, events = @Events, email = @Email, {ResetBackoffSql}
            WHERE id = @Id
            """,
            Protect(hook),
            cancellationToken
        );
        return changed > 0;
    }

    public async Task<bool> SetEnabledAsync(string id, bool enabled, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName],
            """
            UPDATE webhook SET enabled = @enabled, version = version + 1, failures = 0, retry_at = NULL
            WHERE id = @id
            """,
            new { id, enabled },
            cancellationToken
        ) > 0;

    /// <summary>Replaces a webhook's secret.</summary>
    /// <param name="overlapUntil">Until when the replaced secret signs events too, or null to drop it.</param>
    public Task<bool> SetSecretAsync(
        string id,
        string secret,
        DateTimeOffset? overlapUntil,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(
            $"""
            previous_secret = {(overlapUntil is null ? "NULL" : "secret")},
            previous_secret_expires_at = CAST(@overlapUntil AS bigint), secret = @secret
            """,
            new
            {
                Id = id,
                secret = cipher.Protect(SecretColumns.WebhookSecret, secret),
                overlapUntil = ColumnTypes.ToTicks(overlapUntil),
            },
            cancellationToken
        );

    public async Task<bool> ResetBackoffAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName],
            $"UPDATE webhook SET {ResetBackoffSql} WHERE id = @id",
            new { id },
            cancellationToken
        ) > 0;

    /// <summary>
    /// Saves a webhook's failure count, retry time and enabled flag. Does nothing if staff changed the webhook after
    /// <paramref name="hook"/> was loaded.
    /// </summary>
    internal async Task SaveRetryStateAsync(Webhook hook, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            UPDATE webhook SET failures = @Failures, retry_at = CAST(@retryAt AS bigint), enabled = @Enabled
            WHERE id = @Id AND version = @Version
            """,
            new
            {
                hook.Id,
                hook.Version,
                hook.Failures,
                hook.Enabled,
                retryAt = ColumnTypes.ToTicks(hook.RetryAt),
            },
            cancellationToken
        );

    /// <summary>
    /// Deletes a webhook and then its deliveries. If a crash leaves deliveries behind, <see cref="WebhookRetention"/>
    /// removes them later.
    /// </summary>
    public async Task<bool> DeleteAsync(string id, CancellationToken cancellationToken)
    {
        var deleted = await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName],
            "DELETE FROM webhook WHERE id = @id; DELETE FROM webhook_cursor WHERE hook = @id",
            new { id },
            cancellationToken
        );
        await Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                """
                DELETE FROM webhook_delivery
                WHERE place IN (SELECT place FROM webhook_delivery WHERE hook = @id LIMIT @limit)
                """,
                new { id, limit },
                CancellationToken.None
            )
        );
        return deleted > 0;
    }

    /// <summary>
    /// Returns a statement that moves the cursors of the webhook <c>@Id</c> to the end of each campaign's log. A
    /// campaign without rows needs no cursor, because it is read from its start.
    /// </summary>
    private string BuildSkipFeedSql(string condition) =>
        feed is null
            ? ""
            : $"""
                INSERT INTO webhook_cursor (hook, campaign, place)
                SELECT @Id, campaign, place FROM ({feed.SelectEndsSql}) AS ends WHERE {condition}
                ON CONFLICT (hook, campaign) DO UPDATE SET place = excluded.place;
                """;

    private Webhook Protect(Webhook hook) =>
        hook with
        {
            Url = cipher.Protect(SecretColumns.WebhookUrl, hook.Url),
            Secret = cipher.Protect(SecretColumns.WebhookSecret, hook.Secret),
        };

    private Webhook Unprotect(Webhook row) =>
        row with
        {
            Url = cipher.Unprotect(SecretColumns.WebhookUrl, row.Url),
            Secret = cipher.Unprotect(SecretColumns.WebhookSecret, row.Secret),
            PreviousSecret = row.PreviousSecret is { } previous
                ? cipher.Unprotect(SecretColumns.WebhookSecret, previous)
                : null,
        };

    private async Task<bool> ChangeAsync(string assignments, object parameters, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName],
            $"UPDATE webhook SET {assignments}, {ResetBackoffSql} WHERE id = @Id",
            parameters,
            cancellationToken
        ) > 0;
}
