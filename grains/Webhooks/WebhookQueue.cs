using System.Data.Common;

namespace Actors.Webhooks;

/// <summary>What is to be posted to each hook, and what came of it.</summary>
internal sealed class WebhookQueue(Tables tables)
{
    private const string Columns = "id, type, at, body, state, attempts, attempted_at, answer";
    private const string Waiting = "FROM webhook_delivery WHERE hook = @hook AND state = 0";

    /// <summary>
    /// The statement that queues events, once each, for the hooks that subscribed to them; empty without events. A store puts it into the
    /// write of the fact, with the events' <see cref="ColumnTypes.Json{T}(T)"/> as <c>@events</c>, so that both are stored or neither.
    /// </summary>
    /// <param name="condition">What must hold at that moment.</param>
    public static string Insert(Tables tables, WebhookEvent[]? events, string condition = "1 = 1") =>
        events is null or []
            ? ""
            : $"""
                INSERT INTO webhook_delivery (hook, id, type, at, body) SELECT webhook.id, item.id, item.type, item.at, item.body
                  FROM webhook CROSS JOIN {tables.Rows("@events", "id text, type text, at bigint, body text")}
                  WHERE webhook.events || ' {WebhookEvent.Test}' LIKE '%' || item.type || '%' AND {condition} ON CONFLICT DO NOTHING;
                """;

    /// <summary>Queues events for one hook and moves its cursor in the log of scans, never backwards.</summary>
    public async Task AddAsync(string hook, WebhookEvent[] events, long cursor, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"{Insert(tables, events, "webhook.id = @hook")} UPDATE webhook SET tally_cursor = @cursor WHERE id = @hook AND tally_cursor < @cursor",
            new
            {
                hook,
                cursor,
                events = ColumnTypes.Json(events),
            },
            cancellationToken
        );

    /// <summary>What waits for a hook, the oldest first.</summary>
    public ValueTask<ImmutableArray<WebhookDelivery>> ReadWaitingAsync(
        string hook,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"SELECT {Columns} {Waiting} ORDER BY at, place LIMIT @limit",
            new { hook, limit },
            Read,
            cancellationToken
        );

    public ValueTask<long> CountWaitingAsync(string hook, CancellationToken cancellationToken) =>
        tables.FindAsync($"SELECT count(*) {Waiting}", new { hook }, row => row.GetInt64(0), cancellationToken);

    /// <summary>A hook's deliveries, the newest first.</summary>
    public Task<ListPage<WebhookDelivery>> ListAsync(
        string hook,
        ListQuery query,
        CancellationToken cancellationToken
    ) =>
        tables.PageAsync(
            new(Columns, "webhook_delivery", "at DESC, place DESC")
            {
                Where = "hook = @hook",
                SearchText = "id || ' ' || body",
                Sorts = { ["time"] = "at" },
            },
            query,
            new { hook },
            Read,
            cancellationToken
        );

    public async Task RecordAsync(
        string hook,
        IEnumerable<WebhookAttempt> attempts,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"""
            UPDATE webhook_delivery SET state = CASE WHEN item.is_delivered THEN 1 ELSE state END, attempts = attempts + 1, attempted_at = item.at, answer = item.answer
            FROM {tables.Rows("@attempts", "id text, at bigint, answer text, is_delivered boolean")}
            WHERE place = (SELECT place FROM webhook_delivery d WHERE d.hook = @hook AND d.id = item.id)
            """,
            new { hook, attempts = ColumnTypes.Json(attempts) },
            cancellationToken
        );

    /// <summary>Has a delivery wait again, or no longer; false when there is none.</summary>
    public async Task<bool> SetWaitingAsync(string hook, string id, bool waits, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE webhook_delivery SET state = {(
                waits ? "0" : "CASE state WHEN 0 THEN 2 ELSE state END"
            )} WHERE hook = @hook AND id = @id;
            UPDATE webhook SET {WebhookStore.Restart} WHERE id = @hook AND EXISTS (SELECT 1 FROM webhook_delivery d WHERE d.hook = @hook AND d.id = @id)
            """,
            new { hook, id = ColumnText.Cut(id) },
            cancellationToken
        ) > 0;

    /// <summary>Deletes old deliveries, which lie nearly in the order of their times; how many.</summary>
    public ValueTask<int> DeleteAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            """
            DELETE FROM webhook_delivery
            WHERE place IN (SELECT place FROM (SELECT place, at FROM webhook_delivery ORDER BY place LIMIT @limit) AS oldest WHERE at < @before)
            """,
            new { before, limit },
            cancellationToken
        );

    private static WebhookDelivery Read(DbDataReader row) =>
        new(
            row.GetString(0),
            row.GetString(1),
            row.Time(2),
            row.GetString(3),
            (WebhookDeliveryState)row.GetInt32(4),
            row.GetInt32(5),
            row.TimeOrNull(6),
            row.TextOrNull(7)
        );
}

/// <summary>An event for one hook.</summary>
/// <param name="Id">Its header webhook-id.</param>
/// <param name="Type">Such as tally.first_entry.</param>
/// <param name="Time">When it was recorded.</param>
/// <param name="Body">The JSON text that is posted.</param>
/// <param name="State">How it stands.</param>
/// <param name="Attempts">How often it was posted.</param>
/// <param name="AttemptedAt">When last, or null.</param>
/// <param name="Answer">The HTTP status then, or why there was none: address, connection, tls or timeout.</param>
public sealed record WebhookDelivery(
    string Id,
    string Type,
    DateTimeOffset Time,
    string Body,
    WebhookDeliveryState State,
    int Attempts,
    DateTimeOffset? AttemptedAt,
    string? Answer
);

/// <summary>How a delivery stands. Numbers are stored: never renumber.</summary>
public enum WebhookDeliveryState
{
    Waiting = 0,
    Delivered = 1,
    Skipped = 2,
}

/// <summary>One post of a delivery.</summary>
/// <param name="At">When, as a column has it.</param>
internal sealed record WebhookAttempt(string Id, long At, string Answer)
{
    public bool IsDelivered => Answer.StartsWith('2');
}
