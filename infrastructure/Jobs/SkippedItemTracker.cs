using System.Collections.Concurrent;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Jobs;

/// <summary>Logs the invalid items that background jobs skip, and counts them for the status page.</summary>
public sealed partial class SkippedItemTracker(TimeProvider time, ILogger<SkippedItemTracker>? logger = null)
{
    private static readonly TimeSpan s_reportDuration = TimeSpan.FromDays(1);

    private readonly ConcurrentDictionary<string, Entry> _jobs = new(StringComparer.Ordinal);

    /// <summary>The jobs that skipped an item within the last day.</summary>
    public IEnumerable<JobProblem> Problems => _jobs.Values.Where(IsRecent).Select(entry => entry.Problem);

    /// <summary>
    /// Processes one item of a job. If the item is invalid, it is logged and skipped. An exception caused by an outage
    /// is rethrown, so that the caller can retry.
    /// </summary>
    /// <param name="item">Identifies the item in the log. It must not contain personal data or secrets.</param>
    public async Task RunOrSkipAsync(string job, string item, Func<Task> process)
    {
        try
        {
            await process();
        }
        catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
        {
            RecordSkippedItem(job, item, exception);
        }
    }

    public void RecordSkippedItem(string job, string item, Exception exception)
    {
        LogSkipped(logger ?? NullLogger<SkippedItemTracker>.Instance, exception, job, item);
        var now = time.GetUtcNow();
        var first = new JobProblem(job, JobProblemKind.SkippedItems, now, Count: 1, exception.GetType().Name);
        _jobs.AddOrUpdate(job, new Entry(first, now), (_, existing) =>
            IsRecent(existing)
                ? new Entry(first with { Since = existing.Problem.Since, Count = existing.Problem.Count + 1 }, now)
                : new Entry(first, now)
        );
    }

    private bool IsRecent(Entry entry) => time.GetUtcNow() - entry.LastAt < s_reportDuration;

    [LoggerMessage(Level = LogLevel.Error, Message = "{Job} could not process {Item} and skipped it.")]
    private static partial void LogSkipped(ILogger logger, Exception exception, string job, string item);

    private sealed record Entry(JobProblem Problem, DateTimeOffset LastAt);
}
