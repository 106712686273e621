namespace Actors.Webhooks;

/// <summary>Builds the statement that adds webhook events to the outbox, from which they are delivered later.</summary>
public static class WebhookOutbox
{
    /// <summary>The signal to publish after queuing events or changing a webhook.</summary>
    public const string SignalName = "webhooks";

    private const string EventColumns = "id text, type text, at bigint, body text, campaign text, open_items integer";

    /// <summary>Returns the statement that queues events for the subscribed webhooks and ignores duplicates.</summary>
    /// <remarks>
    /// Run it in the same transaction as the change that the events report, and publish <see cref="SignalName"/>.
    /// </remarks>
    /// <param name="onlyIf">A query that has a row if the change was stored, or null if it always is.</param>
    public static SqlStatement Queue(Tables tables, WebhookEvent[]? events, SqlStatement? onlyIf = null) =>
        BuildInsert(tables.JsonRowsSql, events, onlyIf is null ? "TRUE" : "EXISTS @query", onlyIf);

    /// <summary>Like <see cref="Queue"/>, but for a batch of changes of which only some may have been stored.</summary>
    /// <param name="ids">A query that selects the <see cref="WebhookEvent.Id"/> of each event to queue.</param>
    public static SqlStatement QueueSelected(Tables tables, WebhookEvent[] events, SqlStatement ids) =>
        BuildInsert(tables.JsonRowsSql, events, "item.id IN @query", ids);

    /// <summary>Like <see cref="Queue"/>, but for the unpacked backup of a <see cref="RestoreComparison"/>.</summary>
    public static SqlStatement QueueInBackup(WebhookEvent[]? events) =>
        BuildInsert(RestoreComparison.JsonRowsSql, events, "TRUE", query: null);

    /// <summary>Like <see cref="Queue"/>, but only for the webhooks whose IDs a query selects.</summary>
    internal static SqlStatement QueueFor(Tables tables, WebhookEvent[]? events, SqlStatement hooks) =>
        BuildInsert(tables.JsonRowsSql, events, "webhook.id IN @query", hooks);

    /// <summary>Tests whether a subscription starts with a text. LIKE would take a slug's underscore for any character.</summary>
    private static string SubscribesSql(string start) =>
        $"replace(' ' || webhook.events || ' ', ' ' || {start}, '') <> ' ' || webhook.events || ' '";

    private static SqlStatement BuildInsert(
        Func<string, string, string> jsonRowsSql,
        WebhookEvent[]? events,
        string condition,
        SqlStatement? query
    ) =>
        events is null or []
            ? SqlStatement.None
            : new(
                $"""
                INSERT INTO webhook_delivery (hook, id, type, at, body, open_items)
                SELECT webhook.id, item.id, item.type, item.at, item.body, item.open_items
                FROM webhook CROSS JOIN {jsonRowsSql("@events", EventColumns)}
                WHERE (item.type = '{WebhookEvent.TestType}' OR {SubscribesSql("item.type || ' '")}
                    OR {SubscribesSql("item.type || '@' || coalesce(item.campaign || ' ', '')")})
                  AND {condition}
                ON CONFLICT DO NOTHING
                """,
                new { events = ColumnTypes.ToJson(events), query }
            );
}
