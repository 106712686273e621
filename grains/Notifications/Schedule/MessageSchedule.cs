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

    private const string DateColumns =
        "message text, new_reference text, new_content bytea, new_key text, new_due bigint, new_valid_to bigint";

    /// <summary>Orders the writes, so that a series cannot be added to a topic while the topic is removed.</summary>
    private string LockSql => tables.AdvisoryLockSql(AdvisoryLock.Topics);

    /// <summary>Adds dates to a new or existing series, except at the times that it already has.</summary>
    /// <param name="key">The secret from which the message IDs are derived. A retry must use the same one.</param>
    /// <param name="dates">When each message is sent and when it expires, in order. There is at least one.</param>
    public async Task AddDatesAsync(
        string series,
        string key,
        SendMessage message,
        IReadOnlyList<TimeWindow> dates,
        TimeZoneInfo zone,
        CancellationToken cancellationToken
    )
    {
        var rows = dates.Select(
            (date, index) =>
                ToDateRow(
                    TextHash.ToHex($"{key}/{index}", bytes: 24),
                    message.Content with
                    {
                        ValidFrom = date.From,
                        ValidTo = date.Until,
                    }
                )
        );
        await tables.WriteAndSignalAsync(
            [DeliveryStore.SignalName],
            $"""
            {LockSql}
            INSERT INTO push_message (id, reference, content, search_key, created, due, valid_to, fingerprint, series,
              group_id, user_id, total, told, done, audience, topic_name, author_id, author_name, time_zone)
            SELECT message, new_reference, new_content, new_key, new_due, new_due, new_valid_to, @fingerprint, @series,
              @Group, @User, @total, 0, false, @Audience, (SELECT t.name FROM push_topic t WHERE t.id = @Audience),
              @authorId, {MessageStore.AuthorNameSql}, @zoneId
            FROM {tables.JsonRowsSql("@rows", DateColumns)}
            WHERE NOT EXISTS (SELECT 1 FROM push_message m WHERE m.series = @series AND m.due = item.new_due)
              AND (NOT @hasTopic OR EXISTS (SELECT 1 FROM push_topic t WHERE t.id = @Audience))
            ON CONFLICT DO NOTHING;
            UPDATE push_message SET awaits_extension =
              (due > @soon AND due = (SELECT max(m.due) FROM push_message m WHERE m.series = @series))
            WHERE series = @series
            """,
            new
            {
                series,
                zoneId = zone.Id,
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

    /// <summary>Changes a message, and optionally the later dates of its series. Skipped dates stay skipped.</summary>
    public async Task<MessageEditOutcome> EditAsync(
        string reference,
        MessageEdit edit,
        bool includesFollowing,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var stored = await tables.ListAsync<ContentRow>(
            $"""
            SELECT id, due, content FROM push_message
            WHERE {IsUpcomingSql} AND (reference = @reference OR (@includesFollowing AND due > @Due
              AND series = (SELECT m.series FROM push_message m WHERE m.reference = @reference)))
            """,
            new
            {
                reference,
                includesFollowing,
                edit.Before.Due,
                now,
            },
            cancellationToken
        );
        var edited = stored
            .Select(row => (row.Id, Content: edit.ApplyTo(NotificationContentCodec.Decode(row.Content), row.Due)))
            .ToList();
        if (edited.Exists(date => date.Content.ValidFrom <= now || date.Content.ValidTo <= date.Content.ValidFrom))
        {
            return MessageEditOutcome.InvalidTimes;
        }

        // The first update only locks the row, so that sending cannot start between the check and the change.
        // Comparing the due time keeps a repeated call from moving the dates twice.
        var changed = await tables.WriteAndSignalAsync<string>(
            [DeliveryStore.SignalName],
            $"""
            {LockSql}
            UPDATE push_message SET started = started WHERE reference = @reference;
            UPDATE push_message SET content = new_content, search_key = new_key, due = new_due, valid_to = new_valid_to,
              created = CASE WHEN series IS NULL THEN created ELSE new_due END, edited_at = @now
            FROM {tables.JsonRowsSql("@rows", DateColumns)}
            WHERE id = item.message AND NOT started
              AND EXISTS (SELECT 1 FROM push_message m WHERE reference = @reference AND due = @Due AND {IsUpcomingSql})
            RETURNING id
            """,
            new
            {
                reference,
                edit.Before.Due,
                now,
                rows = ColumnTypes.ToJson(edited.Select(date => ToDateRow(date.Id, date.Content))),
            },
            cancellationToken
        );
        return changed.IsEmpty ? MessageEditOutcome.NotScheduled : MessageEditOutcome.Saved;
    }

    /// <summary>Moves a batch of future dates that were planned in another zone. They keep their local times.</summary>
    /// <returns>False if there were none.</returns>
    public async Task<bool> MoveToZoneAsync(TimeZoneInfo zone, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var stored = await tables.ListAsync<ZonedRow>(
            $"""
            SELECT id, content, time_zone FROM push_message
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
            [DeliveryStore.SignalName],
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
                rows = ColumnTypes.ToJson(stored.Select(row => ToDateRow(row.Id, row.MoveTo(zone), row.Content))),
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
            [DeliveryStore.SignalName],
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
            UPDATE push_message SET awaits_extension = false WHERE {condition} AND series IS NOT NULL;
            UPDATE push_message SET stopped = true, done = true
            WHERE {condition} AND NOT done AND NOT started AND due > created
            """;

    private static object ToDateRow(string id, NotificationContent content, byte[]? oldContent = null) =>
        new
        {
            Message = id,
            OldContent = ColumnTypes.ToByteaHex(oldContent.AsSpan()),
            NewReference = PushHistory.GetMessageReference(id),
            NewContent = ColumnTypes.ToByteaHex(NotificationContentCodec.Encode(content).Span),
            NewKey = PushHistory.GetSearchKey(content),
            NewDue = ColumnTypes.ToTicks(content.ValidFrom),
            NewValidTo = ColumnTypes.ToTicks(content.ValidTo),
        };

    private sealed record ContentRow(string Id, DateTimeOffset Due, byte[] Content);

    private sealed record ZonedRow(string Id, byte[] Content, string TimeZone)
    {
        public NotificationContent MoveTo(TimeZoneInfo zone)
        {
            var former = TimeZones.TryFind(TimeZone, out var found) ? found : zone;
            var content = NotificationContentCodec.Decode(Content);
            return content with { ValidFrom = Move(content.ValidFrom), ValidTo = Move(content.ValidTo) };

            DateTimeOffset? Move(DateTimeOffset? instant) =>
                instant is { } value ? zone.ToInstant(former.ToLocalTime(value)) : null;
        }
    }

    private sealed record TitleRow(byte[] Content, DateTimeOffset Due, long Dates, long AllDates);
}

/// <summary>A scheduled message, or the next date of a series.</summary>
/// <param name="Dates">The number of dates that the series has left, or 1.</param>
/// <param name="AllDates">The number of scheduled messages to the same recipients, including unlisted ones.</param>
public sealed record ScheduledTitle(string Summary, DateTimeOffset Due, long Dates, long AllDates);
