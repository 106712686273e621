namespace Actors.Notifications;

/// <summary>
/// Builds the statements that count messages, notifications and pushes, each for the day on which it is sent or ends.
/// </summary>
/// <remarks>
/// Run a statement just before the write that it counts, in the same transaction. It reads what that write is about to
/// change, so a repeated write counts nothing. The dimension only spreads a day's total over a few rows, because
/// transactions that add to the same row wait for each other's commit on PostgreSQL.
/// </remarks>
public sealed class NotificationTotals(Tables tables, Totals totals, TimeProvider time)
{
    /// <summary>Leaves out the pushes to the sample device.</summary>
    internal const string IsCountedPushSql = $"origin <> '{SamplePushService.Origin}'";

    /// <summary>Whether the sending of a message has begun. A message to be sent at once never gets the flag.</summary>
    internal const string HasBegunSql =
        "(started OR (due <= created AND series IS NULL) OR (done AND (NOT stopped OR told > 0)))";

    /// <summary>The list of messages, as a subject of <see cref="Totals.MarkIncomplete"/>.</summary>
    public const string HistorySubject = "notifications.history";

    private int Today => totals.GetDay(time.GetUtcNow()).DayNumber;

    /// <summary>Keeps another transaction from changing the counted rows first. SQLite has only one writer.</summary>
    private string LockRowsSql => tables.IsPostgres ? "FOR UPDATE" : "";

    /// <summary>Counts a message that is about to be added, unless it is scheduled, has expired or exists.</summary>
    internal SqlStatement CountAdded(StoredMessage message) =>
        message.IsScheduled || message.ValidTo <= message.Created
            ? SqlStatement.None
            : CountMessage(
                message,
                new("SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM push_message WHERE id = @Id)", new { message.Id })
            );

    /// <summary>Counts a scheduled message that is about to start for the first time, unless it has expired.</summary>
    internal SqlStatement CountStarted(StoredMessage message, DateTimeOffset now) =>
        CountMessage(
            message,
            new(
                $"""
                SELECT 1 FROM push_message WHERE id = @Id AND NOT started AND NOT done AND due <= @now
                  AND (valid_to IS NULL OR valid_to > @now) {LockRowsSql}
                """,
                new { message.Id, now }
            )
        );

    /// <summary>Counts those of some portal users' notifications that do not exist yet.</summary>
    internal SqlStatement CountNotifications(IReadOnlyList<StoredNotification> notifications)
    {
        var keys = notifications
            .Where(notification => !SampleIds.IsSample(notification.User))
            .Select(notification => new { UserId = notification.User, notification.Id });
        var added = new SqlStatement(
            $"""
            SELECT 1 FROM {tables.JsonRowsSql("@rows", "user_id text, id text")}
            WHERE NOT EXISTS (SELECT 1 FROM notification n WHERE n.user_id = item.user_id AND n.id = item.id)
            """,
            new { rows = ColumnTypes.ToJson(keys) }
        );
        return CountNotifications(notifications[0].Message, added);
    }

    /// <param name="recipients">A query with one row for each recipient.</param>
    internal SqlStatement CountNotifications(string message, SqlStatement recipients) =>
        CountRows(NotificationMeasures.Notifications, message, recipients);

    /// <summary>Counts the pushes that a queue's results end.</summary>
    /// <param name="results">The JSON of <see cref="DeliveryQueueStore.StoreResultsAsync"/>.</param>
    internal SqlStatement CountResults(string results)
    {
        const string Columns = "id text, of_message text, to_user text, to_device text, new_state smallint";

        // CROSS JOIN makes SQLite look up the delivery of each result, and not the result of each delivery.
        return CountPushes(
            new(
                $"""
                SELECT part, item.new_state AS state
                FROM {tables.JsonRowsSql("@results", Columns)} CROSS JOIN push_delivery
                WHERE message = item.of_message AND user_id = item.to_user AND device = item.to_device
                  AND notification = item.id AND item.new_state >= {(int)DeliveryState.Sent}
                  AND {DeliverySql.IsWaiting} AND {IsCountedPushSql} {LockRowsSql}
                """,
                new { results }
            )
        );
    }

    /// <summary>Counts the waiting pushes that are about to be cancelled or deleted.</summary>
    /// <param name="condition">Selects them among the rows of <c>push_delivery</c>, with these parameters.</param>
    internal SqlStatement CountEnded(DeliveryState outcome, string condition, object parameters) =>
        CountPushes(
            new(
                $"""
                SELECT part, {(int)outcome} AS state FROM push_delivery
                WHERE {condition} AND {DeliverySql.IsWaiting} AND {IsCountedPushSql} {LockRowsSql}
                """,
                parameters
            )
        );

    /// <summary>Records that the list of messages lacks one that was sent at this time.</summary>
    internal SqlStatement MarkDeleted(DateTimeOffset due) => Totals.MarkIncomplete(HistorySubject, totals.GetDay(due));

    private SqlStatement CountMessage(StoredMessage message, SqlStatement onlyIf) =>
        SampleIds.IsSample(message.User)
            ? SqlStatement.None
            : CountRows(NotificationMeasures.Messages, message.Id, onlyIf);

    private SqlStatement CountRows(string measure, string message, SqlStatement rows) =>
        Totals.Add(
            new SqlStatement(
                "SELECT @measure AS measure, @day AS day, @part AS dimension, count(*) AS amount FROM @rows AS added",
                new
                {
                    measure,
                    day = Today,
                    part = $"{DeliveryRules.GetPartition(message)}",
                    rows,
                }
            )
        );

    private SqlStatement CountPushes(SqlStatement ended) =>
        Totals.Add(
            new SqlStatement(
                $"""
                SELECT {NotificationMeasures.OfStateSql} AS measure, @day AS day, CAST(part AS text) AS dimension,
                  count(*) AS amount
                FROM @ended AS ended GROUP BY state, part
                """,
                new { day = Today, ended }
            )
        );
}
