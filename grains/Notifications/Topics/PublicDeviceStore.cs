using System.Buffers.Binary;

namespace Actors.Notifications;

/// <summary>Stores public devices, which are browsers that subscribed to topics without an account.</summary>
public sealed class PublicDeviceStore(Tables tables, NotificationTotals totals)
{
    /// <summary>For how many days subscribers can read a message again.</summary>
    public const int NewsDays = 30;

    /// <summary>The user ID in a delivery to a public device. No portal user can have it.</summary>
    internal const string NoUser = "";

    /// <summary>Cancels the waiting deliveries of topics that devices have left. A condition can follow.</summary>
    internal static readonly string CancelUnsubscribedSql =
        $"UPDATE push_delivery SET state = {(int)DeliveryState.Gone} WHERE {DeliverySql.IsWaiting} AND {IsUnsubscribedSql}";

    private const string IsUnsubscribedSql = """
        user_id = '' AND EXISTS (
          SELECT 1 FROM push_message m JOIN push_topic t ON t.id = m.audience
          WHERE m.id = push_delivery.message AND NOT EXISTS (
            SELECT 1 FROM push_topic_device s WHERE s.topic_id = t.id AND s.device = push_delivery.device))
        """;

    /// <summary>How many of a device's messages are searched for the latest one of each topic.</summary>
    private const int MaxSearchedNews = 1_000;

    /// <summary>Derives a device's ID, so that only a caller who knows its secret can find the device.</summary>
    public static string GetId(string endpoint, ReadOnlySpan<byte> auth) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(auth, Encoding.UTF8.GetBytes(endpoint)).AsSpan(0, 16));

    /// <summary>
    /// Hashes a network into one of 65,536 groups. A group is enough to limit a network's devices, but is shared by so
    /// many networks that it does not identify a subscriber.
    /// </summary>
    public static int GetNetworkGroup(string network) =>
        BinaryPrimitives.ReadUInt16BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(network)));

    /// <summary>
    /// Adds a device or replaces its topics, and cancels what waits for it in the others. Unknown topics are ignored.
    /// </summary>
    /// <param name="networkGroup">From <see cref="GetNetworkGroup"/>. A known device stays in its first group.</param>
    /// <returns>False if the endpoint is stored with another secret.</returns>
    public async Task<bool> TrySaveAsync(
        PushSubscription subscription,
        IEnumerable<string> topicIds,
        int networkGroup,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var id = GetId(subscription.Endpoint, subscription.Auth.AsSpan());
        var save = new SqlStatement(
            $"""
            INSERT INTO push_public_device (id, origin, part, endpoint, p256dh, auth, active_at, network_group)
            VALUES (@id, @origin, @part, @Endpoint, @p256dh, @auth, @now, @networkGroup) ON CONFLICT DO NOTHING;
            UPDATE push_public_device SET p256dh = @p256dh, active_at = @now WHERE id = @id;
            DELETE FROM push_topic_device WHERE device = @id;
            INSERT INTO push_topic_device (topic_id, device)
            SELECT t.id, d.id FROM push_topic t, push_public_device d
            WHERE d.id = @id AND t.id IN {tables.JsonValuesSql("@topics")}
            """,
            new
            {
                id,
                origin = DeviceRules.GetPushServiceOrigin(subscription),
                part = DeliveryRules.GetPartition(id),
                subscription.Endpoint,
                p256dh = subscription.P256dh.ToArray(),
                auth = subscription.Auth.ToArray(),
                topics = JsonSerializer.Serialize(topicIds),
                networkGroup,
                now,
            }
        );
        var rowCount = await tables.WriteAsync(
            [
                save,
                totals.CountEnded(DeliveryState.Gone, $"{IsUnsubscribedSql} AND device = @id", new { id }),
                new($"{CancelUnsubscribedSql} AND device = @id", new { id }),
            ],
            cancellationToken
        );
        return rowCount > 0;
    }

    public ValueTask<bool> ExistsAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            "SELECT EXISTS (SELECT 1 FROM push_public_device WHERE id = @id)",
            new { id },
            cancellationToken
        );

    public ValueTask<int> CountAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<int>("SELECT count(*) FROM push_public_device", parameters: null, cancellationToken);

    public ValueTask<int> CountInNetworkGroupAsync(int networkGroup, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            "SELECT count(*) FROM push_public_device WHERE network_group = @networkGroup",
            new { networkGroup },
            cancellationToken
        );

    public ValueTask<ImmutableArray<string>> ListTopicIdsAsync(string id, CancellationToken cancellationToken) =>
        tables.ListAsync<string>(
            """
            SELECT t.id FROM push_topic_device s JOIN push_topic t ON t.id = s.topic_id
            WHERE s.device = @id ORDER BY t.name_key
            """,
            new { id },
            cancellationToken
        );

    /// <summary>
    /// Lists a device's last 20 messages and the latest one of each topic, so that a busy topic does not hide another's
    /// alert. The newest comes first. Stopped, withdrawn and expired messages are left out.
    /// </summary>
    public async Task<IReadOnlyList<NewsMessage>> ListNewsAsync(
        string id,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<NewsRow>(
            $"""
            WITH recent AS (
              SELECT m.id, m.due, m.created, t.id AS topic_id
              FROM push_message m LEFT JOIN push_topic t ON t.id = m.audience
              WHERE m.audience IS NOT NULL AND m.due > @since AND m.due <= @now AND NOT m.stopped AND NOT m.withdrawn
                AND (m.valid_to IS NULL OR m.valid_to > @now)
                AND (m.audience = '{SendMessage.Everyone}'
                  OR t.id IN (SELECT topic_id FROM push_topic_device WHERE device = @id))
              ORDER BY m.due DESC, m.created DESC LIMIT {MaxSearchedNews}
            ), ranked AS (
              SELECT id, topic_id, row_number() OVER (ORDER BY due DESC, created DESC, id) AS overall,
                row_number() OVER (PARTITION BY topic_id ORDER BY due DESC, created DESC, id) AS in_topic
              FROM recent
            )
            SELECT m.due, m.content, r.topic_id, m.topic_name FROM ranked r JOIN push_message m ON m.id = r.id
            WHERE r.overall <= 20 OR r.in_topic = 1 ORDER BY r.overall
            """,
            new
            {
                id,
                now,
                since = now.AddDays(-NewsDays),
            },
            cancellationToken
        );
        return
        [
            .. from row in rows
            let content = NotificationContentCodec.DecodeOrNull(row.Content)
            where content is not null
            select new NewsMessage(
                row.Due,
                row.TopicId,
                row.TopicName,
                content.Origin,
                content.Summary,
                content.Body,
                content.Url,
                content.Urgency is Urgency.High
            ),
        ];
    }

    /// <summary>Deletes devices, cancels their waiting deliveries, and blanks their endpoints in the others.</summary>
    public async Task DeleteAsync(ImmutableArray<string> ids, CancellationToken cancellationToken)
    {
        var isOwn = $"user_id = '' AND device IN {tables.JsonValuesSql("@ids")}";
        var parameters = new { ids = JsonSerializer.Serialize(ids) };
        var delete = new SqlStatement(
            $"""
            UPDATE push_delivery SET endpoint = '',
              state = CASE WHEN {DeliverySql.IsWaiting} THEN {(int)DeliveryState.Gone} ELSE state END
            WHERE {isOwn};
            {BuildDeleteSql(tables.JsonValuesSql("@ids"))}
            """,
            parameters
        );
        await tables.WriteAsync([totals.CountEnded(DeliveryState.Gone, isOwn, parameters), delete], cancellationToken);
    }

    internal async ValueTask<int> DeleteInactiveAsync(
        DateTimeOffset cutoff,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var ids = await tables.ListAsync<string>(
            "SELECT id FROM push_public_device WHERE active_at < @cutoff LIMIT @limit",
            new { cutoff, limit },
            cancellationToken
        );
        if (!ids.IsEmpty)
        {
            await DeleteAsync(ids, cancellationToken);
        }

        return ids.Length;
    }

    /// <summary>Returns SQL that renews the devices that were reached, and deletes those that are gone.</summary>
    /// <param name="results">The rows of <see cref="DeliveryQueueStore.StoreResultsAsync"/>.</param>
    internal static string BuildResultsSql(string results) =>
        $"""
            UPDATE push_public_device SET active_at = item.at FROM {results}
            WHERE push_public_device.id = item.to_device AND item.new_state = {(int)DeliveryState.Sent};
            {BuildDeleteSql($"(SELECT item.to_device FROM {results} WHERE item.new_state = {(int)DeliveryState.Gone})")}
            """;

    private static string BuildDeleteSql(string ids) =>
        $"DELETE FROM push_public_device WHERE id IN {ids}; DELETE FROM push_topic_device WHERE device IN {ids}";

    private sealed record NewsRow(DateTimeOffset Due, byte[] Content, string? TopicId, string? TopicName);
}
