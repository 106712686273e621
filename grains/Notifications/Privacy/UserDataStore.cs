using System.Runtime.CompilerServices;

namespace Actors.Notifications;

/// <summary>Finds, reads and deletes the rows that mention a user, in all tables of notifications.</summary>
public sealed class UserDataStore(Tables tables, MessageStore messages, NotificationTotals totals)
{
    /// <summary>
    /// Replaces an erased user in a list of recipients. The others must keep their positions, because an unfinished
    /// message resumes at a position.
    /// </summary>
    public const string ErasedRecipient = "";

    private const int BatchSize = 1_000;

    /// <summary>The most messages to a single user whose text one search reads.</summary>
    private const int MaxSearchedMessages = 100_000;

    /// <summary>The tables that have an indexed <c>user_id</c> column.</summary>
    private static readonly string[] s_userTables =
    [
        "push_user",
        "push_subscriber",
        "push_group_member",
        "notification",
        "push_delivery",
        "push_message",
    ];

    /// <summary>Returns whether any row mentions the user.</summary>
    public async Task<bool> ExistsAsync(string user, CancellationToken cancellationToken)
    {
        var conditions = s_userTables.Select(table => $"EXISTS (SELECT 1 FROM {table} WHERE user_id = @user)");
        var hasOwnRows = await tables.FindAsync<bool>(
            $"SELECT {string.Join(" OR ", conditions)}",
            new { user },
            cancellationToken
        );
        return hasOwnRows || await ReadChunksAsync(user, cancellationToken).AnyAsync(cancellationToken);
    }

    /// <summary>Lists every user that a row mentions. A user can be listed several times.</summary>
    public async IAsyncEnumerable<string> ListUsersAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        foreach (var table in s_userTables)
        {
            var pages = KeysetPaging.ReadAsync<string>(last =>
                tables.ListAsync<string>(
                    $"SELECT DISTINCT user_id FROM {table} WHERE user_id > @after ORDER BY user_id LIMIT {BatchSize}",
                    new { after = last ?? "" },
                    cancellationToken
                )
            );
            await foreach (var user in pages.SelectMany(page => page).WithCancellation(cancellationToken))
            {
                yield return user;
            }
        }

        await foreach (var chunk in ReadChunksAsync(user: null, cancellationToken))
        {
            foreach (var user in chunk.ParseUsers().Where(user => user != ErasedRecipient))
            {
                yield return user;
            }
        }
    }

    /// <summary>Reads the newest messages that were sent to one user, or to a list of only one.</summary>
    /// <param name="filter">Applies to the content, the ID and the reference.</param>
    public IAsyncEnumerable<DirectMessage> ReadDirectMessagesAsync(
        TextFilter filter,
        CancellationToken cancellationToken
    ) =>
        KeysetPaging
            .ReadAsync<DirectMessage>(last =>
                tables.ListAsync<DirectMessage>(
                    $"""
                    SELECT id, user_id, created, content,
                      (SELECT u.users FROM push_message_users u WHERE u.message = m.id AND u.chunk = 0) AS users
                    FROM push_message m
                    WHERE (created, id) < (@created, @id) AND (coalesce(user_id, '') <> '' OR total = 1)
                      AND {TextFilter.ToSql(tables, "@filter", "content", "id", "reference")}
                    ORDER BY created DESC, id DESC LIMIT {BatchSize}
                    """,
                    new
                    {
                        created = last?.Created ?? DateTimeOffset.MaxValue,
                        id = last?.Id ?? "",
                        filter = filter.Parameter,
                    },
                    cancellationToken
                )
            )
            .SelectMany(page => page)
            .Take(MaxSearchedMessages);

    public ValueTask<ImmutableArray<UserGroupRow>> ListGroupsAsync(
        string user,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<UserGroupRow>(
            "SELECT group_id, added FROM push_group_member WHERE user_id = @user ORDER BY added DESC LIMIT @limit",
            new { user, limit },
            cancellationToken
        );

    /// <summary>Returns the user's notifications, including dismissed and expired ones, newest first.</summary>
    public ValueTask<ImmutableArray<UserNotificationRow>> ListNotificationsAsync(
        string user,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<UserNotificationRow>(
            """
            SELECT n.created, n.mark, n.marked_at, m.content
            FROM notification n JOIN push_message m ON m.id = n.message
            WHERE n.user_id = @user ORDER BY n.created DESC, n.id DESC LIMIT @limit
            """,
            new { user, limit },
            cancellationToken
        );

    /// <summary>Returns the unsent messages that name the user as a recipient, latest first.</summary>
    public async Task<ImmutableArray<ScheduledMessageRow>> ListScheduledMessagesAsync(
        string user,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var listed = await ReadChunksAsync(user, cancellationToken)
            .Select(chunk => chunk.Message)
            .ToListAsync(cancellationToken);
        return await tables.ListAsync<ScheduledMessageRow>(
            $"""
            SELECT due, content FROM push_message
            WHERE NOT done AND (user_id = @user OR id IN {tables.JsonValuesSql("@listed")})
            ORDER BY due DESC LIMIT @limit
            """,
            new
            {
                user,
                listed = JsonSerializer.Serialize(listed),
                limit,
            },
            cancellationToken
        );
    }

    /// <summary>Returns the user's deliveries, newest first.</summary>
    public ValueTask<ImmutableArray<UserDeliveryRow>> ListDeliveriesAsync(
        string user,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<UserDeliveryRow>(
            """
            SELECT device, origin, queued, state, last_attempt, shown_at FROM push_delivery
            WHERE user_id = @user ORDER BY queued DESC LIMIT @limit
            """,
            new { user, limit },
            cancellationToken
        );

    /// <summary>
    /// Removes the user from all groups and lists of recipients, and deletes a batch of the messages that have no other
    /// recipient.
    /// </summary>
    /// <returns>True if no group or message mentions the user any more.</returns>
    public async Task<bool> RemoveRecipientAsync(string user, CancellationToken cancellationToken)
    {
        if (!await DeleteDirectMessagesAsync(user, cancellationToken))
        {
            return false;
        }

        var isRemoved = true;
        await foreach (var chunk in ReadChunksAsync(user, cancellationToken))
        {
            isRemoved &= await TryRemoveFromChunkAsync(chunk, user, cancellationToken);
        }

        // An unfinished message to a group needs its last recipient to resume. It replaces the ID at its next batch.
        var resuming = await tables.WriteAsync<int>(
            """
            DELETE FROM push_group_member WHERE user_id = @user;
            SELECT 1 FROM push_message WHERE last = @user LIMIT 1
            """,
            new { user },
            cancellationToken
        );
        return isRemoved && resuming.IsEmpty;
    }

    /// <summary>Lists the unfinished messages that need the user's ID to resume.</summary>
    public ValueTask<ImmutableArray<string>> ListResumingMessagesAsync(
        string user,
        CancellationToken cancellationToken
    ) => tables.ListAsync<string>("SELECT id FROM push_message WHERE last = @user", new { user }, cancellationToken);

    /// <summary>Deletes a batch of the messages sent only to this user, and returns whether none are left.</summary>
    public async Task<bool> DeleteDirectMessagesAsync(string user, CancellationToken cancellationToken)
    {
        var direct = await tables.ListAsync<string>(
            $"SELECT id FROM push_message WHERE user_id = @user LIMIT {BatchSize}",
            new { user },
            cancellationToken
        );
        await messages.DeleteAsync(direct, cancellationToken);
        return direct.Length < BatchSize;
    }

    /// <summary>Cancels the user's pending deliveries, without the webhook events that would name the user.</summary>
    public async ValueTask CancelDeliveriesAsync(string user, CancellationToken cancellationToken)
    {
        var cancel = new SqlStatement(
            $"""
            UPDATE push_delivery SET state = {(int)DeliveryState.Gone}
            WHERE user_id = @user AND {DeliverySql.IsWaiting}
            """,
            new { user }
        );
        await tables.WriteAsync(
            [totals.CountEnded(DeliveryState.Gone, "user_id = @user", new { user }), cancel],
            cancellationToken
        );
    }

    /// <summary>Returns the queues that the user's deliveries used most recently.</summary>
    public ValueTask<ImmutableArray<PushQueueKey>> ListQueuesAsync(string user, CancellationToken cancellationToken) =>
        tables.ListAsync<PushQueueKey>(
            """
            SELECT origin, part FROM push_delivery WHERE user_id = @user
            GROUP BY origin, part ORDER BY max(place) DESC LIMIT 100
            """,
            new { user },
            cancellationToken
        );

    /// <summary>Deletes a batch of the user's notifications and deliveries. Returns true if none are left.</summary>
    public async ValueTask<bool> DeleteNotificationBatchAsync(string user, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            DELETE FROM push_delivery WHERE place IN (
              SELECT place FROM push_delivery WHERE user_id = @user LIMIT {BatchSize});
            DELETE FROM notification WHERE place IN (
              SELECT place FROM notification WHERE user_id = @user LIMIT {BatchSize})
            """,
            new { user },
            cancellationToken
        ) < BatchSize;

    private static bool AreAllErased(List<string> recipients) =>
        recipients.TrueForAll(recipient => recipient == ErasedRecipient);

    private async Task<bool> AreOtherChunksErasedAsync(RecipientChunk chunk, CancellationToken cancellationToken)
    {
        var others = await tables.ListAsync<RecipientChunk>(
            "SELECT message, chunk, users FROM push_message_users WHERE message = @Message AND chunk <> @Chunk",
            new { chunk.Message, chunk.Chunk },
            cancellationToken
        );
        return others.All(other => AreAllErased(other.ParseUsers()));
    }

    /// <summary>Reads the parts of recipient lists that contain a user, or all parts if the user is null.</summary>
    private async IAsyncEnumerable<RecipientChunk> ReadChunksAsync(
        string? user,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        // The lists have no index by user. The query reads a fixed number of rows, and omits the text of those that
        // cannot match.
        var users = user is null ? "users" : "CASE WHEN replace(users, @quoted, '') <> users THEN users ELSE '[]' END";
        var pages = KeysetPaging.ReadAsync<RecipientChunk>(last =>
            tables.ListAsync<RecipientChunk>(
                $"""
                SELECT message, chunk, {users} AS users FROM push_message_users
                WHERE (message, chunk) > (@afterMessage, @afterChunk) ORDER BY message, chunk LIMIT 200
                """,
                new
                {
                    quoted = JsonSerializer.Serialize(user),
                    afterMessage = last?.Message ?? "",
                    afterChunk = last?.Chunk ?? 0,
                },
                cancellationToken
            )
        );
        await foreach (var chunk in pages.SelectMany(page => page).WithCancellation(cancellationToken))
        {
            if (user is null || chunk.ParseUsers().Contains(user))
            {
                yield return chunk;
            }
        }
    }

    /// <returns>False if another erasure changed the list in the meantime.</returns>
    private async Task<bool> TryRemoveFromChunkAsync(
        RecipientChunk chunk,
        string user,
        CancellationToken cancellationToken
    )
    {
        var remaining = chunk.ParseUsers().ConvertAll(recipient => recipient == user ? ErasedRecipient : recipient);
        if (AreAllErased(remaining) && await AreOtherChunksErasedAsync(chunk, cancellationToken))
        {
            await messages.DeleteAsync([chunk.Message], cancellationToken);
            return true;
        }

        var rowCount = await tables.WriteAsync(
            """
            UPDATE push_message_users SET users = @remaining
            WHERE message = @Message AND chunk = @Chunk AND users = @Users
            """,
            new
            {
                chunk.Message,
                chunk.Chunk,
                chunk.Users,
                remaining = JsonSerializer.Serialize(remaining),
            },
            cancellationToken
        );
        return rowCount == 1;
    }

    /// <summary>A row of <c>push_message_users</c>.</summary>
    private sealed record RecipientChunk(string Message, int Chunk, string Users)
    {
        public List<string> ParseUsers() => JsonSerializer.Deserialize<List<string>>(Users)!;
    }
}

/// <summary>A message to a single user.</summary>
/// <param name="Users">The list of recipients as a JSON array, if the message was sent to a list.</param>
public sealed record DirectMessage(string Id, string? UserId, DateTimeOffset Created, byte[] Content, string? Users)
{
    /// <summary>Returns the user's ID, or null if the message no longer has a recipient.</summary>
    public string? FindRecipient()
    {
        var listed = Users is null ? null : JsonSerializer.Deserialize<List<string>>(Users)!.FirstOrDefault();
        var recipient = listed ?? UserId;
        return string.IsNullOrEmpty(recipient) ? null : recipient;
    }
}

/// <summary>A group that a user belongs to.</summary>
public sealed record UserGroupRow(string GroupId, DateTimeOffset Added);

/// <summary>A notification in a user's export.</summary>
public sealed record UserNotificationRow(
    DateTimeOffset Created,
    NotificationMark Mark,
    DateTimeOffset? MarkedAt,
    byte[] Content
);

/// <summary>An unsent message in a user's export.</summary>
public sealed record ScheduledMessageRow(DateTimeOffset Due, byte[] Content);

/// <summary>A delivery in a user's export.</summary>
public sealed record UserDeliveryRow(
    string Device,
    string Origin,
    DateTimeOffset Queued,
    DeliveryState State,
    DateTimeOffset? LastAttempt,
    DateTimeOffset? ShownAt
);
