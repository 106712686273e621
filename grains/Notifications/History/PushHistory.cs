namespace Actors.Notifications;

/// <summary>Queries the messages of all senders and their recipients, for staff.</summary>
/// <remarks>
/// Staff must not see a URL that can be personal, such as a meeting link. They must not see the message ID either,
/// because it can be used to look up the URL. Results identify a message by a hash of its ID, called its
/// <em>reference</em>.
/// </remarks>
public sealed class PushHistory(Tables tables, TimeProvider time)
{
    private const string MessageColumns = """
        m.id, m.content, m.created, m.due, m.user_id, m.group_id, m.total, m.told, m.done, m.audience, m.stopped,
        m.purged, m.topic_name, m.withdrawn, m.series, m.started, m.expired, m.awaits_extension, m.author_id,
        coalesce((SELECT a.name FROM staff_account a WHERE a.id = m.author_id), m.author_name) AS author
        """;

    public static string GetMessageReference(string message) => TextHash.ToHex(message, bytes: 12);

    internal static string GetSearchKey(NotificationContent content) =>
        $"{NameKey.From(content.Summary)} {NameKey.From(content.Origin)}";

    /// <summary>Lists all messages, except the future dates of series.</summary>
    public Task<ListPage<ListedMessage>> ListMessagesAsync(ListQuery query, CancellationToken cancellationToken) =>
        PageMessagesAsync(
            // In this form, the total is counted from the index by time alone.
            """
            NOT (m.created > @now AND m.id IN (SELECT id FROM push_message WHERE created > @now AND series IS NOT NULL))
            """,
            "m.created DESC, m.id DESC",
            series: null,
            query,
            cancellationToken
        );

    /// <summary>Lists the scheduled messages and skipped dates, earliest first.</summary>
    /// <param name="series">The only series to list, or null for all messages.</param>
    public Task<ListPage<ListedMessage>> ListUpcomingAsync(
        string? series,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var where = MessageSchedule.IsUpcomingSql + (series is null ? "" : " AND m.series = @series");
        return PageMessagesAsync(where, "m.due, m.topic_name, m.id", series, query, cancellationToken);
    }

    /// <summary>Lists the past and future dates of a series, latest first.</summary>
    public Task<ListPage<ListedMessage>> ListSeriesAsync(
        string series,
        ListQuery query,
        CancellationToken cancellationToken
    ) => PageMessagesAsync("m.series = @series", "m.due DESC, m.id", series, query, cancellationToken);

    /// <summary>Lists the last dates of the series that are about to run out, or have just done so.</summary>
    public Task<ListPage<ListedMessage>> ListRunningOutAsync(ListQuery query, CancellationToken cancellationToken)
    {
        var notice = MessageSchedule.ExtensionNotice.Ticks;
        var where =
            $"m.series IS NOT NULL AND m.awaits_extension AND m.due BETWEEN @now - {notice} AND @now + {notice}";

        // Without the series in the order, SQLite would read the index of all messages instead of that of series.
        return PageMessagesAsync(where, "m.due, m.series, m.id", series: null, query, cancellationToken);
    }

    public async Task<MessageReport?> FindMessageAsync(string reference, CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<MessageRow>(
            $"SELECT {MessageColumns} FROM push_message m WHERE m.reference = @reference",
            new { reference },
            cancellationToken
        );
        return (await ReadReportsAsync(rows, cancellationToken)).Values.FirstOrDefault();
    }

    /// <summary>Lists the recipients of a message with the outcome on each of their devices.</summary>
    /// <param name="undelivered">
    /// If true, lists only the recipients who were not reached: none of their deliveries was sent, and they have not
    /// read the message.
    /// </param>
    public Task<ListPage<RecipientOutcome>> ListRecipientsAsync(
        string reference,
        bool undelivered,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        // If this named the message, SQLite would read all of its sent deliveries for each recipient.
        var sent = $"""
            SELECT 1 FROM push_delivery d
            WHERE d.user_id = n.user_id AND d.notification = n.id AND d.state = {(int)DeliveryState.Sent}
            """;
        var list = CreateRecipientOutcomeQuery("n.user_id") with
        {
            Where =
                "n.message = (SELECT id FROM push_message WHERE reference = @reference)"
                + (undelivered ? $" AND n.mark = 0 AND NOT EXISTS ({sent})" : ""),
            TextSearchSql = "n.user_id",
        };
        return ListRecipientOutcomesAsync(list, query, new { reference }, cancellationToken);
    }

    public Task<ListPage<RecipientOutcome>> ListUserMessagesAsync(
        string user,
        ListQuery query,
        CancellationToken cancellationToken
    ) =>
        ListRecipientOutcomesAsync(
            CreateRecipientOutcomeQuery("n.created DESC, n.id DESC") with
            {
                Where = "n.user_id = @user",
                NameSearchSql = "m.search_key",
            },
            query,
            new { user },
            cancellationToken
        );

    /// <summary>Lists the next 20 scheduled messages for a user or for one of the user's groups.</summary>
    public async ValueTask<ImmutableArray<ListedMessage>> ListScheduledMessagesAsync(
        string user,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<MessageRow>(
            $"""
            SELECT {MessageColumns} FROM push_message m
            WHERE NOT done AND m.due > @now AND (m.user_id = @user OR EXISTS (
              SELECT 1 FROM push_group_member g
              WHERE g.group_id = m.group_id AND g.user_id = @user))
            ORDER BY m.due LIMIT 20
            """,
            new { user, now },
            cancellationToken
        );
        var reports = await ReadReportsAsync(rows, cancellationToken);
        return [.. rows.Select(row => reports[row.Id].Message)];
    }

    private static ListSql CreateRecipientOutcomeQuery(string order) =>
        new(
            $"{MessageColumns}, n.id AS notification, n.user_id AS recipient, n.marked_at, n.devices",
            "notification n JOIN push_message m ON m.id = n.message",
            order
        );

    private async Task<ListPage<ListedMessage>> PageMessagesAsync(
        string where,
        string order,
        string? series,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var list = new ListSql(MessageColumns, "push_message m", order)
        {
            Where = where,
            NameSearchSql = "m.search_key",
            TextSearchSql = "coalesce(m.user_id, m.group_id, m.topic_name, '')",
            Sorts =
            {
                ["created"] = "m.created",
                ["due"] = "m.due",
                ["summary"] = "m.search_key",
            },
        };
        var parameters = new { series, now = time.GetUtcNow() };
        var page = await tables.PageAsync<MessageRow>(list, query, parameters, cancellationToken);
        var reports = await ReadReportsAsync(page.Items, cancellationToken);
        return page.Select(row => reports[row.Id].Message);
    }

    private async Task<ListPage<RecipientOutcome>> ListRecipientOutcomesAsync(
        ListSql list,
        ListQuery query,
        object parameters,
        CancellationToken cancellationToken
    )
    {
        var page = await tables.PageAsync<RecipientOutcomeRow>(list, query, parameters, cancellationToken);
        var deliveries = await tables.ListAsync(
            $"""
            SELECT {DeliveryInfoRow.Columns}, due, expires FROM push_delivery
            WHERE user_id IN {tables.JsonValuesSql("@users")} AND notification IN {tables.JsonValuesSql("@ids")}
            """,
            new
            {
                users = ColumnTypes.ToJson(page.Items.Select(row => row.Recipient)),
                ids = ColumnTypes.ToJson(page.Items.Select(row => row.Notification)),
            },
            (DeliveryRow row) => new DeliveryDetails(row.ToInfo(), row.Due, row.Expires),
            cancellationToken
        );
        var reports = await ReadReportsAsync(page.Items, cancellationToken);
        var byNotification = deliveries.ToLookup(delivery => delivery.Info.Notification);
        return page.Select(row => new RecipientOutcome(
            row.Recipient,
            reports[row.Id].Message,
            row.MarkedAt,
            DeliveryOutcomes.GetDeviceOutcomes(
                ColumnTypes.FromJson<NotifiedDevice[]>(row.Devices),
                byNotification[row.Notification],
                row.MarkedAt,
                time.GetUtcNow(),
                row.Stopped
            )
        ));
    }

    /// <summary>Counts the deliveries of each message once, and returns the reports by message ID.</summary>
    private async Task<Dictionary<string, MessageReport>> ReadReportsAsync(
        IEnumerable<MessageRow> rows,
        CancellationToken cancellationToken
    )
    {
        var messages = rows.DistinctBy(row => row.Id, StringComparer.Ordinal).ToList();
        var counts = await tables.ListAsync<StateCountRow>(
            $"""
            SELECT message, state, count(*) AS amount FROM push_delivery
            WHERE message IN {tables.JsonValuesSql("@ids")} GROUP BY message, state
            """,
            new { ids = ColumnTypes.ToJson(messages.Select(row => row.Id)) },
            cancellationToken
        );
        var byMessage = counts.ToLookup(count => count.Message, StringComparer.Ordinal);
        return messages.ToDictionary(
            row => row.Id,
            row => row.ToReport([.. byMessage[row.Id]], time.GetUtcNow()),
            StringComparer.Ordinal
        );
    }

    private record MessageRow
    {
        public required string Id { get; init; }

        public required byte[] Content { get; init; }

        public required DateTimeOffset Created { get; init; }

        public required DateTimeOffset Due { get; init; }

        public required string? UserId { get; init; }

        public required string? GroupId { get; init; }

        public required int Total { get; init; }

        public required int Told { get; init; }

        public required bool Done { get; init; }
        public required string? Audience { get; init; }
        public required string? TopicName { get; init; }
        public required string? Author { get; init; }
        public required bool Stopped { get; init; }
        public required bool Withdrawn { get; init; }
        public required bool Purged { get; init; }
        public required string? Series { get; init; }
        public required bool Started { get; init; }
        public required bool Expired { get; init; }
        public required bool AwaitsExtension { get; init; }
        public required string? AuthorId { get; init; }

        public MessageReport ToReport(StateCountRow[] counts, DateTimeOffset now)
        {
            var sent = counts.Where(count => count.State is DeliveryState.Sent).Sum(count => count.Amount);
            var waiting = Stopped
                ? 0
                : counts.Where(count => count.State < DeliveryState.Sent).Sum(count => count.Amount);
            var read = counts.Where(count => count.State is DeliveryState.Read).Sum(count => count.Amount);
            var undelivered = counts.Sum(count => count.Amount) - sent - waiting - read;
            var status = this switch
            {
                { Purged: true } => PushMessageStatus.Unknown,
                { Stopped: true } => PushMessageStatus.Stopped,
                { Done: false } when Due > now => PushMessageStatus.Scheduled,
                _ when !Done || waiting > 0 => PushMessageStatus.Sending,
                _ when sent > 0 => PushMessageStatus.Sent,
                _ when read > 0 && (undelivered == 0 || UserId is not null) => PushMessageStatus.Read,
                _ => PushMessageStatus.NotDelivered,
            };
            return new(ToMessage(status, sent, undelivered, now), sent, waiting, undelivered);
        }

        private ListedMessage ToMessage(PushMessageStatus status, long reached, long undelivered, DateTimeOffset now)
        {
            var content = NotificationContentCodec.Decode(Content);
            // Hide the body of a message that delivers a print PIN. Anyone who sees the PIN could print the file.
            var body = ReservedUserIds.IsReserved(UserId) ? "" : content.Body;
            var isLinkShared = Audience is not null || (AuthorId is not null && GroupId is not null);
            var isSkipped = Series is not null && Stopped && !Started;
            var isEditable = Due > now && !Started && (Series is not null || (AuthorId is not null && !Done));
            return new(
                GetMessageReference(Id),
                content.Origin,
                content.Summary,
                body,
                content.Urgency is Urgency.High,
                Created,
                Due,
                UserId,
                GroupId,
                Total,
                Told,
                Done,
                Audience is SendMessage.Everyone ? null : Audience,
                TopicName,
                Audience is SendMessage.Everyone,
                status,
                reached,
                Author,
                isLinkShared ? content.Url : null,
                undelivered,
                Withdrawn || (Stopped && Audience is not null && !isSkipped),
                content.ValidTo,
                Expired,
                Series,
                isSkipped,
                isEditable,
                AwaitsExtension && Due <= now + MessageSchedule.ExtensionNotice
            );
        }
    }

    private sealed record StateCountRow(string Message, DeliveryState State, long Amount);

    private sealed record RecipientOutcomeRow : MessageRow
    {
        public required string Notification { get; init; }

        public required string Recipient { get; init; }

        public required DateTimeOffset? MarkedAt { get; init; }

        public required string Devices { get; init; }
    }

    private sealed record DeliveryRow : DeliveryInfoRow
    {
        public required DateTimeOffset Due { get; init; }

        public required DateTimeOffset Expires { get; init; }
    }
}
