using Actors.Webhooks;

namespace Actors.Notifications;

/// <summary>Reports the notifications that reached no device of their user, once each.</summary>
/// <remarks>
/// A user's deliveries end in different queues and transactions, so none of these can tell that it was the last. A
/// notification is therefore stored with a flag, which is cleared in the transaction that queues its event. This also
/// lets one event carry many recipients of a message.
/// </remarks>
internal sealed class UnreachedReporter(Tables tables, TimeProvider time)
{
    /// <summary>
    /// Tests whether a webhook subscribes to the event. If none does, <c>awaits_outcome</c> is not set, which saves the
    /// write that clears it.
    /// </summary>
    public static readonly string IsSubscribedSql =
        $"EXISTS (SELECT 1 FROM webhook WHERE events LIKE '%{DeliveryWebhookEvents.Unreached.Name}%')";

    private const string KeyColumns = "message text, user_id text";

    /// <summary>The deliveries of notification <c>n</c>.</summary>
    private const string DeliveriesSql =
        "SELECT 1 FROM push_delivery d WHERE d.message = n.message AND d.user_id = n.user_id";

    /// <summary>Waits for the end of the fan-out too, so that the events of a message are full.</summary>
    /// <remarks>Without the plus sign, SQLite reads all waiting deliveries of the message for each recipient.</remarks>
    private static readonly string s_isFinishedSql = $"""
        n.awaits_outcome AND NOT EXISTS (SELECT 1 FROM push_message m WHERE m.id = n.message AND NOT m.done)
        AND NOT EXISTS ({DeliveriesSql} AND +d.{DeliverySql.IsWaiting})
        """;

    /// <summary>Whether the user is still to be informed: the notification was not read, recalled or replaced.</summary>
    private static readonly string s_isUnreachedSql = $"""
        n.mark = 0 AND (n.valid_to IS NULL OR n.valid_to > n.created)
        AND NOT EXISTS ({DeliveriesSql}
          AND (d.state = {(int)
            DeliveryState.Sent} OR d.shown_at IS NOT NULL OR d.last_reason = '{ExpiryReasons.Replaced}'))
        AND EXISTS (
          SELECT 1 FROM push_message m
          WHERE m.id = n.message AND NOT m.stopped AND NOT m.withdrawn AND (m.topic IS NULL OR NOT EXISTS (
            SELECT 1 FROM notification later CROSS JOIN push_message newer
            WHERE later.user_id = n.user_id AND newer.id = later.message AND newer.topic = m.topic
              AND (newer.due, newer.created, later.place) > (m.due, m.created, n.place)
              AND NOT newer.stopped AND NOT newer.withdrawn)))
        """;

    private string IsListedSql =>
        $"""
            place IN (
              SELECT listed.place FROM {tables.JsonRowsSql("@keys", KeyColumns)} CROSS JOIN notification listed
              WHERE listed.message = item.message AND listed.user_id = item.user_id)
            """;

    /// <summary>Returns whether a portal knows this user, and could inform them in another way.</summary>
    public static bool Covers(string user) => !SampleIds.IsSample(user) && !ReservedUserIds.IsReserved(user);

    /// <summary>Settles the notifications whose deliveries have all ended. Two runs may overlap.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await foreach (var page in ReadFinishedAsync($"NOT ({s_isUnreachedSql})", cancellationToken))
        {
            var clear = new SqlStatement(
                $"UPDATE notification SET awaits_outcome = false WHERE {IsListedSql}",
                new { keys = ToKeys(page) }
            );
            await tables.WriteAsync([tables.Lock(AdvisoryLock.UnreachedUsers), clear], cancellationToken);
        }

        await foreach (var page in ReadFinishedAsync(s_isUnreachedSql, cancellationToken))
        {
            await ReportAsync(page, cancellationToken);
        }
    }

    private static string ToKeys(ImmutableArray<FinishedRow> page) =>
        ColumnTypes.ToJson(page.Select(row => new { row.Message, row.UserId }));

    private IAsyncEnumerable<ImmutableArray<FinishedRow>> ReadFinishedAsync(
        string condition,
        CancellationToken cancellationToken
    ) =>
        KeysetPaging.ReadAsync<FinishedRow>(last =>
            tables.ListAsync<FinishedRow>(
                $"""
                SELECT n.message, n.user_id, n.created, n.devices, EXISTS ({DeliveriesSql}) AS has_deliveries,
                  EXISTS ({DeliveriesSql} AND d.last_reason = '{ExpiryReasons.Muted}') AS was_muted_later
                FROM notification n
                WHERE (n.message, n.user_id) > (@message, @user) AND {s_isFinishedSql} AND {condition}
                ORDER BY n.message, n.user_id LIMIT {WebhookEvent.MaxItems}
                """,
                new { message = last?.Message ?? "", user = last?.UserId ?? "" },
                cancellationToken
            )
        );

    /// <remarks>
    /// If a notification was read, erased or reported since the page was read, nothing is written. The signal then
    /// makes the sweep read the others again.
    /// </remarks>
    private async Task ReportAsync(ImmutableArray<FinishedRow> page, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        WebhookEvent[] events =
        [
            .. page.GroupBy(row => row.Message, StringComparer.Ordinal)
                .Select(rows =>
                    DeliveryWebhookEvents.FromUnreached(
                        rows.Key,
                        rows.First().Created,
                        [.. rows.Select(row => new UnreachedUser(row.UserId, row.GetReason()))],
                        now
                    )
                ),
        ];
        var keys = ToKeys(page);
        var isUnchanged = new SqlStatement(
            $"""
            SELECT 1 WHERE @count = (
              SELECT count(*) FROM notification n WHERE {IsListedSql} AND n.awaits_outcome AND n.mark = 0)
            """,
            new { keys, count = page.Length }
        );
        var lockRows = new SqlStatement($"UPDATE notification SET devices = devices WHERE {IsListedSql}", new { keys });
        var clear = new SqlStatement(
            $"UPDATE notification SET awaits_outcome = false WHERE {IsListedSql} AND EXISTS @isUnchanged",
            new { keys, isUnchanged }
        );
        await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName, DeliveryQueueStore.SignalName],
            [
                tables.Lock(AdvisoryLock.UnreachedUsers),
                lockRows,
                WebhookOutbox.Queue(tables, events, isUnchanged),
                clear,
            ],
            cancellationToken
        );
    }

    private sealed record FinishedRow(
        string Message,
        string UserId,
        DateTimeOffset Created,
        string Devices,
        bool HasDeliveries,
        bool WasMutedLater
    )
    {
        public UnreachedReason GetReason()
        {
            var devices = ColumnTypes.FromJson<NotifiedDevice[]>(Devices);
            if (WasMutedLater || Array.Exists(devices, device => device.Hold is PushFate.Muted))
            {
                return UnreachedReason.Muted;
            }

            return HasDeliveries ? UnreachedReason.Undelivered : UnreachedReason.NoDevice;
        }
    }
}
