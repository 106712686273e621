using Actors.Operations;
using Actors.Webhooks;

namespace Actors.Notifications;

/// <summary>
/// The outbox of push deliveries and their results. A delivery is identified by notification and device.
/// </summary>
/// <remarks>
/// No index starts with the notification, because a message to many users would then change most of its pages. A query
/// for a notification must also name its message or its user.
/// </remarks>
public sealed class DeliveryStore(Tables tables, NotificationTotals totals, TimeProvider time)
{
    /// <summary>Published when messages or deliveries are added or finished.</summary>
    internal const string SignalName = "push";

    public const string InfoColumns =
        "notification, user_id, device, state, attempts, last_status, last_attempt, shown_at, last_reason";

    /// <summary>Pending or retrying, written as in the partial index. A table's alias can precede it.</summary>
    internal static readonly string IsWaitingSql = $"state < {(int)DeliveryState.Sent}";

    private static readonly string s_inQueueWithPrioritySql =
        $"d.{IsWaitingSql} AND d.origin = @origin AND d.part = @part AND d.priority = ";

    /// <summary>Whether the device of delivery <c>d</c> of message <c>m</c> has a newer one with the same topic.</summary>
    /// <remarks>
    /// It is asked when a delivery is due, because a long fan-out can queue the older message last, and the newer one
    /// can still be stopped.
    /// </remarks>
    private static readonly string s_isReplacedSql = $"""
        CASE WHEN m.topic IS NULL THEN false ELSE EXISTS (
          SELECT 1 FROM push_delivery later CROSS JOIN push_message newer
          WHERE later.user_id = d.user_id AND later.device = d.device
            AND newer.id = later.message AND newer.topic = m.topic
            AND (newer.due, newer.created, later.place) > (m.due, m.created, d.place)
            AND (NOT newer.stopped OR later.state = {(int)DeliveryState.Sent})) END
        """;

    private const string DeleteSubscriberSql = "DELETE FROM push_subscriber WHERE user_id = @user AND device = @device";

    /// <summary>Returns a queue's due deliveries, ordered by priority and then by due time.</summary>
    /// <param name="limit">The batch size, 1 to 1,000.</param>
    internal async ValueTask<ImmutableArray<DueDelivery>> ReadDueDeliveriesAsync(
        PushQueueKey queue,
        DeliveryPriority maxPriority,
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var due = ImmutableArray<DueDelivery>.Empty;
        for (var priority = DeliveryPriority.Direct; priority <= maxPriority && due.Length < limit; priority++)
        {
            due = due.AddRange(
                await tables.ListAsync(
                    $"""
                    SELECT d.notification, d.user_id, d.device, d.message, d.priority, d.origin, d.part,
                      d.endpoint, d.p256dh, d.auth, d.queued, d.due, m.content, d.attempts,
                      m.due AS sent_at, m.audience, m.topic_name, m.stopped, {s_isReplacedSql} AS is_replaced,
                      CASE WHEN m.stopped THEN d.queued ELSE d.expires END AS expires
                    FROM push_delivery d JOIN push_message m ON m.id = d.message
                    WHERE {s_inQueueWithPrioritySql} @priority AND d.due <= @now ORDER BY d.due LIMIT @limit
                    """,
                    new
                    {
                        origin = queue.Origin,
                        part = queue.Part,
                        priority,
                        now,
                        limit = limit - due.Length,
                    },
                    (DueDeliveryRow row) => row.ToDelivery(),
                    cancellationToken
                )
            );
        }

        return due;
    }

    internal ValueTask<DateTimeOffset?> GetNextDueTimeAsync(PushQueueKey queue, CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            $"""
            SELECT min(due) FROM (
              SELECT min(d.due) AS due FROM push_delivery d
                WHERE {s_inQueueWithPrioritySql} {(int)DeliveryPriority.Direct}
              UNION ALL SELECT min(d.due) FROM push_delivery d
                WHERE {s_inQueueWithPrioritySql} {(int)DeliveryPriority.Bulk}
              UNION ALL SELECT min(d.due) FROM push_delivery d
                WHERE {s_inQueueWithPrioritySql} {(int)DeliveryPriority.Broadcast}) AS priority
            """,
            new { origin = queue.Origin, part = queue.Part },
            cancellationToken
        );

    /// <summary>Returns when the first waiting delivery is due, or null if there is none.</summary>
    internal ValueTask<DateTimeOffset?> FindEarliestDueTimeAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            $"SELECT min(due) FROM push_delivery WHERE {IsWaitingSql}",
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns the queues that have due deliveries.</summary>
    /// <remarks>
    /// The recursive query reads one index entry per queue instead of every delivery. It stays fast with long queues.
    /// </remarks>
    internal ValueTask<ImmutableArray<PushQueueKey>> ListDueQueuesAsync(
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<PushQueueKey>(
            $"""
            WITH RECURSIVE queue (origin, part) AS (
              SELECT origin, part FROM (
                SELECT origin, part FROM push_delivery WHERE {IsWaitingSql} ORDER BY origin, part LIMIT 1) AS first
              UNION ALL
              SELECT d.origin, d.part FROM queue JOIN push_delivery d ON d.place = (
                SELECT n.place FROM push_delivery n
                WHERE n.{IsWaitingSql} AND (n.origin, n.part) > (queue.origin, queue.part)
                ORDER BY n.origin, n.part LIMIT 1))
            SELECT origin, part FROM queue q
            WHERE EXISTS (
                SELECT 1 FROM push_delivery d
                WHERE d.{IsWaitingSql} AND d.origin = q.origin AND d.part = q.part
                  AND d.priority = {(int)DeliveryPriority.Direct} AND d.due <= @now)
              OR EXISTS (
                SELECT 1 FROM push_delivery d
                WHERE d.{IsWaitingSql} AND d.origin = q.origin AND d.part = q.part
                  AND d.priority IN ({(int)DeliveryPriority.Bulk}, {(int)DeliveryPriority.Broadcast}) AND d.due <= @now)
            LIMIT @limit
            """,
            new { now, limit },
            cancellationToken
        );

    /// <summary>
    /// Stores a batch of results, their totals and their webhook events in one transaction. Only waiting deliveries are
    /// updated. The attempt count is incremented if <see cref="DeliveryResult.WasAttempted"/> is true.
    /// </summary>
    internal async ValueTask StoreResultsAsync(
        ImmutableArray<DeliveryResult> results,
        CancellationToken cancellationToken,
        WebhookEvent[]? events = null,
        bool hasPublicDevices = false
    )
    {
        const string ResultColumns =
            "id text, of_message text, to_user text, to_device text, new_state smallint, "
            + "attempt integer, status integer, at bigint, next bigint, reason text";
        var rows = tables.JsonRowsSql("@results", ResultColumns);
        var updatePublicDevices = hasPublicDevices ? PublicDeviceStore.BuildResultsSql(rows) : "";
        var json = JsonSerializer.Serialize(
            results.Select(result => new
            {
                id = result.Notification,
                of_message = NotificationIds.GetMessageId(result.Notification),
                to_user = result.User,
                to_device = result.Device,
                new_state = result.State,
                attempt = result.WasAttempted ? 1 : 0,
                status = result.Status,
                at = ColumnTypes.ToTicks(result.At),
                next = ColumnTypes.ToTicks(result.RetryAt),
                reason = result.Reason,
            })
        );
        var update = new SqlStatement(
            $"""
            UPDATE push_delivery SET state = item.new_state, attempts = attempts + item.attempt, due = item.next,
              last_status = CASE WHEN item.attempt = 1 THEN item.status ELSE last_status END,
              last_reason = CASE WHEN item.attempt = 1 THEN item.reason ELSE coalesce(item.reason, last_reason) END,
              last_attempt = CASE WHEN item.attempt = 1 THEN item.at ELSE last_attempt END
            FROM {rows}
            WHERE message = item.of_message AND user_id = item.to_user AND device = item.to_device
              AND notification = item.id AND {IsWaitingSql};
            {updatePublicDevices}
            """,
            new { results = json }
        );
        await tables.WriteAndSignalAsync(
            [SignalName, WebhookOutbox.SignalName],
            [WebhookOutbox.Queue(tables, events), totals.CountResults(json), update],
            cancellationToken
        );
    }

    /// <summary>Returns the results whose deliveries have not been ended outside their queue.</summary>
    internal async Task<IReadOnlyList<DeliveryResult>> FilterWaitingAsync(
        IReadOnlyList<DeliveryResult> results,
        CancellationToken cancellationToken
    )
    {
        const string Columns = "number integer, id text, of_message text, to_user text, to_device text";
        var waiting = new List<DeliveryResult>();
        foreach (var chunk in results.Chunk(1_000))
        {
            var keys = chunk.Select(
                (result, number) =>
                    new
                    {
                        number,
                        id = result.Notification,
                        of_message = NotificationIds.GetMessageId(result.Notification),
                        to_user = result.User,
                        to_device = result.Device,
                    }
            );
            var numbers = await tables.ListAsync<int>(
                $"""
                SELECT item.number FROM {tables.JsonRowsSql("@keys", Columns)} CROSS JOIN push_delivery
                WHERE message = item.of_message AND user_id = item.to_user AND device = item.to_device
                  AND notification = item.id AND {IsWaitingSql}
                ORDER BY item.number
                """,
                new { keys = JsonSerializer.Serialize(keys) },
                cancellationToken
            );
            waiting.AddRange(numbers.Select(number => chunk[number]));
        }

        return waiting;
    }

    /// <summary>Returns a notification's deliveries, ordered by device ID.</summary>
    /// <param name="user">Its recipient, if known. Otherwise the query reads the index of the whole message.</param>
    public ValueTask<ImmutableArray<DeliveryInfo>> ListAsync(
        string notification,
        int limit,
        CancellationToken cancellationToken,
        string? user = null
    ) =>
        tables.ListAsync(
            $"""
            SELECT {InfoColumns} FROM push_delivery
            WHERE message = @message {(user is null ? "" : "AND user_id = @user")} AND notification = @notification
            ORDER BY user_id, device LIMIT @limit
            """,
            new
            {
                message = NotificationIds.GetMessageId(notification),
                user,
                notification,
                limit,
            },
            (DeliveryInfoRow row) => row.ToInfo(),
            cancellationToken
        );

    /// <summary>Counts a message's deliveries in each state. States without deliveries are omitted.</summary>
    internal ValueTask<ImmutableArray<DeliveryCount>> CountByStateAsync(
        string message,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<DeliveryCount>(
            $"""
            SELECT state, count(*) AS count FROM push_delivery
            WHERE message = @message GROUP BY state ORDER BY state
            """,
            new { message },
            cancellationToken
        );

    internal ValueTask<ImmutableArray<LastSuccessfulDelivery>> ListLastSuccessesAsync(
        string user,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<LastSuccessfulDelivery>(
            $"""
            SELECT device, max(last_attempt) AS at FROM push_delivery
            WHERE user_id = @user AND state = {(int)DeliveryState.Sent} GROUP BY device ORDER BY device
            """,
            new { user },
            cancellationToken
        );

    /// <summary>Redirects a device's pending deliveries to its new subscription.</summary>
    internal async ValueTask UpdatePendingTargetAsync(
        string user,
        string device,
        PushTarget target,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"""
            UPDATE push_delivery SET origin = @Origin, part = @Part, endpoint = @Endpoint, p256dh = @p256dh,
              auth = @auth
            WHERE user_id = @user AND device = @device AND {IsWaitingSql}
            """,
            new
            {
                user,
                device,
                target.Queue.Origin,
                target.Queue.Part,
                target.Endpoint,
                p256dh = target.P256dh.ToArray(),
                auth = target.Auth.ToArray(),
            },
            cancellationToken
        );

    /// <summary>Moves a device's deliveries that quiet hours are holding to the new end of these hours.</summary>
    /// <remarks>
    /// Only quiet hours make a pending delivery due later. The new time is <see cref="DeliveryRules.GetHeldUntil"/>.
    /// </remarks>
    internal async ValueTask RescheduleHeldAsync(
        string user,
        string device,
        DateTimeOffset quietHoursEnd,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAndSignalAsync(
            [SignalName],
            $"""
            UPDATE push_delivery SET due = CASE WHEN @quietHoursEnd < expires THEN @quietHoursEnd ELSE expires END
            WHERE user_id = @user AND device = @device AND state = {(int)DeliveryState.Pending} AND due > @now
            """,
            new
            {
                user,
                device,
                quietHoursEnd,
                now,
            },
            cancellationToken
        );

    /// <summary>Registers a device as the current owner of a push endpoint URL.</summary>
    internal async ValueTask SetEndpointOwnerAsync(
        string user,
        string device,
        string endpoint,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"""
            {DeleteSubscriberSql};
            INSERT INTO push_subscriber (endpoint, user_id, device) VALUES (@endpoint, @user, @device)
            """,
            new
            {
                user,
                device,
                endpoint,
            },
            cancellationToken
        );

    internal async ValueTask RemoveEndpointOwnerAsync(
        string user,
        string device,
        CancellationToken cancellationToken
    ) => await tables.WriteAsync(DeleteSubscriberSql, new { user, device }, cancellationToken);

    /// <summary>Returns the user who most recently registered a push endpoint URL, or null.</summary>
    public ValueTask<string?> FindEndpointOwnerAsync(string endpoint, CancellationToken cancellationToken) =>
        tables.FindAsync<string>(
            "SELECT user_id FROM push_subscriber WHERE endpoint = @endpoint ORDER BY place DESC LIMIT 1",
            new { endpoint },
            cancellationToken
        );

    /// <summary>
    /// Returns the former owners of a push endpoint URL: every device registered with it except the latest.
    /// </summary>
    public ValueTask<ImmutableArray<(string User, string Device)>> ListFormerOwnersAsync(
        string endpoint,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            """
            SELECT user_id, device, endpoint FROM push_subscriber
            WHERE endpoint = @endpoint ORDER BY place DESC LIMIT 100 OFFSET 1
            """,
            new { endpoint },
            (SubscriberRow row) => (row.UserId, row.Device),
            cancellationToken
        );

    /// <summary>
    /// Returns up to 1,000 devices whose push endpoint is registered to more than one user. A crash during a
    /// subscription can leave the former owner's device.
    /// </summary>
    internal ValueTask<ImmutableArray<(string User, string Device, string Endpoint)>> ListSharedDevicesAsync(
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            """
            SELECT user_id, device, endpoint FROM push_subscriber
            WHERE endpoint IN (
              SELECT endpoint FROM push_subscriber GROUP BY endpoint HAVING count(DISTINCT user_id) > 1)
            ORDER BY place DESC LIMIT 1000
            """,
            parameters: null,
            (SubscriberRow row) => (row.UserId, row.Device, row.Endpoint),
            cancellationToken
        );

    /// <summary>Cancels a device's pending deliveries by marking them <see cref="DeliveryState.Gone"/>.</summary>
    internal async ValueTask CancelPendingAsync(string user, string device, CancellationToken cancellationToken)
    {
        var unsent = $"user_id = @user AND device = @device AND {IsWaitingSql}";
        WebhookEvent[] events =
        [
            .. await tables.ListAsync(
                $"SELECT notification FROM push_delivery WHERE {unsent}",
                new { user, device },
                (string notification) =>
                    DeliveryWebhookEvents.FromDelivery(
                        notification,
                        user,
                        device,
                        DeliveryState.Gone,
                        time.GetUtcNow()
                    ),
                cancellationToken
            ),
        ];
        var cancel = new SqlStatement(
            $"UPDATE push_delivery SET state = {(int)DeliveryState.Gone} WHERE {unsent}",
            new { user, device }
        );
        await tables.WriteAndSignalAsync(
            [SignalName, WebhookOutbox.SignalName],
            [
                WebhookOutbox.Queue(tables, events),
                totals.CountEnded(DeliveryState.Gone, unsent, new { user, device }),
                cancel,
            ],
            cancellationToken
        );
    }

    /// <summary>Records when a device first displayed a notification.</summary>
    /// <returns>False if the delivery does not exist.</returns>
    internal async ValueTask<bool> MarkShownAsync(
        string user,
        string notification,
        string device,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"""
            UPDATE push_delivery SET shown_at = coalesce(shown_at, @at)
            WHERE user_id = @user AND device = @device AND notification = @notification
            """,
            new
            {
                user,
                notification,
                device,
                at,
            },
            cancellationToken
        ) == 1;

    /// <summary>
    /// Returns the number of waiting deliveries for each push service. A delivery deferred by quiet hours is not
    /// counted until the quiet hours end.
    /// </summary>
    public ValueTask<ImmutableArray<QueueLength>> ListQueueLengthsAsync(
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<QueueLength>(
            $"""
            SELECT origin, count(*) AS waiting,
              min(CASE WHEN state = {(int)DeliveryState.Pending} AND due > queued THEN due ELSE queued END) AS oldest
            FROM push_delivery
            WHERE {IsWaitingSql} AND (state = {(int)DeliveryState.Retrying} OR due <= @now)
            GROUP BY origin ORDER BY origin LIMIT @limit
            """,
            new { now, limit },
            cancellationToken
        );

    /// <summary>
    /// Counts pending Web Push deliveries. The overdue count also includes each message that is late in creating its
    /// deliveries.
    /// </summary>
    public Task<QueueInfo> ReadQueueAsync(CancellationToken cancellationToken) =>
        tables.CountQueueAsync(
            $"""
            SELECT count(*) AS waiting, count(*) FILTER (WHERE state = {(int)DeliveryState.Retrying}) AS retrying,
              count(*) FILTER (WHERE due < @overdue)
                + (SELECT count(*) FROM push_message WHERE NOT done AND due < @overdue) AS overdue,
              NULL AS failed
            FROM push_delivery WHERE {IsWaitingSql}
            """,
            time.GetUtcNow(),
            cancellationToken
        );

    /// <summary>
    /// Deletes old deliveries, queued earlier than <paramref name="before"/>, and returns how many were deleted.
    /// </summary>
    /// <remarks>
    /// For speed, only the first <paramref name="limit"/> rows in insertion order are examined. These are normally the
    /// oldest.
    /// </remarks>
    internal async ValueTask<int> DeleteOldAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken)
    {
        const string FromOld = """
            FROM (SELECT place, queued, message FROM push_delivery ORDER BY place LIMIT @limit) AS oldest
            WHERE queued < @before
            """;
        const string IsOld = $"place IN (SELECT place {FromOld})";
        var parameters = new { before, limit };
        var delete = new SqlStatement(
            $"""
            UPDATE push_message SET purged = true WHERE id IN (SELECT message {FromOld});
            DELETE FROM push_delivery WHERE {IsOld} RETURNING 1
            """,
            parameters
        );
        var deleted = await tables.WriteAsync<int>(
            [totals.CountEnded(DeliveryState.Expired, IsOld, parameters), delete],
            cancellationToken
        );
        return deleted.Length;
    }

    private sealed record SubscriberRow(string UserId, string Device, string Endpoint);

    private sealed record DueDeliveryRow(
        string Notification,
        string UserId,
        string Device,
        string Message,
        DeliveryPriority Priority,
        string Origin,
        int Part,
        string Endpoint,
        byte[] P256dh,
        byte[] Auth,
        DateTimeOffset Queued,
        DateTimeOffset Due,
        DateTimeOffset Expires,
        byte[] Content,
        int Attempts,
        DateTimeOffset SentAt,
        string? Audience,
        string? TopicName,
        bool Stopped,
        bool IsReplaced
    )
    {
        public DueDelivery ToDelivery()
        {
            var target = new PushTarget(new PushQueueKey(Origin, Part), Endpoint, P256dh, Auth);
            var delivery = new QueuedDelivery(
                Notification,
                UserId,
                Device,
                Message,
                Priority,
                target,
                Queued,
                Due,
                IsReplaced ? Queued : Expires
            );
            var topic = Audience is null || TopicName is null ? null : new PublicTopic(Audience, TopicName);
            return new DueDelivery(delivery, Content, Attempts, SentAt, topic, Stopped, IsReplaced);
        }
    }
}

/// <summary>The time of the last successful delivery to a device.</summary>
internal sealed record LastSuccessfulDelivery(string Device, DateTimeOffset At);
