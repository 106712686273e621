using System.Data.Common;
using System.Runtime.InteropServices;

namespace Actors.Notifications;

/// <summary>Stores messages with their recipients and fan-out progress.</summary>
internal sealed class MessageStore(Tables tables)
{
    /// <summary>
    /// The number of recipients per row, stored as a JSON array. Chunking lets one request store 100,000 recipients.
    /// </summary>
    private const int ChunkSize = 1_000;

    private const string Columns = "id, fingerprint, content, created, due, group_id, user_id, total, told, last, done";

    /// <summary>Adds a message and its list of recipients (empty for a group) in one transaction.</summary>
    /// <returns>The new message, or the existing message if the id is already in use.</returns>
    public async ValueTask<StoredMessage> AddAsync(
        StoredMessage message,
        ImmutableArray<string> users,
        CancellationToken cancellationToken
    )
    {
        var chunks = users
            .Chunk(ChunkSize)
            .Select((chunk, number) => new { chunk = number, users = JsonSerializer.Serialize(chunk) });
        var chunkRows = tables.JsonRows("@chunks", "chunk integer, users text");
        var stored = await tables.WriteAsync(
            $"""
            INSERT INTO push_message ({Columns}, reference, search_key)
              VALUES (@Id, @fingerprint, @content, @Created, @Due, @Group, @User, @Total, @Notified, @Last, @IsDone,
                @reference, @SearchKey)
              ON CONFLICT DO NOTHING;
            INSERT INTO push_message_users (message, chunk, users) SELECT @Id, chunk, users FROM {chunkRows}
              WHERE EXISTS (
                SELECT 1 FROM push_message WHERE id = @Id AND fingerprint = @fingerprint AND created = @Created)
              ON CONFLICT DO NOTHING;
            SELECT {Columns} FROM push_message WHERE id = @Id
            """,
            new
            {
                message.Id,
                fingerprint = message.Fingerprint.ToArray(),
                content = message.Content.ToArray(),
                message.Created,
                message.Due,
                message.Group,
                message.User,
                message.Total,
                message.Progress.Notified,
                message.Progress.Last,
                message.Progress.IsDone,
                message.SearchKey,
                reference = PushHistory.GetReference(message.Id),
                chunks = JsonSerializer.Serialize(chunks),
            },
            Read,
            cancellationToken
        );
        return stored[0];
    }

    public ValueTask<StoredMessage?> ReadAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync($"SELECT {Columns} FROM push_message WHERE id = @id", new { id }, Read, cancellationToken);

    /// <summary>Returns a batch of a message's recipients.</summary>
    /// <param name="from">The zero-based index of the first recipient.</param>
    /// <param name="limit">The batch size, 1 to 1,000.</param>
    public async ValueTask<ImmutableArray<string>> ListRecipientsAsync(
        string id,
        int from,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var first = from / ChunkSize;
        var chunks = await tables.ListAsync(
            """
            SELECT users FROM push_message_users
            WHERE message = @id AND chunk >= @first AND chunk <= @last ORDER BY chunk
            """,
            new
            {
                id,
                first,
                last = (from + limit - 1) / ChunkSize,
            },
            row => JsonSerializer.Deserialize<string[]>(row.GetString(0))!,
            cancellationToken
        );
        return [.. chunks.SelectMany(chunk => chunk).Skip(from - (first * ChunkSize)).Take(limit)];
    }

    /// <summary>Stores the fan-out progress. A finished message is never updated again.</summary>
    public async ValueTask AdvanceAsync(string id, MessageProgress progress, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE push_message SET told = @Notified, last = @Last, done = @IsDone WHERE id = @id AND NOT done",
            new
            {
                id,
                progress.Notified,
                progress.Last,
                progress.IsDone,
            },
            cancellationToken
        );

    /// <summary>Returns the ids of due messages whose fan-out is unfinished, earliest first.</summary>
    public ValueTask<ImmutableArray<string>> ListUnfinishedAsync(
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            "SELECT id FROM push_message WHERE NOT done AND due <= @now ORDER BY due LIMIT @limit",
            new { now, limit },
            row => row.GetString(0),
            cancellationToken
        );

    /// <summary>Deletes a batch of finished messages created before a time, including their recipient lists.</summary>
    /// <returns>The number of messages deleted.</returns>
    public async ValueTask<int> DeleteAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken)
    {
        var ids = await tables.ListAsync(
            "SELECT id FROM push_message WHERE done AND created < @before ORDER BY created LIMIT @limit",
            new { before, limit },
            row => row.GetString(0),
            cancellationToken
        );
        await tables.WriteAsync(
            $"""
            DELETE FROM push_message_users WHERE message IN {tables.JsonValues("@ids")};
            DELETE FROM push_message WHERE id IN {tables.JsonValues("@ids")}
            """,
            new { ids = JsonSerializer.Serialize(ids) },
            cancellationToken
        );
        return ids.Length;
    }

    private static StoredMessage Read(DbDataReader row) =>
        new(
            row.GetString(0),
            ImmutableCollectionsMarshal.AsImmutableArray(row.Bytes(1)),
            row.Bytes(2),
            row.Time(3),
            row.Time(4),
            row.TextOrNull(5),
            row.TextOrNull(6),
            row.GetInt32(7),
            new MessageProgress(row.GetInt32(8), row.TextOrNull(9), row.GetBoolean(10))
        );
}

/// <summary>Stores the users' notification lists. The content is stored only once, with the message.</summary>
internal sealed class NotificationStore(Tables tables)
{
    private const string SelectByUser = """
        SELECT n.user_id, n.id, n.message, n.created, n.valid_to, m.content, n.mark, n.marked_at
        FROM notification n JOIN push_message m ON m.id = n.message WHERE n.user_id = @user
        """;
    private const string SelectMark = "SELECT mark FROM notification WHERE user_id = @user AND id = @id";
    private const string NotExpired = "(valid_to IS NULL OR valid_to > @now)";

    /// <summary>Adds a notification to a user's list and queues its deliveries, in one transaction.</summary>
    /// <returns>False if the notification already exists, in which case nothing changes.</returns>
    public async ValueTask<bool> AddAsync(
        StoredNotification notification,
        ImmutableArray<NewDelivery> deliveries,
        CancellationToken cancellationToken
    )
    {
        var insertDeliveries = DeliveryRows.Insert(tables, $"NOT EXISTS ({SelectMark})");
        var inserted = await tables.WriteAsync(
            $"""
            {insertDeliveries};
            INSERT INTO notification (user_id, id, message, created, valid_to, devices)
              VALUES (@user, @id, @Message, @Created, @ValidTo, @devices) ON CONFLICT DO NOTHING RETURNING 1
            """,
            new
            {
                user = notification.User,
                id = notification.Id,
                notification.Message,
                notification.Created,
                notification.ValidTo,
                devices = notification.Devices is null ? null : ColumnTypes.Json(notification.Devices),
                deliveries = DeliveryRows.ToJson(deliveries),
            },
            static _ => true,
            cancellationToken
        );
        return !inserted.IsEmpty;
    }

    /// <summary>
    /// Returns a page of a user's notifications in descending order of creation time and id, excluding dismissed and
    /// expired ones.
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
        tables.ListAsync(
            $"""
            {SelectByUser} AND n.mark {(
                unreadOnly ? "= 0" : "< 2"
            )} AND (n.created, n.id) < (@created, @id) AND {NotExpired}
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
            Read,
            cancellationToken
        );

    public ValueTask<ListedNotification?> ReadAsync(string user, string id, CancellationToken cancellationToken) =>
        tables.FindAsync($"{SelectByUser} AND n.id = @id", new { user, id }, Read, cancellationToken);

    /// <summary>Counts a user's unread, unexpired notifications, up to <paramref name="limit"/>.</summary>
    public ValueTask<int> CountUnreadAsync(
        string user,
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync(
            $"""
            SELECT count(*) FROM (
              SELECT 1 FROM notification WHERE user_id = @user AND mark = 0 AND {NotExpired} LIMIT @limit) AS new
            """,
            new
            {
                user,
                now,
                limit,
            },
            row => (int)row.GetInt64(0),
            cancellationToken
        );

    /// <summary>Raises a notification's mark, cancels its pending deliveries and queues the removals.</summary>
    /// <remarks>The mark is updated last, because the other statements check whether it is about to change.</remarks>
    /// <returns>The previous mark, or null if the notification does not exist.</returns>
    public async ValueTask<NotificationMark?> MarkAsync(
        string user,
        string id,
        NotificationMark mark,
        DateTimeOffset at,
        ImmutableArray<NewDelivery> removals,
        CancellationToken cancellationToken
    )
    {
        var before = await tables.WriteAsync(
            $"""
            {DeliveryRows.Insert(tables, $"EXISTS ({SelectMark} AND mark < @mark)")};
            UPDATE push_delivery SET state = 4
              WHERE notification = @id AND kind = 0 AND user_id = @user AND state < 2
                AND EXISTS ({SelectMark} AND mark < @mark);
            {SelectMark};
            UPDATE notification SET mark = @mark, marked_at = coalesce(marked_at, @at)
              WHERE user_id = @user AND id = @id AND mark < @mark
            """,
            new
            {
                user,
                id,
                mark,
                at,
                deliveries = DeliveryRows.ToJson(removals),
            },
            row => (NotificationMark)row.GetInt32(0),
            cancellationToken
        );
        return before.IsEmpty ? null : before[0];
    }

    /// <summary>Deletes a batch of notifications created before a time, and returns how many were deleted.</summary>
    /// <remarks>Only the first rows are examined, because insertion order is nearly chronological.</remarks>
    public ValueTask<int> DeleteAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            """
            DELETE FROM notification WHERE place IN (
              SELECT place FROM (SELECT place, created FROM notification ORDER BY place LIMIT @limit) AS oldest
              WHERE created < @before)
            """,
            new { before, limit },
            cancellationToken
        );

    private static ListedNotification Read(DbDataReader row) =>
        new(
            new StoredNotification(
                row.GetString(0),
                row.GetString(1),
                row.GetString(2),
                row.Time(3),
                row.TimeOrNull(4)
            ),
            row.Bytes(5),
            (NotificationMark)row.GetInt32(6),
            row.TimeOrNull(7)
        );
}

/// <summary>Stores group memberships.</summary>
internal sealed class GroupStore(Tables tables)
{
    private string InsertMembersSql =>
        $"""
            INSERT INTO push_group_member (group_id, user_id, added)
            SELECT @group, value, @at FROM {tables.JsonValues("@users")} AS item WHERE true ON CONFLICT DO NOTHING
            """;

    /// <summary>Replaces all members in one transaction. Existing members keep the time they were added.</summary>
    public async ValueTask ReplaceAsync(
        string group,
        ImmutableArray<string> users,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"DELETE FROM push_group_member WHERE group_id = @group AND user_id NOT IN {tables.JsonValues("@users")}; {InsertMembersSql}",
            new
            {
                group,
                users = JsonSerializer.Serialize(users),
                at,
            },
            cancellationToken
        );

    public async ValueTask AddAsync(
        string group,
        ImmutableArray<string> users,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            InsertMembersSql,
            new
            {
                group,
                users = JsonSerializer.Serialize(users),
                at,
            },
            cancellationToken
        );

    public ValueTask<int> RemoveAsync(
        string group,
        ImmutableArray<string> users,
        CancellationToken cancellationToken
    ) =>
        tables.WriteAsync(
            $"DELETE FROM push_group_member WHERE group_id = @group AND user_id IN {tables.JsonValues("@users")}",
            new { group, users = JsonSerializer.Serialize(users) },
            cancellationToken
        );

    /// <summary>Returns a page of members in ordinal (UTF-8) order of their ids.</summary>
    /// <param name="after">The last user id of the previous page, or null for the first page.</param>
    /// <param name="until">Excludes members who were added after this time. Null includes all members.</param>
    /// <param name="limit">The page size, 1 to 1,000.</param>
    public ValueTask<ImmutableArray<string>> ListAsync(
        string group,
        string? after,
        DateTimeOffset? until,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            """
            SELECT user_id FROM push_group_member
            WHERE group_id = @group AND user_id > @after AND added <= @until ORDER BY user_id LIMIT @limit
            """,
            new
            {
                group,
                after = after ?? "",
                until = until ?? DateTimeOffset.MaxValue,
                limit,
            },
            row => row.GetString(0),
            cancellationToken
        );

    public ValueTask<int> CountAsync(string group, CancellationToken cancellationToken) =>
        tables.FindAsync(
            "SELECT count(*) FROM push_group_member WHERE group_id = @group",
            new { group },
            row => (int)row.GetInt64(0),
            cancellationToken
        );
}

/// <summary>A row of the <c>push_message</c> table.</summary>
/// <param name="Fingerprint">A hash of the content and recipients. Distinguishes a retry from a reused id.</param>
/// <param name="Total">The number of recipients, or 0 for a message to a group.</param>
/// <param name="SearchKey">Written for <see cref="PushHistory"/>. Not populated when the row is read.</param>
internal sealed record StoredMessage(
    string Id,
    ImmutableArray<byte> Fingerprint,
    ReadOnlyMemory<byte> Content,
    DateTimeOffset Created,
    DateTimeOffset Due,
    string? Group,
    string? User,
    int Total,
    MessageProgress Progress,
    string SearchKey = ""
);

/// <summary>The progress of a message's fan-out.</summary>
/// <param name="Notified">The number of recipients processed so far. This is the cursor into a recipient list.</param>
/// <param name="Last">The id of the last recipient processed. This is the cursor into a group.</param>
internal sealed record MessageProgress(int Notified, string? Last, bool IsDone);

/// <summary>A notification in a user's list.</summary>
/// <param name="Id">The message id, followed for a bulk message by a dot and a hash of the user id.</param>
/// <param name="Devices">Written for <see cref="PushHistory"/>. Not populated when the row is read.</param>
internal sealed record StoredNotification(
    string User,
    string Id,
    string Message,
    DateTimeOffset Created,
    DateTimeOffset? ValidTo,
    IReadOnlyList<NotifiedDevice>? Devices = null
);

/// <summary>A stored notification with its content and read state.</summary>
internal sealed record ListedNotification(
    StoredNotification Notification,
    ReadOnlyMemory<byte> Content,
    NotificationMark Mark,
    DateTimeOffset? MarkedAt
);
