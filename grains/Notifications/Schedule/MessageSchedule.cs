namespace Actors.Notifications;

/// <summary>Adds series, and changes messages that are still to be sent.</summary>
/// <remarks>
/// Each date of a series is an ordinary message, and a skipped date is a stopped one. These writes bypass
/// <see cref="MessageGrain"/>, so that a whole series changes in one transaction. They leave a message alone once the
/// grain has called <see cref="MessageStore.TryStartAsync"/>.
/// </remarks>
public sealed class MessageSchedule(Tables tables, TimeProvider time)
{
    /// <summary>The most future dates of one series. It allows for a year of daily messages.</summary>
    public const int MaxDates = 400;

    /// <summary>Selects scheduled messages and skipped dates. Each alternative has an index.</summary>
    internal const string IsUpcomingSql =
        "((NOT done AND due > @now) OR (series IS NOT NULL AND due > @now)) AND NOT started";

    /// <summary>How long before and after its last date a series is reported as running out.</summary>
    internal static readonly TimeSpan ExtensionNotice = TimeSpan.FromDays(14);

    /// <summary>Deletes the series that have no date left, because each holds a copy of the text.</summary>
    internal const string DeleteEmptySeriesSql =
        "DELETE FROM push_series WHERE NOT EXISTS (SELECT 1 FROM push_message m WHERE m.series = push_series.id)";

    private const string DateColumns =
        "message text, new_reference text, new_content bytea, new_key text, new_due bigint, new_valid_to bigint";

    /// <summary>Orders the writes, so that a series cannot be added to a topic while the topic is removed.</summary>
    private string LockSql => tables.AdvisoryLockSql(AdvisoryLock.Topics);

    /// <summary>Stores a new or existing series with its rule and text, and adds the dates that it lacks.</summary>
    /// <param name="key">The secret from which the message IDs are derived. A retry must use the same one.</param>
    public async Task AddDatesAsync(
        string series,
        string key,
        SendMessage message,
        SeriesPlan plan,
        CancellationToken cancellationToken
    )
    {
        var rows = plan.Dates.Select(
            (date, index) =>
                new DateRow(
                    TextHash.ToHex($"{key}/{index}", bytes: 24),
                    message.Content with
                    {
                        ValidFrom = date.Times.From,
                        ValidTo = plan.Expires ? date.Times.Until : null,
                    }
                )
                {
                    NewOriginal = $"{date.Original:s}",
                }
        );
        var rowsSql = tables.JsonRowsSql("@rows", $"{DateColumns}, new_original text");

        // The original times of another rule say nothing about the new one. A date that has none is known by its time.
        await tables.WriteAndSignalAsync(
            [DeliveryQueueStore.SignalName],
            $"""
            {LockSql}
            UPDATE push_message SET original_start = NULL
            WHERE series = @series AND NOT @ContinuesRule AND id NOT IN (SELECT message FROM {rowsSql});
            INSERT INTO push_message (id, reference, content, search_key, created, due, valid_to, fingerprint, series,
              group_id, user_id, total, told, done, audience, topic_name, author_id, author_name, time_zone,
              original_start)
            SELECT message, new_reference, new_content, new_key, new_due, new_due, new_valid_to, @fingerprint, @series,
              @Group, @User, @total, 0, false, @Audience, (SELECT t.name FROM push_topic t WHERE t.id = @Audience),
              @authorId, {MessageStore.AuthorNameSql}, @zoneId, new_original
            FROM {rowsSql}
            WHERE NOT EXISTS (SELECT 1 FROM push_message m WHERE m.series = @series
                AND (m.original_start = item.new_original OR (m.original_start IS NULL AND m.due = item.new_due)))
              AND (NOT @hasTopic OR EXISTS (SELECT 1 FROM push_topic t WHERE t.id = @Audience))
            ON CONFLICT DO NOTHING;
            UPDATE push_message SET original_start = new_original FROM {rowsSql}
            WHERE series = @series AND original_start IS NULL AND due = item.new_due;
            INSERT INTO push_series (id, rule, content, expires)
            SELECT @series, @rule, @usualContent, @Expires
            WHERE EXISTS (SELECT 1 FROM push_message m WHERE m.series = @series)
            ON CONFLICT (id) DO UPDATE SET rule = excluded.rule, content = excluded.content, expires = excluded.expires;
            UPDATE push_message SET awaits_extension =
              (due > @soon AND due = (SELECT max(m.due) FROM push_message m WHERE m.series = @series))
            WHERE series = @series
            """,
            new
            {
                series,
                zoneId = plan.Rule.TimeZone,
                rule = ColumnTypes.ToJson(plan.Rule),
                usualContent = NotificationContentCodec.Encode(message.Content).ToArray(),
                plan.Expires,
                plan.ContinuesRule,
                rows = ColumnTypes.ToJson(rows),
                fingerprint = message.Fingerprint.ToArray(),
                message.Group,
                message.User,
                total = message.User is null ? 0 : 1,
                message.Audience,
                hasTopic = message.Audience is not (null or SendMessage.Everyone),
                authorId = message.Author?.Id,
                authorName = message.Author?.Name,

                // Staff need no reminder of an end that they have only just chosen.
                soon = time.GetUtcNow() + (2 * ExtensionNotice),
            },
            cancellationToken
        );
    }

    /// <summary>Returns a series, or null if none of its dates comes from a stored rule.</summary>
    public ValueTask<MessageSeries?> FindSeriesAsync(string series, CancellationToken cancellationToken) =>
        tables.FindAsync(
            """
            SELECT s.rule, s.content, s.expires, m.original_start
            FROM push_series s JOIN push_message m ON m.series = s.id
            WHERE s.id = @series AND m.original_start IS NOT NULL ORDER BY m.original_start DESC LIMIT 1
            """,
            new { series },
            (SeriesRow row) => row.ToSeries(),
            cancellationToken
        );

    /// <summary>Returns when the later dates of a message's series are due that were edited on their own.</summary>
    public async Task<ImmutableArray<DateTimeOffset>> ListExceptionsAsync(
        string reference,
        CancellationToken cancellationToken
    )
    {
        var dates = await ListEditableAsync(reference, includesFollowing: true, cancellationToken);
        return [.. dates.Skip(1).Where(date => date.OwnParts is not MessageParts.None).Select(date => date.Due)];
    }

    /// <summary>
    /// Changes a message, and optionally the later dates of its series and its rule. Skipped dates stay skipped, and a
    /// later date keeps the parts that were edited for it alone.
    /// </summary>
    public async Task<MessageEditOutcome> EditAsync(
        string reference,
        MessageEdit edit,
        bool includesFollowing,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var stored = await ListEditableAsync(reference, includesFollowing, cancellationToken);
        if (stored is not [var chosen, ..] || chosen.Due != edit.Before.Due)
        {
            return MessageEditOutcome.NotScheduled;
        }

        var series = includesFollowing && chosen.Series is { } id ? await FindSeriesAsync(id, cancellationToken) : null;

        // What the series takes over is no exception any more. A moved day is, because all dates move by as much.
        var ownParts = includesFollowing
            ? chosen.OwnParts & ~(edit.Changes & ~MessageParts.Day)
            : chosen.OwnParts | edit.Changes;
        List<(ContentRow Row, NotificationContent Content, MessageParts OwnParts)> edited =
        [
            (chosen, edit.ApplyTo(chosen.Decode(), chosen.Due, kept: MessageParts.None, rule: null), ownParts),
            .. from date in stored.Skip(1)
            select (date, edit.ApplyTo(date.Decode(), date.Due, kept: date.OwnParts, series?.Rule), date.OwnParts),
        ];
        if (edited.Exists(date => date.Content.ValidFrom <= now || date.Content.ValidTo <= date.Content.ValidFrom))
        {
            return MessageEditOutcome.InvalidTimes;
        }

        var rows = edited.Select(date => new DateRow(date.Row.Id, date.Content) { NewParts = (int)date.OwnParts });
        var isSaved = await TrySaveEditAsync(
            reference,
            chosen,
            rows,
            series is null ? null : edit.ApplyTo(series),
            cancellationToken
        );
        return isSaved ? MessageEditOutcome.Saved : MessageEditOutcome.NotScheduled;
    }

    /// <summary>Moves a batch of future dates that were planned in another zone. They keep their local times.</summary>
    /// <returns>False if there were none.</returns>
    public async Task<bool> MoveToZoneAsync(TimeZoneInfo zone, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var stored = await tables.ListAsync<ZonedRow>(
            $"""
            SELECT m.id, m.content, m.due, m.time_zone, s.rule
            FROM push_message m LEFT JOIN push_series s ON s.id = m.series
            WHERE series IS NOT NULL AND due > @now AND NOT started AND time_zone <> @zoneId
            ORDER BY due LIMIT {MaxDates}
            """,
            new { now, zoneId = zone.Id },
            cancellationToken
        );
        if (stored.IsEmpty)
        {
            return false;
        }

        // A date that was edited since it was read is left for the next batch.
        await tables.WriteAndSignalAsync(
            [DeliveryQueueStore.SignalName],
            $"""
            {LockSql}
            UPDATE push_message
            SET content = new_content, created = new_due, due = new_due, valid_to = new_valid_to, time_zone = @zoneId
            FROM {tables.JsonRowsSql("@rows", $"{DateColumns}, old_content bytea")}
            WHERE id = item.message AND content = old_content AND NOT started
            """,
            new
            {
                zoneId = zone.Id,
                rows = ColumnTypes.ToJson(
                    stored.Select(row => new DateRow(row.Id, row.MoveTo(zone))
                    {
                        OldContent = ColumnTypes.ToByteaHex(row.Content),
                    })
                ),
            },
            cancellationToken
        );
        return true;
    }

    /// <summary>Counts the dates that <see cref="EndSeriesAsync"/> would delete.</summary>
    public ValueTask<int> CountDatesAsync(string series, DateTimeOffset from, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            "SELECT count(*) FROM push_message WHERE series = @series AND due >= @from AND NOT started",
            new { series, from },
            cancellationToken
        );

    /// <summary>Skips a date of a series, or schedules it again.</summary>
    /// <returns>False if the date has passed or does not exist.</returns>
    public async Task<bool> TrySetSkippedAsync(string reference, bool isSkipped, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [DeliveryQueueStore.SignalName],
            $"""
            UPDATE push_message SET stopped = @isSkipped, done = @isSkipped, withdrawn = false
            WHERE reference = @reference AND series IS NOT NULL AND {IsUpcomingSql}
            """,
            new
            {
                reference,
                isSkipped,
                now = time.GetUtcNow(),
            },
            cancellationToken
        ) > 0;

    /// <summary>Deletes the unsent dates of a series from a time on, and stops reporting that it runs out.</summary>
    public async Task EndSeriesAsync(string series, DateTimeOffset from, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            {LockSql}
            DELETE FROM push_message WHERE series = @series AND due >= @from AND NOT started;
            {DeleteEmptySeriesSql};
            UPDATE push_message SET awaits_extension = false WHERE series = @series AND awaits_extension
            """,
            new { series, from },
            cancellationToken
        );

    public async Task EndForGroupAsync(string group, CancellationToken cancellationToken) =>
        await tables.WriteAsync($"{LockSql} {BuildEndSql("group_id = @group")}", new { group }, cancellationToken);

    /// <summary>Lists the next 20 series and single messages that are scheduled for a topic or a group.</summary>
    public ValueTask<ImmutableArray<ScheduledTitle>> ListTitlesAsync(
        string? topicId,
        string? group,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            """
            SELECT m.content, m.due, s.dates, s.all_dates FROM push_message m JOIN (
              SELECT id, count(*) OVER () AS all_dates, count(*) OVER (PARTITION BY coalesce(series, id)) AS dates,
                row_number() OVER (PARTITION BY coalesce(series, id) ORDER BY due) AS in_series
              FROM push_message WHERE NOT done AND due > @now AND (audience = @topicId OR group_id = @group)
            ) s ON s.id = m.id
            WHERE s.in_series = 1 ORDER BY m.due LIMIT 20
            """,
            new
            {
                topicId,
                group,
                now = time.GetUtcNow(),
            },
            (TitleRow row) =>
                new ScheduledTitle(
                    NotificationContentCodec.Decode(row.Content).Summary,
                    row.Due,
                    row.Dates,
                    row.AllDates
                ),
            cancellationToken
        );

    /// <summary>
    /// Returns SQL that ends the scheduled messages that meet a condition. A single message is stopped instead of
    /// deleted, because its sender may ask for its status.
    /// </summary>
    internal static string BuildEndSql(string condition) =>
        $"""
            DELETE FROM push_message WHERE {condition} AND series IS NOT NULL AND NOT started;
            {DeleteEmptySeriesSql};
            UPDATE push_message SET awaits_extension = false WHERE {condition} AND series IS NOT NULL;
            UPDATE push_message SET stopped = true, done = true
            WHERE {condition} AND NOT done AND NOT started AND due > created
            """;

    /// <summary>Returns a message if it can be edited, followed by the later dates of its series.</summary>
    private ValueTask<ImmutableArray<ContentRow>> ListEditableAsync(
        string reference,
        bool includesFollowing,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ContentRow>(
            $"""
            WITH chosen AS (SELECT id, series, due FROM push_message WHERE reference = @reference AND {IsUpcomingSql})
            SELECT id, series, due, content, own_parts FROM push_message
            WHERE {IsUpcomingSql} AND (id = (SELECT id FROM chosen)
              OR (@includesFollowing AND series = (SELECT series FROM chosen) AND due > (SELECT due FROM chosen)))
            ORDER BY due
            """,
            new
            {
                reference,
                includesFollowing,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <param name="series">The series after the edit, or null if it is unchanged.</param>
    private async Task<bool> TrySaveEditAsync(
        string reference,
        ContentRow chosen,
        IEnumerable<DateRow> rows,
        MessageSeries? series,
        CancellationToken cancellationToken
    )
    {
        // Comparing the due time keeps a repeated call from moving the dates twice.
        const string IsUnchangedSql =
            $"EXISTS (SELECT 1 FROM push_message m WHERE reference = @reference AND due = @Due AND {IsUpcomingSql})";

        // The first update only locks the row, so that sending cannot start between the check and the change.
        var changed = await tables.WriteAndSignalAsync<string>(
            [DeliveryQueueStore.SignalName],
            $"""
            {LockSql}
            UPDATE push_message SET started = started WHERE reference = @reference;
            UPDATE push_series SET rule = @rule, expires = @expires,
              content = CASE WHEN content IS NOT NULL THEN @usualContent END
            WHERE id = @seriesId AND {IsUnchangedSql};
            UPDATE push_message SET content = new_content, search_key = new_key, due = new_due, valid_to = new_valid_to,
              created = CASE WHEN series IS NULL THEN created ELSE new_due END, edited_at = @now, own_parts = new_parts
            FROM {tables.JsonRowsSql("@rows", $"{DateColumns}, new_parts integer")}
            WHERE id = item.message AND NOT started AND {IsUnchangedSql}
            RETURNING id
            """,
            new
            {
                reference,
                chosen.Due,
                now = time.GetUtcNow(),
                rows = ColumnTypes.ToJson(rows),
                seriesId = series is null ? null : chosen.Series,
                rule = ColumnTypes.ToJson(series?.Rule),
                expires = series?.Expires is true,
                usualContent = series?.Content is { } content ? NotificationContentCodec.Encode(content).ToArray() : [],
            },
            cancellationToken
        );
        return !changed.IsEmpty;
    }

    /// <summary>The values to write for one date, as JSON for <see cref="DateColumns"/>.</summary>
    private sealed class DateRow(string id, NotificationContent content)
    {
        public string Message => id;
        public string NewReference => PushHistory.GetMessageReference(id);
        public string? NewContent => ColumnTypes.ToByteaHex(NotificationContentCodec.Encode(content).Span);
        public string NewKey => PushHistory.GetSearchKey(content);
        public long? NewDue => ColumnTypes.ToTicks(content.ValidFrom);
        public long? NewValidTo => ColumnTypes.ToTicks(content.ValidTo);
        public string? NewOriginal { get; init; }
        public int NewParts { get; init; }
        public string? OldContent { get; init; }
    }

    private sealed record ContentRow(
        string Id,
        string? Series,
        DateTimeOffset Due,
        byte[] Content,
        MessageParts OwnParts
    )
    {
        public NotificationContent Decode() => NotificationContentCodec.Decode(Content);
    }

    private sealed record SeriesRow(string Rule, byte[]? Content, bool Expires, string OriginalStart)
    {
        public MessageSeries ToSeries() =>
            new(
                ColumnTypes.FromJson<RepeatRule>(Rule),
                Content is null ? null : NotificationContentCodec.Decode(Content),
                Expires,
                DateTime.Parse(OriginalStart, CultureInfo.InvariantCulture)
            );
    }

    private sealed record ZonedRow(string Id, byte[] Content, DateTimeOffset Due, string TimeZone, string? Rule)
    {
        public NotificationContent MoveTo(TimeZoneInfo zone)
        {
            var former = TimeZones.TryFind(TimeZone, out var found) ? found : zone;
            var content = NotificationContentCodec.Decode(Content);
            var rule = ColumnTypes.FromJsonOrNull<RepeatRule>(Rule);
            var (start, end) = MessageVersion.ToLocalTimes(Due, content.ValidTo, rule, former);
            return MessageEdit.WithTimes(content, start, end, zone);
        }
    }

    private sealed record TitleRow(byte[] Content, DateTimeOffset Due, long Dates, long AllDates);
}

/// <summary>A scheduled message, or the next date of a series.</summary>
/// <param name="Dates">The number of dates that the series has left, or 1.</param>
/// <param name="AllDates">The number of scheduled messages to the same recipients, including unlisted ones.</param>
public sealed record ScheduledTitle(string Summary, DateTimeOffset Due, long Dates, long AllDates);
