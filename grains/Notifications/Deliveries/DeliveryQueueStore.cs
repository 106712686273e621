using Actors.Webhooks;

namespace Actors.Notifications;

/// <summary>The queue of push deliveries: returns due ones, stores their results, and removes old ones.</summary>
internal sealed class DeliveryQueueStore(Tables tables, NotificationTotals totals)
{
    /// <summary>Published when messages or deliveries are added or finished.</summary>
    public const string SignalName = "push";

    private static readonly string s_inQueueWithPrioritySql =
        $"d.{DeliverySql.IsWaiting} AND d.origin = @origin AND d.part = @part AND d.priority = ";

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

    /// <summary>Returns a queue's due deliveries, ordered by priority and then by due time.</summary>
    /// <param name="limit">The batch size, 1 to 1,000.</param>
    public async ValueTask<ImmutableArray<DueDelivery>> ReadDueDeliveriesAsync(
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

    public ValueTask<DateTimeOffset?> GetNextDueTimeAsync(PushQueueKey queue, CancellationToken cancellationToken) =>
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
    public ValueTask<DateTimeOffset?> FindEarliestDueTimeAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            $"SELECT min(due) FROM push_delivery WHERE {DeliverySql.IsWaiting}",
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns the queues that have due deliveries.</summary>
    /// <remarks>
    /// The recursive query reads one index entry per queue instead of every delivery. It stays fast with long queues.
    /// </remarks>
    public ValueTask<ImmutableArray<PushQueueKey>> ListDueQueuesAsync(
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<PushQueueKey>(
            $"""
            WITH RECURSIVE queue (origin, part) AS (
              SELECT origin, part FROM (
                SELECT origin, part FROM push_delivery WHERE {DeliverySql.IsWaiting}
                ORDER BY origin, part LIMIT 1) AS first
              UNION ALL
              SELECT d.origin, d.part FROM queue JOIN push_delivery d ON d.place = (
                SELECT n.place FROM push_delivery n
                WHERE n.{DeliverySql.IsWaiting} AND (n.origin, n.part) > (queue.origin, queue.part)
                ORDER BY n.origin, n.part LIMIT 1))
            SELECT origin, part FROM queue q
            WHERE EXISTS (
                SELECT 1 FROM push_delivery d
                WHERE d.{DeliverySql.IsWaiting} AND d.origin = q.origin AND d.part = q.part
                  AND d.priority = {(int)DeliveryPriority.Direct} AND d.due <= @now)
              OR EXISTS (
                SELECT 1 FROM push_delivery d
                WHERE d.{DeliverySql.IsWaiting} AND d.origin = q.origin AND d.part = q.part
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
    public async ValueTask StoreResultsAsync(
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
              AND notification = item.id AND {DeliverySql.IsWaiting};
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
    public async Task<IReadOnlyList<DeliveryResult>> FilterWaitingAsync(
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
                  AND notification = item.id AND {DeliverySql.IsWaiting}
                ORDER BY item.number
                """,
                new { keys = JsonSerializer.Serialize(keys) },
                cancellationToken
            );
            waiting.AddRange(numbers.Select(number => chunk[number]));
        }

        return waiting;
    }

    /// <summary>
    /// Deletes old deliveries, queued earlier than <paramref name="before"/>, and returns how many were deleted.
    /// </summary>
    /// <remarks>
    /// For speed, only the first <paramref name="limit"/> rows in insertion order are examined. These are normally the
    /// oldest.
    /// </remarks>
    public async ValueTask<int> DeleteOldAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken)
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
