namespace Actors.Webhooks;

/// <summary>Builds the SQL that adds webhook events to the outbox, from which they are delivered later.</summary>
public static class WebhookOutbox
{
    /// <summary>The signal to publish after queuing events or changing a webhook.</summary>
    public const string SignalName = "webhooks";

    /// <summary>
    /// Returns the SQL that queues events for the subscribed webhooks and ignores duplicates. Returns an empty string
    /// if there are no events.
    /// </summary>
    /// <remarks>
    /// Run the SQL in the same transaction as the change that the events report. Serialize the events with
    /// <see cref="ColumnTypes.ToJson{T}(T)"/> and pass them as <c>@events</c>. The SQL ignores a webhook's limit
    /// to campaigns, so the caller must apply it to the event types that can be limited.
    /// </remarks>
    /// <param name="condition">An additional SQL condition for the insert.</param>
    public static string BuildInsertSql(Tables tables, WebhookEvent[]? events, string condition = "1 = 1") =>
        events is null or []
            ? ""
            : $"""
                INSERT INTO webhook_delivery (hook, id, type, at, body)
                  SELECT webhook.id, item.id, item.type, item.at, item.body
                  FROM webhook CROSS JOIN {tables.JsonRowsSql("@events", "id text, type text, at bigint, body text")}
                  WHERE ' ' || replace(webhook.events, '@', ' ') || ' {WebhookEvent.TestType} '
                      LIKE '% ' || item.type || ' %'
                    AND {condition}
                  ON CONFLICT DO NOTHING;
                """;
}
