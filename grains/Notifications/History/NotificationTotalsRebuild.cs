namespace Actors.Notifications;

/// <summary>Counts the stored messages, notifications and pushes, as <see cref="NotificationTotals"/> would have.</summary>
internal static class NotificationTotalsRebuild
{
    /// <summary>SQLite has no time zones, but every UTC offset is a multiple of a quarter hour.</summary>
    private const long Quarter = 15 * TimeSpan.TicksPerMinute;

    /// <summary>The messages that expired before anything was sent, as during an outage.</summary>
    private const string NeverSentSql = """
        SELECT m.id FROM push_message m WHERE m.expired AND m.told = 0
          AND NOT EXISTS (SELECT 1 FROM push_delivery d WHERE d.message = m.id AND d.attempts > 0)
        """;

    public static Rebuild Rebuild { get; } = new("notification-totals", RunAsync);

    private static async Task RunAsync(RebuildTables tables)
    {
        var similarUsers = await tables.ListAsync<string>(
            "SELECT DISTINCT user_id FROM push_message WHERE user_id >= 'sample-' AND user_id < 'sample.'",
            new { }
        );
        var samples = ColumnTypes.ToJson(similarUsers.Where(SampleIds.IsSample).Select(id => new { id }));
        var isReal = $"coalesce(user_id, '') NOT IN (SELECT id FROM {tables.JsonRowsSql("@samples", "id text")})";
        string[] sources =
        [
            $"""
                SELECT '{NotificationMeasures.Messages}' AS measure, due AS at FROM push_message
                WHERE {NotificationTotals.HasBegunSql} AND {isReal} AND id NOT IN ({NeverSentSql})
                """,
            $"SELECT '{NotificationMeasures.Notifications}' AS measure, created AS at FROM notification WHERE {isReal}",
            $"""
                SELECT '{NotificationMeasures.Notifications}' AS measure, queued AS at FROM push_delivery
                WHERE user_id = '' AND message NOT IN ({NeverSentSql})
                """,
            $"""
                SELECT {NotificationMeasures.OfStateSql} AS measure, coalesce(last_attempt, queued) AS at
                FROM push_delivery
                WHERE NOT {DeliverySql.IsWaiting} AND state <> {(int)DeliveryState.Read}
                  AND {NotificationTotals.IsCountedPushSql} AND message NOT IN ({NeverSentSql})
                """,
        ];
        foreach (var source in sources)
        {
            var rows = await tables.ListAsync<QuarterRow>(
                $"""
                SELECT measure, min(at) AS at, count(*) AS amount FROM ({source}) AS counted
                GROUP BY measure, at / {Quarter}
                """,
                new { samples }
            );
            var days = rows.Select(row => new DayTotal(row.Measure, tables.Totals.GetDay(row.At), "", row.Amount));
            await tables.ExecuteAsync(tables.Totals.Add(days));
        }

        var purged = await tables.ListAsync<DateTimeOffset?>(
            $"SELECT max(due) FROM push_message WHERE purged AND {isReal}",
            new { samples }
        );
        if (purged[0] is { } due)
        {
            await tables.ExecuteAsync(
                Totals.MarkIncomplete(NotificationsGrainModule.Product.Name, tables.Totals.GetDay(due))
            );
        }
    }

    private sealed record QuarterRow(string Measure, DateTimeOffset At, long Amount);
}
