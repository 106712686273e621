using System.Data.Common;
using System.Runtime.InteropServices;

namespace Actors.Notifications;

/// <summary>Messages: what was to be said, to whom, and how far that is done.</summary>
internal sealed class MessageStore(Tables tables)
{
    /// <summary>Users in a row, as a JSON array: 100,000 are stored while a caller waits.</summary>
    private const int ChunkSize = 1_000;

    private const string Columns = "id, fingerprint, content, created, due, group_id, user_id, total, told, last, done";

    /// <summary>Adds a message with the users it is for (none when it is for a group), in one transaction.</summary>
    /// <returns>The message that is stored: this one, or the one that had the id before.</returns>
    public async ValueTask<StoredMessage> AddAsync(
        StoredMessage message,
        ImmutableArray<string> users,
        CancellationToken cancellationToken
    )
    {
        var chunks = users
            .Chunk(ChunkSize)
            .Select((chunk, number) => new { chunk = number, users = JsonSerializer.Serialize(chunk) });
        var stored = await tables.WriteAsync(
            $"""
            INSERT INTO push_message ({Columns}, reference, search_key)
              VALUES (@Id, @fingerprint, @content, @Created, @Due, @Group, @User, @Total, @Notified, @Last, @IsDone, @reference, @SearchKey) ON CONFLICT DO NOTHING;
            INSERT INTO push_message_users (message, chunk, users) SELECT @Id, chunk, users FROM {tables.Rows(
                "@chunks",
                "chunk integer, users text"
            )}
              WHERE EXISTS (SELECT 1 FROM push_message WHERE id = @Id AND fingerprint = @fingerprint AND created = @Created) ON CONFLICT DO NOTHING;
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
                reference = PushHistory.ReferenceOf(message.Id),
                chunks = JsonSerializer.Serialize(chunks),
            },
            Read,
            cancellationToken
        );
        return stored[0];
    }

    public ValueTask<StoredMessage?> ReadAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync($"SELECT {Columns} FROM push_message WHERE id = @id", new { id }, Read, cancellationToken);

    /// <param name="limit">1 to 1,000.</param>
    public async ValueTask<ImmutableArray<string>> UsersAsync(
        string id,
        int from,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var first = from / ChunkSize;
        var chunks = await tables.ListAsync(
            "SELECT users FROM push_message_users WHERE message = @id AND chunk >= @first AND chunk <= @last ORDER BY chunk",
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

    /// <summary>Writes how far it is done; what is done stays done.</summary>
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

    /// <summary>Ids of messages that are due and not done, the earliest first.</summary>
    public ValueTask<ImmutableArray<string>> UnfinishedAsync(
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

    /// <summary>Deletes messages that are done and were made before a time, with their users, at most <paramref name="limit"/>; how many.</summary>
    public async ValueTask<int> DeleteAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken)
    {
        var ids = await tables.ListAsync(
            "SELECT id FROM push_message WHERE done AND created < @before ORDER BY created LIMIT @limit",
            new { before, limit },
            row => row.GetString(0),
            cancellationToken
        );
        await tables.WriteAsync(
            $"DELETE FROM push_message_users WHERE message IN {tables.Each("@ids")}; DELETE FROM push_message WHERE id IN {tables.Each("@ids")}",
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

/// <summary>The lists of notifications of all users. What a notification says lies with its message, once for all who get it.</summary>
internal sealed class NotificationStore(Tables tables)
{
    private const string Columns =
        "SELECT n.user_id, n.id, n.message, n.created, n.valid_to, m.content, n.mark, n.marked_at FROM notification n JOIN push_message m ON m.id = n.message WHERE n.user_id = @user";
    private const string This = "SELECT mark FROM notification WHERE user_id = @user AND id = @id";
    private const string Valid = "(valid_to IS NULL OR valid_to > @now)";

    /// <summary>Puts a notification on a user's list, and what is to be sent for it into the queues, in one transaction; false when it is there already, and then nothing changes.</summary>
    public async ValueTask<bool> AddAsync(
        StoredNotification notification,
        ImmutableArray<NewDelivery> deliveries,
        CancellationToken cancellationToken
    ) =>
        (
            await tables.WriteAsync(
                $"""
                {DeliveryRows.Insert(tables, $"NOT EXISTS ({This})")};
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
                    deliveries = DeliveryRows.Json(deliveries),
                },
                static _ => true,
                cancellationToken
            )
        ).Any();

    /// <summary>A page of a user's list, the newest first (by <see cref="StoredNotification.Created"/>, then id, both falling), without forgotten ones and those whose time is over.</summary>
    /// <param name="limit">1 to 1,000.</param>
    public ValueTask<ImmutableArray<ListedNotification>> ListAsync(
        string user,
        bool isNew,
        NotificationCursor? before,
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"{Columns} AND n.mark {(isNew ? "= 0" : "< 2")} AND (n.created, n.id) < (@created, @id) AND {Valid} ORDER BY n.created DESC, n.id DESC LIMIT @limit",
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
        tables.FindAsync($"{Columns} AND n.id = @id", new { user, id }, Read, cancellationToken);

    /// <summary>How many notifications a user did nothing with, of those that are valid; counts to a limit.</summary>
    public ValueTask<int> CountNewAsync(
        string user,
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync(
            $"SELECT count(*) FROM (SELECT 1 FROM notification WHERE user_id = @user AND mark = 0 AND {Valid} LIMIT @limit) AS new",
            new
            {
                user,
                now,
                limit,
            },
            row => (int)row.GetInt64(0),
            cancellationToken
        );

    /// <summary>What follows from the mark is written before it, while it can be seen whether there is a change.</summary>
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
            {DeliveryRows.Insert(tables, $"EXISTS ({This} AND mark < @mark)")};
            UPDATE push_delivery SET state = 4 WHERE notification = @id AND kind = 0 AND user_id = @user AND state < 2 AND EXISTS ({This} AND mark < @mark);
            {This};
            UPDATE notification SET mark = @mark, marked_at = coalesce(marked_at, @at) WHERE user_id = @user AND id = @id AND mark < @mark
            """,
            new
            {
                user,
                id,
                mark,
                at,
                deliveries = DeliveryRows.Json(removals),
            },
            row => (NotificationMark)row.GetInt32(0),
            cancellationToken
        );
        return before.IsEmpty ? null : before[0];
    }

    /// <summary>They lie nearly in the order of their times.</summary>
    public ValueTask<int> DeleteAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            "DELETE FROM notification WHERE place IN (SELECT place FROM (SELECT place, created FROM notification ORDER BY place LIMIT @limit) AS oldest WHERE created < @before)",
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

/// <summary>Who belongs to which group.</summary>
internal sealed class GroupStore(Tables tables)
{
    private string Add =>
        $"INSERT INTO push_group_member (group_id, user_id, added) SELECT @group, value, @at FROM {tables.Each("@users")} AS item WHERE true ON CONFLICT DO NOTHING";

    /// <summary>Makes these the members, all of them, in one transaction; those that were members already keep their time.</summary>
    public async ValueTask ReplaceAsync(
        string group,
        ImmutableArray<string> users,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"DELETE FROM push_group_member WHERE group_id = @group AND user_id NOT IN {tables.Each("@users")}; {Add}",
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
            Add,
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
            $"DELETE FROM push_group_member WHERE group_id = @group AND user_id IN {tables.Each("@users")}",
            new { group, users = JsonSerializer.Serialize(users) },
            cancellationToken
        );

    /// <summary>Members in ordinal order of their ids (UTF-8), after one, or from the first.</summary>
    /// <param name="until">Only those who were added up to then, or null for all.</param>
    /// <param name="limit">1 to 1,000.</param>
    public ValueTask<ImmutableArray<string>> ListAsync(
        string group,
        string? after,
        DateTimeOffset? until,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            "SELECT user_id FROM push_group_member WHERE group_id = @group AND user_id > @after AND added <= @until ORDER BY user_id LIMIT @limit",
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

/// <param name="Fingerprint">A hash of all that was asked: a repeat has the same.</param>
/// <param name="Total">For how many users it is; 0 for a group.</param>
/// <param name="SearchKey">Written for <see cref="PushHistory"/>; not read back.</param>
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

internal sealed record MessageProgress(int Notified, string? Last, bool IsDone);

/// <summary>A notification on a user's list.</summary>
/// <param name="Id">Its id: the message's, or that and a part of its own after a point.</param>
/// <param name="Devices">Written for <see cref="PushHistory"/>; not read back.</param>
internal sealed record StoredNotification(
    string User,
    string Id,
    string Message,
    DateTimeOffset Created,
    DateTimeOffset? ValidTo,
    IReadOnlyList<NotifiedDevice>? Devices = null
);

/// <summary>A notification and what was done with it.</summary>
internal sealed record ListedNotification(
    StoredNotification Notification,
    ReadOnlyMemory<byte> Content,
    NotificationMark Mark,
    DateTimeOffset? MarkedAt
);
