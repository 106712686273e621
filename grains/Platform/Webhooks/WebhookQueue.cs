namespace Actors.Webhooks;

/// <summary>Reads the webhook outbox, and records the result of each delivery.</summary>
public sealed class WebhookQueue(Tables tables, IWebhookFeed? feed = null)
{
    private const string Columns = "id, type, at AS time, body, state, attempts, attempted_at, answer";
    private static readonly string s_fromPendingSql =
        $"FROM webhook_delivery WHERE hook = @hook AND state = {(int)WebhookDeliveryState.Waiting}";

    /// <summary>Queues events for one webhook.</summary>
    public async Task AddAsync(string hook, WebhookEvent[] events, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName],
            [WebhookOutbox.QueueFor(tables, events, new("SELECT id FROM webhook WHERE id = @hook", new { hook }))],
            cancellationToken
        );

    /// <summary>
    /// Queues feed events for one webhook, and records how far each campaign's log has been read for it. A stored
    /// cursor never moves backwards.
    /// </summary>
    /// <param name="version">The webhook's version before the events were built.</param>
    /// <returns>False if nothing was queued, because the webhook has another version or was deleted.</returns>
    internal async Task<bool> AddFromFeedAsync(
        string hook,
        int version,
        WebhookFeedBatch batch,
        CancellationToken cancellationToken
    )
    {
        // Update first. That locks the row, so its version cannot change until the events are committed.
        const string IsCurrentSql = "webhook.id = @hook AND webhook.version = @version";
        var saveCursors = new SqlStatement(
            $"""
            UPDATE webhook SET version = version WHERE {IsCurrentSql};
            INSERT INTO webhook_cursor (hook, campaign, place)
              SELECT webhook.id, item.campaign, item.position
              FROM webhook CROSS JOIN {tables.JsonRowsSql("@cursors", "campaign text, position bigint")}
              WHERE {IsCurrentSql}
              ON CONFLICT (hook, campaign) DO UPDATE SET place = excluded.place
              WHERE webhook_cursor.place < excluded.place
            """,
            new
            {
                hook,
                version,
                cursors = ColumnTypes.ToJson(batch.Cursors),
            }
        );
        var current = new SqlStatement($"SELECT id FROM webhook WHERE {IsCurrentSql}", new { hook, version });
        var changed = await tables.WriteAsync(
            [saveCursors, WebhookOutbox.QueueFor(tables, batch.Events, current)],
            cancellationToken
        );
        return changed > 0;
    }

    /// <summary>Returns a webhook's pending deliveries, oldest first.</summary>
    public ValueTask<ImmutableArray<WebhookDelivery>> ReadWaitingAsync(
        string hook,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<WebhookDelivery>(
            $"SELECT {Columns} {s_fromPendingSql} ORDER BY at, place LIMIT @limit",
            new { hook, limit },
            cancellationToken
        );

    public ValueTask<long> CountWaitingAsync(string hook, CancellationToken cancellationToken) =>
        tables.FindAsync<long>($"SELECT count(*) {s_fromPendingSql}", new { hook }, cancellationToken);

    /// <summary>Returns a page of a webhook's deliveries, newest first.</summary>
    public Task<ListPage<WebhookDelivery>> ListAsync(
        string hook,
        ListQuery query,
        CancellationToken cancellationToken
    ) =>
        tables.PageAsync<WebhookDelivery>(
            new(Columns, "webhook_delivery", "at DESC, place DESC")
            {
                Where = "hook = @hook",
                TextSearchSql = "id || ' ' || body",
                Sorts = { ["time"] = "at" },
            },
            query,
            new { hook },
            cancellationToken
        );

    internal async Task RecordAttemptsAsync(
        string hook,
        IEnumerable<WebhookAttempt> attempts,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"""
            UPDATE webhook_delivery SET state = CASE WHEN item.is_delivered THEN 1 ELSE state END,
              attempts = attempts + 1, attempted_at = item.at, answer = item.answer
            FROM {tables.JsonRowsSql("@attempts", "id text, at bigint, answer text, is_delivered boolean")}
            WHERE place = (SELECT place FROM webhook_delivery d WHERE d.hook = @hook AND d.id = item.id)
            """,
            new { hook, attempts = ColumnTypes.ToJson(attempts) },
            cancellationToken
        );

    /// <summary>Queues a delivery again, or skips it if it is pending. Also resets the webhook's backoff.</summary>
    /// <param name="requeue">True to requeue the delivery, or false to skip it.</param>
    /// <returns>False if the delivery does not exist.</returns>
    public async Task<bool> RequeueOrSkipAsync(
        string hook,
        string id,
        bool requeue,
        CancellationToken cancellationToken
    )
    {
        var newState = requeue ? "0" : "CASE state WHEN 0 THEN 2 ELSE state END";
        var changed = await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName],
            $"""
            UPDATE webhook_delivery SET state = {newState} WHERE hook = @hook AND id = @id;
            UPDATE webhook SET {WebhookStore.ResetBackoffSql}
            WHERE id = @hook AND EXISTS (SELECT 1 FROM webhook_delivery d WHERE d.hook = @hook AND d.id = @id)
            """,
            new { hook, id = ColumnText.Truncate(id) },
            cancellationToken
        );
        return changed > 0;
    }

    /// <summary>Returns whether a delivery is still pending, and is not open to be joined.</summary>
    internal async Task<bool> IsReadyAsync(string hook, string id, CancellationToken cancellationToken)
    {
        // Test the state here. In SQL, the planner could choose the index of all pending deliveries.
        var states = await tables.ListAsync<WebhookDeliveryState>(
            "SELECT state FROM webhook_delivery WHERE hook = @hook AND id = @id AND open_items = 0",
            new { hook, id },
            cancellationToken
        );
        return states is [WebhookDeliveryState.Waiting];
    }

    /// <summary>Makes <see cref="AddFromFeedAsync"/> refuse the feed events that are being built now.</summary>
    internal async Task InvalidateFeedBatchesAsync(CancellationToken cancellationToken)
    {
        if (feed is not null)
        {
            await tables.WriteAndSignalAsync(
                [WebhookOutbox.SignalName],
                "UPDATE webhook SET version = version + 1 WHERE events LIKE @pattern",
                new { pattern = $"%{feed.TypePrefix}%" },
                cancellationToken
            );
        }
    }

    /// <summary>Returns the deliveries of all webhooks in insertion order, starting after a position.</summary>
    internal ValueTask<ImmutableArray<StoredBody>> ReadBodiesAsync(
        long after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<StoredBody>(
            """
            SELECT place AS position, type, body FROM webhook_delivery
            WHERE place > @after ORDER BY place LIMIT @limit
            """,
            new { after, limit },
            cancellationToken
        );

    internal async Task ReplaceBodyAsync(StoredBody delivery, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE webhook_delivery SET body = @Body WHERE place = @Position",
            new { delivery.Body, delivery.Position },
            cancellationToken
        );

    /// <summary>
    /// Deletes deliveries. If a webhook is waiting to retry one of them, it continues with the next one at once.
    /// </summary>
    internal async Task DeleteAsync(IEnumerable<long> positions, CancellationToken cancellationToken)
    {
        var selected = $"place IN (SELECT item.place FROM {tables.JsonRowsSql("@rows", "place bigint")})";
        await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName],
            $"""
            UPDATE webhook SET {WebhookStore.ResetBackoffSql}
            WHERE id IN (SELECT hook FROM webhook_delivery WHERE {selected}
              AND state = {(int)WebhookDeliveryState.Waiting} AND attempts > 0);
            DELETE FROM webhook_delivery WHERE {selected}
            """,
            new { rows = ColumnTypes.ToJson(positions.Select(place => new { place })) },
            cancellationToken
        );
    }

    /// <summary>
    /// Deletes up to <paramref name="limit"/> expired deliveries in any state, including those of deleted webhooks.
    /// They are found webhook by webhook, because there is no index on the time alone.
    /// </summary>
    /// <returns>The number of deleted deliveries.</returns>
    internal ValueTask<int> DeleteExpiredAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            """
            DELETE FROM webhook_delivery WHERE place IN (
              WITH RECURSIVE found (hook) AS (
                SELECT min(hook) FROM webhook_delivery
                UNION ALL SELECT (SELECT min(hook) FROM webhook_delivery d WHERE d.hook > found.hook)
                FROM found WHERE found.hook IS NOT NULL)
              SELECT d.place FROM found CROSS JOIN webhook_delivery d
              WHERE d.hook = found.hook AND d.at < @before LIMIT @limit)
            """,
            new { before, limit },
            cancellationToken
        );

    internal sealed record StoredBody(long Position, string Type, string Body);
}
