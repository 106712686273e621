using Actors.Outbox;

namespace Actors.Webhooks;

/// <summary>Reads the webhook outbox, and records the result of each delivery.</summary>
public sealed class WebhookQueue(Tables tables)
{
    private const string Columns = "id, type, at AS time, body, state, attempts, attempted_at, answer";
    private const string FromPendingSql = "FROM webhook_delivery WHERE hook = @hook AND state = 0";

    /// <summary>
    /// Queues events for one webhook, and records how far the scan log has been read for it. The stored cursor never
    /// moves backwards.
    /// </summary>
    public async Task AddAsync(string hook, WebhookEvent[] events, long cursor, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            {WebhookOutbox.BuildInsertSql(tables, events, "webhook.id = @hook")}
            UPDATE webhook SET tally_cursor = @cursor WHERE id = @hook AND tally_cursor < @cursor
            """,
            new
            {
                hook,
                cursor,
                events = ColumnTypes.ToJson(events),
            },
            cancellationToken
        );

    /// <summary>Returns a webhook's pending deliveries, oldest first.</summary>
    public ValueTask<ImmutableArray<WebhookDelivery>> ReadWaitingAsync(
        string hook,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<WebhookDelivery>(
            $"SELECT {Columns} {FromPendingSql} ORDER BY at, place LIMIT @limit",
            new { hook, limit },
            cancellationToken
        );

    public ValueTask<long> CountWaitingAsync(string hook, CancellationToken cancellationToken) =>
        tables.FindAsync<long>($"SELECT count(*) {FromPendingSql}", new { hook }, cancellationToken);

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
        var changed = await tables.WriteAsync(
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

    /// <summary>
    /// Checks the first <paramref name="limit"/> deliveries in insertion order, and deletes those that have expired.
    /// Deliveries are inserted roughly in time order, so the expired ones come first.
    /// </summary>
    /// <returns>The number of deleted deliveries.</returns>
    internal ValueTask<int> DeleteExpiredAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            """
            DELETE FROM webhook_delivery
            WHERE place IN (
              SELECT place FROM (SELECT place, at FROM webhook_delivery ORDER BY place LIMIT @limit) AS oldest
              WHERE at < @before)
            """,
            new { before, limit },
            cancellationToken
        );
}
