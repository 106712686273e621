namespace Actors.Operations;

/// <summary>Counts the items of a queue, with the same meaning of "overdue" for all queues.</summary>
public static class QueueQueries
{
    private static readonly TimeSpan s_overdueAfter = TimeSpan.FromMinutes(15);

    /// <summary>Runs a query for one <see cref="QueueInfo"/>. It can use the times @overdue and @yesterday.</summary>
    public static async Task<QueueInfo> CountQueueAsync(
        this Tables tables,
        string sql,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var times = new { overdue = now - s_overdueAfter, yesterday = now.AddDays(-1) };
        var rows = await tables.ListAsync<QueueInfo>(sql, times, cancellationToken);
        return rows[0];
    }
}
