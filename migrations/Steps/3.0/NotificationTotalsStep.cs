namespace Actors.Migrations;

/// <summary>Has the stored notifications counted, and records the days of those that retention has deleted.</summary>
[Step("3.0", "661-notifications-totals")]
internal sealed class NotificationTotalsStep : IStep
{
    private const int DefaultRetentionDays = 90;

    /// <summary>The largest UTC offset. A step does not know the time zone, and must not name too early a day.</summary>
    private static readonly TimeSpan s_maxOffset = TimeSpan.FromHours(14);

    public void Run(StoredData data)
    {
        data.RequestRebuild("notification-totals");
        if (
            !IsOlderThanRetention(data)
            || !(LacksFirstRow(data, "notification") || LacksFirstRow(data, "push_delivery"))
        )
        {
            return;
        }

        // Retention deleted the oldest messages first, and none of the last day.
        var yesterday = data.Now.AddDays(-1);
        var oldest = data.Scalar<DateTimeOffset?>(
            "SELECT min(due) FROM push_message WHERE done AND due < @yesterday",
            new { yesterday }
        );
        var lastDay = DateOnly.FromDateTime((oldest?.Add(s_maxOffset) ?? yesterday).UtcDateTime);
        data.Execute(
            "INSERT INTO data_gap (subject, last_day) VALUES ('notifications', @day), ('notifications.history', @day)",
            new { day = lastDay.DayNumber }
        );
    }

    /// <summary>A younger installation lacks only the rows of samples and of erased users.</summary>
    private static bool IsOlderThanRetention(StoredData data)
    {
        // The ID of an audit event is its time in microseconds.
        var start = data.Scalar<DateTimeOffset?>(
            """
            SELECT min(at) FROM (
              SELECT min(id) * 10 AS at FROM audit_event UNION ALL SELECT min(created_at) FROM api_token) AS first
            """
        );
        var chosenDays = data.Scalar<int?>("SELECT days FROM retention_period WHERE rule = 'notifications'");
        var days = Math.Min(chosenDays ?? DefaultRetentionDays, DefaultRetentionDays);
        return start is null || start < data.Now.AddDays(-days);
    }

    private static bool LacksFirstRow(StoredData data, string table)
    {
        if (data.Scalar<long?>($"SELECT min(place) FROM {table}") is { } first)
        {
            return first > 1;
        }

        if (!data.IsPostgres)
        {
            return data.Scalar<bool>(
                "SELECT EXISTS (SELECT 1 FROM sqlite_sequence WHERE name = @table AND seq > 0)",
                new { table }
            );
        }

        var sequence = data.Scalar<string>("SELECT pg_get_serial_sequence(@table, 'place')", new { table });
        return data.Scalar<bool>($"SELECT is_called OR last_value > 1 FROM {sequence}");
    }
}
