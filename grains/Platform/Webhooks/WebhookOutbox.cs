namespace Actors.Webhooks;

/// <summary>Builds the statement that adds webhook events to the outbox, from which they are delivered later.</summary>
public static class WebhookOutbox
{
    /// <summary>The signal to publish after queuing events or changing a webhook.</summary>
    public const string SignalName = "webhooks";

    /// <summary>Returns the statement that queues events for the subscribed webhooks and ignores duplicates.</summary>
    /// <remarks>
    /// Run it in the same transaction as the change that the events report. It ignores a webhook's limit to campaigns,
    /// so the caller must apply that to the event types that can be limited.
    /// </remarks>
    /// <param name="onlyIf">A query that has a row if the change was stored, or null if it always is.</param>
    public static SqlStatement Queue(Tables tables, WebhookEvent[]? events, SqlStatement? onlyIf = null) =>
        BuildInsert(tables, events, onlyIf is null ? "TRUE" : "EXISTS @query", onlyIf);

    /// <summary>Like <see cref="Queue"/>, but only for the webhooks whose IDs a query selects.</summary>
    internal static SqlStatement QueueFor(Tables tables, WebhookEvent[]? events, SqlStatement hooks) =>
        BuildInsert(tables, events, "webhook.id IN @query", hooks);

    private static SqlStatement BuildInsert(
        Tables tables,
        WebhookEvent[]? events,
        string condition,
        SqlStatement? query
    ) =>
        events is null or []
            ? SqlStatement.None
            : new(
                $"""
                INSERT INTO webhook_delivery (hook, id, type, at, body)
                SELECT webhook.id, item.id, item.type, item.at, item.body
                FROM webhook CROSS JOIN {tables.JsonRowsSql("@events", "id text, type text, at bigint, body text")}
                WHERE ' ' || replace(webhook.events, '@', ' ') || ' {WebhookEvent.TestType} '
                    LIKE '% ' || item.type || ' %'
                  AND {condition}
                ON CONFLICT DO NOTHING
                """,
                new { events = ColumnTypes.ToJson(events), query }
            );
}
