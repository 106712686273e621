namespace Actors.ApiKit;

/// <summary>Injects faults into the database of a running API.</summary>
internal static class DatabaseFaults
{
    public static async Task ExecuteSqlAsync(this ApiFactory api, string sql) =>
        await api
            .Services.GetRequiredService<Tables>()
            .WriteAsync(sql, parameters: null, TestContext.Current.CancellationToken);

    /// <summary>Makes SQLite reject the new rows of a table that meet a condition.</summary>
    public static Task RejectInsertsAsync(this ApiFactory api, string table, string condition = "true") =>
        api.ExecuteSqlAsync(
            $"""
            CREATE TRIGGER reject_{table} BEFORE INSERT ON {table} WHEN {condition}
            BEGIN SELECT RAISE(ABORT, 'rejected'); END
            """
        );

    public static Task StopRejectingInsertsAsync(this ApiFactory api, string table) =>
        api.ExecuteSqlAsync($"DROP TRIGGER reject_{table}");

    /// <summary>Keeps a campaign's attendee list behind, by making SQLite ignore the updates of its cursor.</summary>
    public static Task FreezeAttendeeListAsync(this ApiFactory api, string campaign) =>
        api.ExecuteSqlAsync(
            $"""
            CREATE TRIGGER freeze_attendee_list BEFORE UPDATE ON tally_attendee_cursor WHEN old.campaign = '{campaign}'
            BEGIN SELECT RAISE(IGNORE); END
            """
        );

    public static Task UnfreezeAttendeeListAsync(this ApiFactory api) =>
        api.ExecuteSqlAsync("DROP TRIGGER freeze_attendee_list");
}
