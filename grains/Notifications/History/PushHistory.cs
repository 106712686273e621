using System.Data.Common;

namespace Actors.Notifications;

/// <summary>
/// Lets staff query the messages of all senders. Results omit each message's URL, which can be a personal meeting link.
/// They also omit the message ID, which can be used to look up the URL. A message is identified by its
/// <em>reference</em> instead, which is a hash of the ID.
/// </summary>
public sealed class PushHistory(Tables tables)
{
    private const string MessageColumns =
        "m.id, m.content, m.created, m.due, m.user_id, m.group_id, m.total, m.told, m.done";
    private const string MemberColumns = "group_id, user_id, added";

    public static string GetReference(string message) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(message)).AsSpan(0, 12));

    internal static string GetSearchKey(NotificationContent content) =>
        $"{NameKey.From(content.Summary)} {NameKey.From(content.Origin)}";

    public async Task<ListPage<ListedMessage>> ListMessagesAsync(ListQuery query, CancellationToken cancellationToken)
    {
        await BackfillAsync(cancellationToken);
        var list = new ListSql(MessageColumns, "push_message m", "m.created DESC, m.id DESC")
        {
            SearchKey = "m.search_key",
            SearchText = "coalesce(m.user_id, m.group_id, '')",
            Sorts = { ["created"] = "m.created", ["summary"] = "m.search_key" },
        };
        return await tables.PageAsync(list, query, parameters: null, ReadMessage, cancellationToken);
    }

    public async Task<MessageReport?> FindAsync(string reference, CancellationToken cancellationToken)
    {
        await BackfillAsync(cancellationToken);
        const string Count = "SELECT count(*) FROM push_delivery d WHERE d.message = m.id AND d.kind = 0 AND d.state";
        return await tables.FindAsync(
            $"""
            SELECT {MessageColumns}, ({Count} = 2), ({Count} < 2), ({Count} > 2)
            FROM push_message m WHERE m.reference = @reference
            """,
            new { reference },
            row => new MessageReport(ReadMessage(row), row.GetInt64(9), row.GetInt64(10), row.GetInt64(11)),
            cancellationToken
        );
    }

    /// <summary>Lists the recipients of a message with the outcome on each of their devices.</summary>
    /// <param name="undelivered">
    /// If true, lists only the recipients who were not reached: no push was sent to them, and they have not read the
    /// message.
    /// </param>
    public Task<ListPage<PushReceipt>> ListRecipientsAsync(
        string reference,
        bool undelivered,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        const string Sent = "SELECT 1 FROM push_delivery d WHERE d.notification = n.id AND d.kind = 0 AND d.state = 2";
        var list = CreateReceiptQuery("n.user_id") with
        {
            Where =
                "n.message = (SELECT id FROM push_message WHERE reference = @reference)"
                + (undelivered ? $" AND n.mark = 0 AND NOT EXISTS ({Sent})" : ""),
            SearchText = "n.user_id",
        };
        return ListReceiptsAsync(list, query, new { reference }, cancellationToken);
    }

    public Task<ListPage<PushReceipt>> ListUserMessagesAsync(
        string user,
        ListQuery query,
        CancellationToken cancellationToken
    ) =>
        ListReceiptsAsync(
            CreateReceiptQuery("n.created DESC, n.id DESC") with
            {
                Where = "n.user_id = @user",
                SearchKey = "m.search_key",
            },
            query,
            new { user },
            cancellationToken
        );

    /// <summary>Lists the next 20 scheduled messages for a user or for one of the user's groups.</summary>
    public ValueTask<ImmutableArray<ListedMessage>> ListScheduledAsync(
        string user,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {MessageColumns} FROM push_message m
            WHERE NOT done AND m.due > @now AND (m.user_id = @user OR EXISTS (
              SELECT 1 FROM push_group_member g
              WHERE g.group_id = m.group_id AND g.user_id = @user AND g.added <= m.created))
            ORDER BY m.due LIMIT 20
            """,
            new { user, now },
            ReadMessage,
            cancellationToken
        );

    /// <summary>Lists the users who have at least one device.</summary>
    public Task<ListPage<ListedUser>> ListUsersAsync(ListQuery query, CancellationToken cancellationToken) =>
        tables.PageAsync(
            CreateCountQuery("push_subscriber", "user_id"),
            query,
            parameters: null,
            row => new ListedUser(row.GetString(0), row.GetInt64(1)),
            cancellationToken
        );

    public Task<ListPage<ListedGroup>> ListGroupsAsync(ListQuery query, CancellationToken cancellationToken) =>
        tables.PageAsync(
            CreateCountQuery("push_group_member", "group_id"),
            query,
            parameters: null,
            row => new ListedGroup(row.GetString(0), row.GetInt64(1)),
            cancellationToken
        );

    public Task<ListPage<GroupMembership>> ListMembersAsync(
        string group,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var list = new ListSql(MemberColumns, "push_group_member", "user_id")
        {
            Where = "group_id = @group",
            SearchText = "user_id",
            Sorts = { ["user"] = "user_id", ["added"] = "added" },
        };
        return tables.PageAsync(list, query, new { group }, ReadMember, cancellationToken);
    }

    public ValueTask<ImmutableArray<GroupMembership>> ListUserGroupsAsync(
        string user,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"SELECT {MemberColumns} FROM push_group_member WHERE user_id = @user ORDER BY group_id LIMIT 100",
            new { user },
            ReadMember,
            cancellationToken
        );

    private static ListSql CreateCountQuery(string table, string column) =>
        new(
            "id, amount",
            $"(SELECT {column} AS id, count(*) AS amount FROM {table} GROUP BY {column}) AS counted",
            "id"
        )
        {
            SearchText = "id",
        };

    private static ListSql CreateReceiptQuery(string order) =>
        new(
            $"{MessageColumns}, n.id, n.user_id, n.marked_at, n.devices",
            "notification n JOIN push_message m ON m.id = n.message",
            order
        );

    private async Task<ListPage<PushReceipt>> ListReceiptsAsync(
        ListSql list,
        ListQuery query,
        object parameters,
        CancellationToken cancellationToken
    )
    {
        await BackfillAsync(cancellationToken);
        var page = await tables.PageAsync(
            list,
            query,
            parameters,
            row =>
                (
                    Message: ReadMessage(row),
                    Id: row.GetString(9),
                    User: row.GetString(10),
                    Read: row.GetTimeOrNull(11),
                    Devices: row.GetJsonOrNull<NotifiedDevice[]>(12)
                ),
            cancellationToken
        );
        var deliveries = await tables.ListAsync(
            $"""
            SELECT {DeliveryStore.InfoColumns}, origin, due, expires FROM push_delivery
            WHERE notification IN {tables.JsonValuesSql("@ids")} AND kind = 0
            """,
            new { ids = ColumnTypes.Json(page.Items.Select(row => row.Id)) },
            row => new DeliveryDetails(DeliveryStore.ReadInfo(row), row.GetString(8), row.GetTime(9), row.GetTime(10)),
            cancellationToken
        );
        var byNotification = deliveries.ToLookup(delivery => delivery.Info.Notification);
        return page.Select(row => new PushReceipt(
            row.User,
            row.Message,
            row.Read,
            DeliveryOutcomes.GetDeviceOutcomes(row.Devices, byNotification[row.Id], row.Read)
        ));
    }

    /// <summary>
    /// Fills in the <c>reference</c> and <c>search_key</c> columns of messages that were stored before those columns
    /// existed.
    /// </summary>
    private async Task BackfillAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var rows = await tables.ListAsync(
                "SELECT id, content FROM push_message WHERE reference IS NULL LIMIT 500",
                parameters: null,
                row => new
                {
                    message = row.GetString(0),
                    hash = GetReference(row.GetString(0)),
                    words = GetSearchKey(ContentCodec.Decode(row.GetByteArray(1))),
                },
                cancellationToken
            );
            if (rows.IsEmpty)
            {
                return;
            }

            await tables.WriteAsync(
                $"""
                UPDATE push_message SET reference = item.hash, search_key = item.words
                FROM {tables.JsonRowsSql(
                    "@rows",
                    "message text, hash text, words text"
                )} WHERE push_message.id = item.message
                """,
                new { rows = ColumnTypes.Json(rows) },
                cancellationToken
            );
        }
    }

    private static GroupMembership ReadMember(DbDataReader row) =>
        new(row.GetString(0), row.GetString(1), row.GetTime(2));

    private static ListedMessage ReadMessage(DbDataReader row)
    {
        var content = ContentCodec.Decode(row.GetByteArray(1));
        // Hide the body of a message that delivers a print PIN. Anyone who sees the PIN could print the file.
        var body = PrivateUsers.IsPrivate(row.GetStringOrNull(4)) ? "" : content.Body;
        return new(
            GetReference(row.GetString(0)),
            content.Origin,
            content.Summary,
            body,
            content.Urgency is Urgency.High,
            row.GetTime(2),
            row.GetTime(3),
            row.GetStringOrNull(4),
            row.GetStringOrNull(5),
            row.GetInt32(6),
            row.GetInt32(7),
            row.GetBoolean(8)
        );
    }
}
