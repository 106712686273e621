namespace Actors.Notifications;

/// <summary>Builds the SQL that queues deliveries in the same transaction as their notification.</summary>
internal static class DeliveryInsertSql
{
    private const string Columns =
        "notification text, device text, user_id text, message text, priority smallint, "
        + "origin text, part smallint, endpoint text, "
        + "p256dh bytea, auth bytea, queued bigint, due bigint, expires bigint";

    /// <summary>Returns the INSERT statement. Pass the result of <see cref="ToJson"/> as <c>@deliveries</c>.</summary>
    /// <param name="condition">A SQL condition. If it is false, no rows are inserted.</param>
    public static string BuildInsertSql(Tables tables, string condition) =>
        $"""
            INSERT INTO push_delivery (notification, device, user_id, message, priority, origin, part,
                endpoint, p256dh, auth, queued, due, expires)
              SELECT notification, device, user_id, message, priority, origin, part,
                endpoint, p256dh, auth, queued, due, expires
              FROM {tables.JsonRowsSql("@deliveries", Columns)} WHERE {condition} ON CONFLICT DO NOTHING
            """;

    public static string ToJson(ImmutableArray<QueuedDelivery> deliveries) =>
        JsonSerializer.Serialize(
            deliveries.Select(delivery => new
            {
                notification = delivery.Notification,
                device = delivery.Device,
                user_id = delivery.User,
                message = delivery.Message,
                priority = delivery.Priority,
                origin = delivery.Target.Queue.Origin,
                part = delivery.Target.Queue.Part,
                endpoint = delivery.Target.Endpoint,
                p256dh = ColumnTypes.ToByteaHex(delivery.Target.P256dh.Span),
                auth = ColumnTypes.ToByteaHex(delivery.Target.Auth.Span),
                queued = ColumnTypes.ToTicks(delivery.QueuedAt),
                due = ColumnTypes.ToTicks(delivery.DueAt),
                expires = ColumnTypes.ToTicks(delivery.ExpiresAt),
            })
        );
}
