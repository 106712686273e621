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
}
