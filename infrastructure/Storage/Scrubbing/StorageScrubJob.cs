using Actors.Jobs;

namespace Actors.Storage;

/// <summary>
/// Removes the remnants of what retention and ordinary deletions have deleted. It does so daily and, while that is
/// cheap, also within an hour of a deletion.
/// </summary>
public sealed class StorageScrubJob(
    StorageScrubber scrubber,
    Tables tables,
    JobRunStore runs,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<StorageScrubJob> logger
) : ClusterJob(TimeSpan.FromMinutes(1), scheduler, time, logger)
{
    private const string JobName = nameof(StorageScrubJob);

    private static readonly TimeSpan s_maxInterval = TimeSpan.FromDays(1);

    /// <summary>A busy server deletes rows often, and each rebuild writes the whole database twice.</summary>
    private static readonly TimeSpan s_minInterval = TimeSpan.FromHours(1);

    private long _scrubbedDeletions;
    private DateTimeOffset? _postponedSince;

    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        tables.IsPostgres ? Task.CompletedTask : ScrubIfDueAsync(cancellationToken);

    /// <exception cref="DependencyUnavailableException">
    /// Scrubbing has been postponed for a day. The status page then reports the job as failing.
    /// </exception>
    internal async Task ScrubIfDueAsync(CancellationToken cancellationToken)
    {
        var now = Time.GetUtcNow();
        var lastScrub = await runs.FindLastRunAsync(JobName, cancellationToken);
        var age = (now - (lastScrub ?? DateTimeOffset.MinValue)).Duration();
        var deletions = tables.DeletionCount;
        var hasRemnants = deletions != _scrubbedDeletions && age >= s_minInterval;
        if (age < s_maxInterval && !(hasRemnants && await scrubber.IsCheapAsync(cancellationToken)))
        {
            return;
        }

        if (await scrubber.TryScrubAsync(cancellationToken))
        {
            _scrubbedDeletions = deletions;
            _postponedSince = null;
            await runs.SaveLastRunAsync(JobName, now, cancellationToken);
            return;
        }

        _postponedSince ??= now;
        if (now - _postponedSince >= s_maxInterval)
        {
            throw new DependencyUnavailableException(
                "Deleted data has not been removed from the database files for a day. "
                    + "This needs free disk space and a pause in scanning."
            );
        }
    }
}
