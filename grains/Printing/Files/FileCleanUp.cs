using Actors.Privacy;

namespace Actors.Printing;

/// <summary>
/// Deletes expired print files with their jobs, and PDFs left behind by a crash during an upload. It then applies the
/// other retention rules of printing.
/// </summary>
/// <remarks>
/// The job runs hourly. The alternative, one Orleans reminder per file, reduced throughput by a quarter.
/// </remarks>
internal sealed partial class FileCleanUp(
    FileExpiryStore expiries,
    IFileStore files,
    PrintFileList fileList,
    StorageUsageStore usage,
    GuestStore guests,
    PrinterStore printers,
    TerminalIndex terminals,
    MemberCleanUp members,
    BadgePairingStore badgePairings,
    BadgeJobStore badgeJobs,
    RetentionPeriods retention,
    IGrainFactory grains,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<FileCleanUp> logger
) : ClusterJob(TimeSpan.FromHours(1), scheduler, time, logger)
{
    private const int MaxConcurrency = 16;

    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.RunStepsAsync(
            [
                () => DeleteExpiredFilesAsync(cancellationToken),
                () => fileList.DeleteExpiredAsync(cancellationToken),
                () => usage.DeleteExpiredAsync(cancellationToken),
                () => guests.DeleteExpiredAsync(cancellationToken),
                () => DeleteLeftoversAsync(cancellationToken),
                () => members.RunAsync(cancellationToken),
                () => badgePairings.DeleteEndedAsync(cancellationToken),
                () => badgeJobs.DeleteOfErasedTicketsAsync(cancellationToken),
            ],
            cancellationToken
        );

    private async Task DeleteExpiredFilesAsync(CancellationToken cancellationToken)
    {
        var count = await FanOut.RunAndCountAsync(
            await expiries.ListExpiredPinsAsync(cancellationToken),
            MaxConcurrency,
            pin => grains.GetPrintFileGrain(pin).DeleteIfExpiredAsync().WaitAsync(cancellationToken),
            cancellationToken
        );
        if (count > 0)
        {
            LogDeletedFiles(Logger, count);
        }
    }

    /// <summary>Deletes the jobs and the content that have outlived their files.</summary>
    private async Task DeleteLeftoversAsync(CancellationToken cancellationToken)
    {
        var cutoff = await retention.GetCutoffAsync(PrintRetention.Files, cancellationToken);

        // A file keeps its expiry time when the period is shortened, so it can be older than the cutoff.
        var oldestFile = await expiries.FindOldestCreationAsync(cancellationToken) ?? DateTimeOffset.MaxValue;
        var jobsBefore = new[] { cutoff, oldestFile }.Min();

        // A PDF that is twice as old as the period must have been left by a crash.
        var contentBefore = new[] { cutoff - (Time.GetUtcNow() - cutoff), oldestFile }.Min();
        await FanOut.RunStepsAsync(
            [
                () => printers.DeleteOldJobsAsync(jobsBefore, cancellationToken),
                () => terminals.ForEachAsync(CleanUpTerminalAsync, cancellationToken),
                DeleteOrphanedContentAsync,
            ],
            cancellationToken
        );

        Task CleanUpTerminalAsync(string terminal) => grains.GetTerminalGrain(terminal).CleanUpAsync(jobsBefore);

        async Task DeleteOrphanedContentAsync()
        {
            var count = await files.DeleteOldAsync(contentBefore, cancellationToken);
            if (count > 0)
            {
                LogDeletedOrphans(Logger, count);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Deleted {Files} expired files.")]
    private static partial void LogDeletedFiles(ILogger logger, long files);

    [LoggerMessage(Level = LogLevel.Information, Message = "Deleted {Contents} orphaned uploads.")]
    private static partial void LogDeletedOrphans(ILogger logger, int contents);
}
