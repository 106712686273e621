namespace Actors.Outbox;

/// <summary>The write side of the transactional outbox for webhook events.</summary>
public static class WebhookOutbox
{
    /// <summary>
    /// Returns the SQL that queues events for the subscribed webhooks and ignores duplicates. Returns an empty string
    /// if there are no events.
    /// </summary>
    /// <remarks>
    /// Run the SQL in the transaction that stores the change that caused the events. Serialize the events with
    /// <see cref="ColumnTypes.Json{T}(T)"/> and pass them as <c>@events</c>.
    /// </remarks>
    /// <param name="condition">An additional SQL condition for the insert.</param>
    public static string BuildInsertSql(Tables tables, WebhookEvent[]? events, string condition = "1 = 1") =>
        events is null or []
            ? ""
            : $"""
                INSERT INTO webhook_delivery (hook, id, type, at, body)
                  SELECT webhook.id, item.id, item.type, item.at, item.body
                  FROM webhook CROSS JOIN {tables.JsonRows("@events", "id text, type text, at bigint, body text")}
                  WHERE webhook.events || ' {WebhookEvent.TestType}' LIKE '%' || item.type || '%' AND {condition}
                  ON CONFLICT DO NOTHING;
                """;
}
