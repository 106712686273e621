using Actors.Jobs;

namespace Actors.Storage;

/// <summary>
/// Removes the remnants of what retention and ordinary deletions have deleted. It rebuilds the files daily, and
/// scrubs them within an hour of a deletion if that delays no scan.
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
    /// <summary>The name under which <see cref="JobRunStore"/> has the last rebuild.</summary>
    internal const string JobName = nameof(StorageScrubJob);

    private static readonly TimeSpan s_maxInterval = TimeSpan.FromDays(1);

    /// <summary>A busy server deletes rows often, and each scrub makes writes wait briefly.</summary>
    private static readonly TimeSpan s_minInterval = TimeSpan.FromHours(1);

    private long _scrubbedDeletions;
    private DateTimeOffset _scrubbedAt;
    private DateTimeOffset? _postponedSince;

    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        tables.IsPostgres ? Task.CompletedTask : ScrubIfDueAsync(cancellationToken);

    /// <exception cref="DependencyUnavailableException">
    /// Scrubbing has been postponed for a day. The status page then reports the job as failing.
    /// </exception>
    internal async Task ScrubIfDueAsync(CancellationToken cancellationToken)
    {
        var now = Time.GetUtcNow();
        var lastRebuild = await runs.FindLastRunAsync(JobName, cancellationToken);
        var deletions = tables.DeletionCount;
        if ((now - (lastRebuild ?? DateTimeOffset.MinValue)).Duration() < s_maxInterval)
        {
            _postponedSince = null;
            var isDue = deletions != _scrubbedDeletions && (now - _scrubbedAt).Duration() >= s_minInterval;
            if (
                isDue
                && await scrubber.IsQuietAsync(cancellationToken)
                && await scrubber.TryScrubAsync(cancellationToken)
            )
            {
                _scrubbedDeletions = deletions;
                _scrubbedAt = now;
            }

            return;
        }

        if (await scrubber.TryRebuildAsync(cancellationToken))
        {
            _scrubbedDeletions = deletions;
            _scrubbedAt = now;
            _postponedSince = null;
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
