namespace Actors.Api.Operations;

/// <summary>
/// Finds out how long the slow requests waited for the database, logs them, and passes them to the status page.
/// </summary>
internal sealed partial class SlowRequestReporter(
    SlowRequests requests,
    SharedWaitReader waits,
    SlownessTracker slowness,
    TimeProvider time,
    ILogger<SlowRequestReporter> logger
) : PeriodicService(TimeSpan.FromSeconds(10), time, logger)
{
    private const int MaxEntriesPerRun = 3;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var (slow, count) = requests.Take();
        if (count == 0)
        {
            return;
        }

        var shared = await waits.ReadAsync(slow.Min(request => request.Timer.Period.Start), cancellationToken);
        var operations = slow.GroupBy(request => request.Operation, StringComparer.Ordinal)
            .OrderByDescending(group => group.Count())
            .ToList();
        foreach (var operation in operations.Take(MaxEntriesPerRun))
        {
            var slowest = operation.MaxBy(request => request.Duration)!;
            var milliseconds = (long)slowest.Duration.TotalMilliseconds;
            var percent = (int)Math.Round(100 * (slowest.Timer.GetDatabaseTime(shared.Periods) / slowest.Duration));
            if (shared.IsIncomplete)
            {
                LogSlowWithoutSilo(Logger, operation.Key, milliseconds, percent, operation.Count(), count);
            }
            else
            {
                LogSlow(Logger, operation.Key, milliseconds, percent, operation.Count(), count);
            }
        }

        slowness.Add(
            new Slowness(
                slow.Min(request => request.EndedAt - request.Duration),
                slow.Max(request => request.EndedAt),
                count,
                slow.Max(request => request.Duration.TotalSeconds),
                slow.Sum(request => request.Duration.TotalSeconds),
                slow.Sum(request => request.Timer.GetDatabaseTime(shared.Periods).TotalSeconds),
                shared.IsIncomplete,
                operations.ConvertAll(operation => operation.Key)
            )
        );
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Slow request: {Operation} took {Milliseconds} ms, {DatabasePercent}% of it waiting for the database "
            + "(slowest of {Count} like it, {TotalCount} slow in all)"
    )]
    private static partial void LogSlow(
        ILogger logger,
        string operation,
        long milliseconds,
        int databasePercent,
        int count,
        int totalCount
    );

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Slow request: {Operation} took {Milliseconds} ms, at least {DatabasePercent}% of it waiting for the "
            + "database. A silo did not report its waits (slowest of {Count} like it, {TotalCount} slow in all)"
    )]
    private static partial void LogSlowWithoutSilo(
        ILogger logger,
        string operation,
        long milliseconds,
        int databasePercent,
        int count,
        int totalCount
    );
}
