using System.Runtime.InteropServices;

namespace Actors.Notifications;

/// <summary>Stores messages, their recipients and how many of the recipients have been notified.</summary>
public sealed class MessageStore(Tables tables, NotificationTotals totals)
{
    /// <summary>Published when a message may have been withdrawn.</summary>
    internal const string WithdrawalSignalName = "push-withdrawals";

    /// <summary>Whether the message <c>m</c> is withdrawn. Stopping a public message also withdraws it.</summary>
    internal const string IsWithdrawnSql = "(m.audience IS NOT NULL AND (m.withdrawn OR m.stopped))";

    /// <summary>The name of a staff account is not copied, because it must disappear with the account.</summary>
    internal const string AuthorNameSql =
        "CASE WHEN NOT EXISTS (SELECT 1 FROM staff_account a WHERE a.id = @authorId) THEN @authorName END";

    /// <summary>The columns of the JSON that <see cref="ToChunks"/> returns.</summary>
    internal const string ChunkColumns = "chunk integer, users text";

    /// <summary>
    /// The number of recipients in each row of <c>push_message_users</c>, where they are stored as a JSON array. One
    /// row per recipient would be too slow for a message with 100,000 recipients.
    /// </summary>
    private const int RecipientsPerRow = 1_000;

    private const string Columns =
        "id, fingerprint, content, created, due, group_id, user_id, total, told, last, done, audience, series";

    /// <summary>Adds a message and its list of recipients (empty for a group) in one transaction.</summary>
    /// <returns>The new message, or the existing message if the id is already in use.</returns>
    public async ValueTask<StoredMessage> AddAsync(
        StoredMessage message,
        ImmutableArray<string> users,
        CancellationToken cancellationToken
    )
    {
        var chunkRows = tables.JsonRowsSql("@chunks", ChunkColumns);
        var insert = new SqlStatement(
            $"""
            INSERT INTO push_message ({Columns}, reference, search_key, valid_to, topic, topic_name, author_id,
                author_name)
              VALUES (@Id, @fingerprint, @content, @Created, @Due, @Group, @User, @Total, @Notified, @Last, @IsDone,
                @Audience, @Series, @reference, @SearchKey, @ValidTo, @Topic,
                (SELECT t.name FROM push_topic t WHERE t.id = @Audience), @authorId,
                {AuthorNameSql})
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
                message.Audience,
                message.Series,
                message.ValidTo,
                message.Topic,
                authorId = message.Author?.Id,
                authorName = message.Author?.Name,
                reference = PushHistory.GetMessageReference(message.Id),
                chunks = ToChunks(users),
            }
        );
        var stored = await tables.WriteAndSignalAsync<MessageRow>(
            [DeliveryQueueStore.SignalName],
            [totals.CountAdded(message), insert],
            cancellationToken
        );
        return stored[0].ToMessage();
    }

    public ValueTask<StoredMessage?> ReadAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"SELECT {Columns} FROM push_message WHERE id = @id",
            new { id },
            (MessageRow row) => row.ToMessage(),
            cancellationToken
        );

    /// <summary>Closes a scheduled message to edits, and returns its final form.</summary>
    /// <returns>Null if it has been postponed, skipped or deleted.</returns>
    internal async Task<StoredMessage?> TryStartAsync(
        string id,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (await ReadAsync(id, cancellationToken) is not { } message)
        {
            return null;
        }

        var start = new SqlStatement(
            $"""
            UPDATE push_message SET started = true WHERE id = @id AND NOT done AND due <= @now;
            SELECT {Columns} FROM push_message WHERE id = @id AND started AND NOT done
            """,
            new { id, now }
        );
        var rows = await tables.WriteAsync<MessageRow>([totals.CountStarted(message, now), start], cancellationToken);
        return rows.FirstOrDefault()?.ToMessage();
    }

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
        var first = from / RecipientsPerRow;
        var chunks = await tables.ListAsync(
            """
            SELECT users FROM push_message_users
            WHERE message = @id AND chunk >= @first AND chunk <= @last ORDER BY chunk
            """,
            new
            {
                id,
                first,
                last = (from + limit - 1) / RecipientsPerRow,
            },
            (string users) => JsonSerializer.Deserialize<string[]>(users)!,
            cancellationToken
        );
        return [.. chunks.SelectMany(chunk => chunk).Skip(from - (first * RecipientsPerRow)).Take(limit)];
    }

    /// <summary>
    /// Stores how many recipients have been notified. Does nothing if the message is already finished.
    /// </summary>
    public async ValueTask SaveProgressAsync(
        string id,
        MessageProgress progress,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            """
            UPDATE push_message SET told = @Notified, last = @Last, done = @IsDone, expired = @IsExpired
            WHERE id = @id AND NOT done
            """,
            new
            {
                id,
                progress.Notified,
                progress.Last,
                progress.IsDone,
                progress.IsExpired,
            },
            cancellationToken
        );

    /// <summary>
    /// Stops a message that has work left. Only a flag is written. The fan-out then ends, and the queues let the
    /// waiting deliveries expire.
    /// </summary>
    /// <returns>The queues that may hold its deliveries in memory.</returns>
    public async Task<ImmutableArray<PushQueueKey>> StopAsync(
        string reference,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var isWaiting = $"d.message = push_message.id AND d.{DeliverySql.IsWaiting}";
        await tables.WriteAndSignalAsync(
            [WithdrawalSignalName],
            $"""
            UPDATE push_message SET stopped = true, done = (done OR due > @now)
            WHERE reference = @reference AND (NOT done OR EXISTS (SELECT 1 FROM push_delivery d WHERE {isWaiting}))
            """,
            new { reference, now },
            cancellationToken
        );
        return await tables.ListAsync<PushQueueKey>(
            $"""
            SELECT d.origin, d.part FROM push_message JOIN push_delivery d ON {isWaiting} WHERE reference = @reference
            GROUP BY d.origin, d.part ORDER BY count(*) DESC LIMIT 1000
            """,
            new { reference },
            cancellationToken
        );
    }

    /// <summary>Takes a message off the subscription page and out of users' lists.</summary>
    /// <returns>False if there is no such message to a topic or to everyone.</returns>
    public async Task<bool> TryWithdrawAsync(string reference, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [WithdrawalSignalName],
            "UPDATE push_message SET withdrawn = true WHERE reference = @reference AND audience IS NOT NULL",
            new { reference },
            cancellationToken
        ) > 0;

    internal ValueTask<bool> IsStoppedAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>("SELECT stopped FROM push_message WHERE id = @id", new { id }, cancellationToken);

    /// <summary>Returns when the first unfinished message is due, or null if there is none.</summary>
    internal ValueTask<DateTimeOffset?> FindEarliestDueTimeAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            "SELECT min(due) FROM push_message WHERE NOT done",
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns the IDs of the due messages that still have recipients to notify, earliest first.</summary>
    public ValueTask<ImmutableArray<string>> ListUnfinishedAsync(
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            "SELECT id FROM push_message WHERE NOT done AND due <= @now ORDER BY due LIMIT @limit",
            new { now, limit },
            cancellationToken
        );

    /// <summary>
    /// Deletes up to <paramref name="limit"/> finished messages that were due earlier than
    /// <paramref name="before"/>, with their recipient lists.
    /// </summary>
    /// <returns>The number of messages deleted.</returns>
    public async ValueTask<int> DeleteOldAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken)
    {
        var ids = await tables.ListAsync<string>(
            """
            SELECT id FROM push_message WHERE done AND created < @before AND due < @before
            ORDER BY created LIMIT @limit
            """,
            new { before, limit },
            cancellationToken
        );

        // A notification that EveryoneInbox added late is not among the oldest rows of its table.
        await tables.WriteAsync(
            $"""
            DELETE FROM notification WHERE message IN (
              SELECT id FROM push_message WHERE id IN {tables.JsonValuesSql("@ids")} AND audience = @everyone)
            """,
            new { ids = JsonSerializer.Serialize(ids), everyone = SendMessage.Everyone },
            cancellationToken
        );
        await DeleteAsync(ids, cancellationToken);
        return ids.Length;
    }

    /// <summary>Deletes messages with their recipient lists, and records that the history lacks them.</summary>
    public async ValueTask DeleteAsync(ImmutableArray<string> ids, CancellationToken cancellationToken)
    {
        var parameters = new { ids = JsonSerializer.Serialize(ids) };
        var sent = await tables.ListAsync<SentRow>(
            $"""
            SELECT user_id, due FROM push_message
            WHERE id IN {tables.JsonValuesSql("@ids")} AND {NotificationTotals.HasBegunSql}
            """,
            parameters,
            cancellationToken
        );
        var latest = sent.Where(row => !SampleIds.IsSample(row.UserId)).MaxBy(row => row.Due);
        var delete = new SqlStatement(
            $"""
            DELETE FROM push_message_users WHERE message IN {tables.JsonValuesSql("@ids")};
            DELETE FROM push_message WHERE id IN {tables.JsonValuesSql("@ids")};
            {MessageSchedule.DeleteEmptySeriesSql}
            """,
            parameters
        );
        await tables.WriteAsync(
            [delete, latest is null ? SqlStatement.None : totals.MarkDeleted(latest.Due)],
            cancellationToken
        );
    }

    /// <summary>Returns a list of recipients as rows for <c>push_message_users</c>, in JSON.</summary>
    internal static string ToChunks(ImmutableArray<string> users) =>
        ColumnTypes.ToJson(
            users
                .Chunk(RecipientsPerRow)
                .Select((chunk, number) => new { chunk = number, users = JsonSerializer.Serialize(chunk) })
        );

    private sealed record SentRow(string? UserId, DateTimeOffset Due);

    private sealed record MessageRow(
        string Id,
        byte[] Fingerprint,
        byte[] Content,
        DateTimeOffset Created,
        DateTimeOffset Due,
        string? GroupId,
        string? UserId,
        int Total,
        int Told,
        string? Last,
        bool Done,
        string? Audience,
        string? Series
    )
    {
        public StoredMessage ToMessage() =>
            new(
                Id,
                ImmutableCollectionsMarshal.AsImmutableArray(Fingerprint),
                Content,
                Created,
                Due,
                GroupId,
                UserId,
                Total,
                new MessageProgress(Told, Last, Done),
                Audience: Audience,
                Series: Series
            );
    }
}
