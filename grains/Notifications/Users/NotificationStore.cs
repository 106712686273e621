namespace Actors.Notifications;

/// <summary>
/// Stores each user's list of notifications. A notification's content is not copied but read from its message.
/// </summary>
internal sealed class NotificationStore : IDisposable
{
    /// <summary>How many recipients of a message can share a transaction. A single message may wait for one.</summary>
    public const int BulkBatchSize = 128;

    private const string SelectByUserSql = """
        SELECT n.user_id, n.id, n.message, n.created, n.valid_to, m.content, n.mark, n.marked_at
        FROM notification n JOIN push_message m ON m.id = n.message WHERE n.user_id = @user
        """;
    private const string IsCurrentSql =
        $"(n.valid_to IS NULL OR n.valid_to > @now) AND NOT {MessageStore.IsWithdrawnSql}";

    /// <summary>Written as in the partial index, which SQLite otherwise does not use.</summary>
    private const string IsListedSql = "n.mark < 2";
    private const string IsUnreadSql = $"{IsListedSql} AND n.mark = 0";

    /// <summary>
    /// How long a transaction waits for more recipients. It is real time, because it paces the disk and is no
    /// rule of the domain.
    /// </summary>
    private static readonly TimeSpan s_bulkBatchDelay = TimeSpan.FromMilliseconds(30);

    private readonly Tables _tables;
    private readonly NotificationTotals _totals;
    private readonly Batcher<Addition, bool> _additions;
    private readonly Batcher<Addition, bool> _bulkAdditions;

    public NotificationStore(Tables tables, NotificationTotals totals)
    {
        _tables = tables;
        _totals = totals;
        _additions = new Batcher<Addition, bool>(batch => InsertAsync(batch, replacing: null), FanOut.DefaultLimit);
        _bulkAdditions = new Batcher<Addition, bool>(
            batch => InsertAsync(batch, replacing: null),
            BulkBatchSize,
            beforeBatch: () => Task.Delay(s_bulkBatchDelay, TimeProvider.System)
        );
    }

    /// <summary>Raised when <see cref="ListWithdrawnAsync"/> may have a new answer.</summary>
    public Signal WithdrawalSignal => _tables.Signals[MessageStore.WithdrawalSignalName];

    /// <summary>
    /// Adds a notification to a user's list, queues its deliveries and withdraws the notification that it replaces, in
    /// one transaction.
    /// </summary>
    /// <remarks>
    /// Concurrent calls share a transaction. Otherwise a message to many users would fill the database's queue of
    /// writes, and every other write would wait behind it. Such a message has batches of its own, so that a message to
    /// one user does not wait while they fill.
    /// </remarks>
    /// <returns>False if the notification already exists, in which case nothing changes.</returns>
    public async ValueTask<bool> AddAsync(
        StoredNotification notification,
        ImmutableArray<QueuedDelivery> deliveries,
        CancellationToken cancellationToken
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        var addition = new Addition(notification, deliveries);
        if (notification.ReplacementKey is not null)
        {
            return (await InsertAsync([addition], replacing: notification))[0];
        }

        var isBulk = notification.Id != notification.Message;
        return await (isBulk ? _bulkAdditions : _additions).AddAsync(addition);
    }

    /// <summary>
    /// Returns a page of a user's notifications in descending order of creation time and id, excluding dismissed,
    /// expired and withdrawn ones.
    /// </summary>
    /// <param name="limit">The page size, 1 to 1,000.</param>
    public ValueTask<ImmutableArray<ListedNotification>> ListAsync(
        string user,
        bool unreadOnly,
        NotificationCursor? before,
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        _tables.ListAsync(
            $"""
            {SelectByUserSql} AND {(unreadOnly ? IsUnreadSql : IsListedSql)}
              AND (n.created, n.id) < (@created, @id) AND {IsCurrentSql}
            ORDER BY n.created DESC, n.id DESC LIMIT @limit
            """,
            new
            {
                user,
                created = before?.Created ?? DateTimeOffset.MaxValue,
                id = before?.Id ?? "",
                now,
                limit,
            },
            (NotificationRow row) => row.ToNotification(),
            cancellationToken
        );

    public ValueTask<ListedNotification?> ReadAsync(string user, string id, CancellationToken cancellationToken) =>
        _tables.FindAsync(
            $"{SelectByUserSql} AND n.id = @id",
            new { user, id },
            (NotificationRow row) => row.ToNotification(),
            cancellationToken
        );

    /// <summary>Returns the user's current notification with this key, even if it was dismissed.</summary>
    public ValueTask<ListedNotification?> FindByReplacementKeyAsync(
        string user,
        string key,
        CancellationToken cancellationToken
    ) =>
        _tables.FindAsync(
            $"{SelectByUserSql} AND n.replacement_key = @key",
            new { user, key },
            (NotificationRow row) => row.ToNotification(),
            cancellationToken
        );

    /// <summary>Counts a user's unread notifications in the list, up to <paramref name="limit"/>.</summary>
    public ValueTask<int> CountUnreadAsync(
        string user,
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        _tables.FindAsync<int>(
            $"""
            SELECT count(*) FROM (
              SELECT 1 FROM notification n JOIN push_message m ON m.id = n.message
              WHERE n.user_id = @user AND {IsUnreadSql} AND {IsCurrentSql} LIMIT @limit) AS new
            """,
            new
            {
                user,
                now,
                limit,
            },
            cancellationToken
        );

    /// <summary>Returns the IDs of the newest 100 notifications that were withdrawn from a user's list.</summary>
    public ValueTask<ImmutableArray<string>> ListWithdrawnAsync(string user, CancellationToken cancellationToken) =>
        _tables.ListAsync<string>(
            $"""
            SELECT n.id FROM notification n JOIN push_message m ON m.id = n.message
            WHERE n.user_id = @user AND {IsListedSql} AND {MessageStore.IsWithdrawnSql}
            ORDER BY n.created DESC, n.id DESC LIMIT 100
            """,
            new { user },
            cancellationToken
        );

    /// <summary>Marks a notification as read or dismissed, and ends its waiting deliveries.</summary>
    /// <remarks>Those deliveries are in no total, because they were neither made nor have they failed.</remarks>
    /// <returns>The previous mark, or null if the notification does not exist.</returns>
    public async ValueTask<NotificationMark?> MarkAsync(
        string user,
        string id,
        NotificationMark mark,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        var update = new SqlStatement(
            $"""
            UPDATE push_delivery SET state = {(int)DeliveryState.Read}
              WHERE notification = @id AND user_id = @user AND {DeliverySql.IsWaiting};
            SELECT mark FROM notification WHERE user_id = @user AND id = @id;
            UPDATE notification SET mark = @mark, marked_at = coalesce(marked_at, @at)
              WHERE user_id = @user AND id = @id AND mark < @mark
            """,
            new
            {
                user,
                id,
                mark,
                at,
            }
        );
        var before = await _tables.WriteAndSignalAsync<NotificationMark>(
            [DeliveryQueueStore.SignalName],
            [update],
            cancellationToken
        );
        return before.IsEmpty ? null : before[0];
    }

    /// <summary>
    /// Deletes old notifications, created earlier than <paramref name="before"/>, and returns how many were deleted.
    /// </summary>
    /// <remarks>
    /// For speed, only the first <paramref name="limit"/> rows in insertion order are examined. These are normally the
    /// oldest.
    /// </remarks>
    public ValueTask<int> DeleteOldAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        _tables.WriteAsync(
            """
            DELETE FROM notification WHERE place IN (
              SELECT place FROM (SELECT place, created FROM notification ORDER BY place LIMIT @limit) AS oldest
              WHERE created < @before)
            """,
            new { before, limit },
            cancellationToken
        );

    public void Dispose()
    {
        _additions.Dispose();
        _bulkAdditions.Dispose();
    }

    /// <returns>Whether each notification was added. Of those with the same key, only the first can be.</returns>
    private async Task<bool[]> InsertAsync(List<Addition> batch, StoredNotification? replacing)
    {
        const string Columns =
            "user_id text, id text, message text, created bigint, valid_to bigint, devices text, replacement_key text";
        const string IsNew =
            "NOT EXISTS (SELECT 1 FROM notification n WHERE n.user_id = item.user_id AND n.id = item.notification)";
        var distinct = batch.DistinctBy(addition => addition.Key).ToList();

        // A queue's rows then share pages, so storing their results rewrites fewer of them.
        var deliveries = distinct.SelectMany(addition => addition.Deliveries).OrderBy(row => row.Target.Queue.Part);
        var notifications = distinct.ConvertAll(addition => addition.Notification);
        var insert = new SqlStatement(
            $"""
            {DeliveryInsertSql.BuildInsertSql(_tables, IsNew)};
            INSERT INTO notification ({Tables.GetColumnNames(Columns)}, awaits_outcome)
              SELECT {Tables.GetColumnNames(Columns)}, awaits_outcome AND {UnreachedReporter.IsSubscribedSql}
              FROM {_tables.JsonRowsSql("@notifications", $"{Columns}, awaits_outcome boolean")} WHERE true
              ON CONFLICT DO NOTHING RETURNING user_id, id
            """,
            new { notifications = ToJson(notifications), deliveries = DeliveryInsertSql.ToJson([.. deliveries]) }
        );
        var withdrawal = replacing is null ? [] : WithdrawReplaced(replacing);
        var inserted = await _tables.WriteAndSignalAsync<KeyRow>(
            [DeliveryQueueStore.SignalName],
            [.. withdrawal, _totals.CountNotifications(notifications), insert],
            CancellationToken.None
        );
        var added = inserted.ToHashSet();
        return [.. batch.Select(addition => added.Remove(addition.Key))];
    }

    /// <summary>Expires a replaced notification and its unsent deliveries. Staff still see it in the history.</summary>
    private SqlStatement[] WithdrawReplaced(StoredNotification replacing)
    {
        const string IsReplaced = "user_id = @User AND replacement_key = @ReplacementKey AND id <> @Id";
        const string IsOfReplaced =
            $"user_id = @User AND notification IN (SELECT id FROM notification WHERE {IsReplaced})";
        var withdraw = new SqlStatement(
            $"""
            UPDATE push_delivery SET state = {(int)DeliveryState.Expired}, last_reason = '{ExpiryReasons.Replaced}'
              WHERE {IsOfReplaced} AND {DeliverySql.IsWaiting};
            UPDATE notification SET valid_to = created, replacement_key = NULL WHERE {IsReplaced}
            """,
            replacing
        );
        return [_totals.CountEnded(DeliveryState.Expired, IsOfReplaced, replacing), withdraw];
    }

    private static string ToJson(IEnumerable<StoredNotification> notifications) =>
        JsonSerializer.Serialize(
            notifications.Select(notification => new
            {
                user_id = notification.User,
                id = notification.Id,
                message = notification.Message,
                created = ColumnTypes.ToTicks(notification.Created),
                valid_to = ColumnTypes.ToTicks(notification.ValidTo),
                devices = ColumnTypes.ToJson(notification.Devices ?? []),
                replacement_key = notification.ReplacementKey,
                awaits_outcome = notification.AwaitsOutcome,
            })
        );

    private sealed record Addition(StoredNotification Notification, ImmutableArray<QueuedDelivery> Deliveries)
    {
        public KeyRow Key => new(Notification.User, Notification.Id);
    }

    private sealed record KeyRow(string UserId, string Id);

    private sealed record NotificationRow(
        string UserId,
        string Id,
        string Message,
        DateTimeOffset Created,
        DateTimeOffset? ValidTo,
        byte[] Content,
        NotificationMark Mark,
        DateTimeOffset? MarkedAt
    )
    {
        public ListedNotification ToNotification() =>
            new(new StoredNotification(UserId, Id, Message, Created, ValidTo), Content, Mark, MarkedAt);
    }
}
