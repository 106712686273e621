namespace Actors.Notifications;

/// <summary>Counts and addresses the audience of a broadcast, which is a message to a topic or to everyone.</summary>
public sealed class BroadcastStore(Tables tables, NotificationTotals totals)
{
    /// <summary>Leaves out simulated devices, and those that subscribed only for the PINs of a printer.</summary>
    private const string FromPortalDevicesSql = $"""
        FROM push_subscriber WHERE user_id NOT LIKE '{ReservedUserIds.Prefix}%' AND endpoint NOT LIKE '%.invalid/%'
        """;

    /// <summary>Leaves out the subscriptions that a message to everyone reaches through their portal user.</summary>
    private const string FromOtherDevicesSql = $"""
        FROM push_public_device p WHERE NOT EXISTS (SELECT 1 {FromPortalDevicesSql} AND endpoint = p.endpoint)
        """;

    /// <summary>Counts the devices that a message to everyone addresses, including muted ones.</summary>
    public ValueTask<int> CountAllDevicesAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            $"SELECT (SELECT count(*) {FromOtherDevicesSql}) + (SELECT count(*) {FromPortalDevicesSql})",
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns the 20 most frequent reasons for which a message has not reached public devices.</summary>
    public ValueTask<ImmutableArray<BroadcastFailure>> ListFailuresAsync(
        string reference,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT m.stopped, d.state, nullif(d.last_status, 0) AS status, d.last_reason AS reason,
              min(d.due) AS due, count(*) AS devices
            FROM push_message m JOIN push_delivery d ON d.message = m.id
            WHERE m.reference = @reference
              AND d.state IN ({(int)DeliveryState.Retrying}, {(int)DeliveryState.Failed},
              {(int)DeliveryState.Expired}, {(int)DeliveryState.Gone}) AND length(d.user_id) = 0
            GROUP BY m.stopped, d.state, d.last_status, d.last_reason ORDER BY count(*) DESC LIMIT 20
            """,
            new { reference },
            (FailureRow row) => new BroadcastFailure(row.Devices, row.GetFate(), row.Due, row.Status, row.Reason),
            cancellationToken
        );

    /// <summary>Returns a page of the known portal users, with or without a device.</summary>
    /// <remarks>
    /// An earlier notification does not make a user known, because each message would then renew the user's retention.
    /// <see cref="EveryoneInbox"/> serves the others.
    /// </remarks>
    internal ValueTask<ImmutableArray<string>> ListUsersAsync(
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            $"""
            {SelectUsersSql("push_user")} UNION {SelectUsersSql("push_subscriber")}
            UNION {SelectUsersSql("push_group_member")} ORDER BY user_id LIMIT @limit
            """,
            new { after = after ?? "", limit },
            cancellationToken
        );

    /// <summary>Queues deliveries for the next public devices, unless the message was stopped.</summary>
    /// <remarks>The last queued device is the cursor, so a crash can neither skip nor repeat a device.</remarks>
    /// <returns>The queue of each new delivery. Empty if no device is left.</returns>
    internal ValueTask<ImmutableArray<PushQueueKey>> QueueNextBatchAsync(
        StoredMessage message,
        DateTimeOffset expires,
        int limit,
        CancellationToken cancellationToken
    )
    {
        const string Cursor =
            "(SELECT coalesce(max(device), '') FROM push_delivery WHERE message = @Id AND user_id = '')";
        var next =
            message.Audience is SendMessage.Everyone
                ? $"SELECT p.id {FromOtherDevicesSql} AND p.id > {Cursor}"
                : $"SELECT device FROM push_topic_device WHERE topic_id = @Audience AND device > {Cursor}";
        var fromDevices = $"""
            FROM push_public_device
            WHERE id IN ({next} ORDER BY 1 LIMIT @limit)
              AND EXISTS (SELECT 1 FROM push_message m WHERE m.id = @Id AND NOT m.stopped)
            """;
        var parameters = new
        {
            message.Id,
            message.Audience,
            message.Due,
            expires,
            limit,
        };
        var insert = new SqlStatement(
            $"""
            INSERT INTO push_delivery (notification, device, user_id, message, priority, origin, part, endpoint,
              p256dh, auth, queued, due, expires)
            SELECT @Id, id, '', @Id, {(int)DeliveryPriority.Broadcast}, origin, part,
              endpoint, p256dh, auth, @Due, @Due, @expires
            {fromDevices}
            ON CONFLICT DO NOTHING RETURNING origin, part
            """,
            parameters
        );
        return tables.WriteAndSignalAsync<PushQueueKey>(
            [DeliveryQueueStore.SignalName],
            [totals.CountNotifications(message.Id, new($"SELECT 1 {fromDevices}", parameters)), insert],
            cancellationToken
        );
    }

    private static string SelectUsersSql(string table) =>
        $"""
            SELECT user_id FROM (
              SELECT DISTINCT user_id FROM {table} WHERE user_id > @after AND user_id NOT LIKE '{ReservedUserIds.Prefix}%'
              ORDER BY user_id LIMIT @limit) AS page
            """;

    private sealed record FailureRow(
        bool Stopped,
        DeliveryState State,
        int? Status,
        string? Reason,
        DateTimeOffset Due,
        long Devices
    )
    {
        public PushFate GetFate() =>
            State switch
            {
                DeliveryState.Gone => PushFate.Unsubscribed,
                DeliveryState.Failed => PushFate.Refused,
                _ when Stopped => PushFate.Stopped,
                _ when Reason is ExpiryReasons.Replaced => PushFate.Replaced,
                _ when Status is 401 or 403 => PushFate.KeysRefused,
                DeliveryState.Expired => PushFate.Expired,
                _ => PushFate.Retrying,
            };
    }
}
