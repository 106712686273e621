namespace Actors.Printing;

/// <summary>
/// Deletes expired print files with their jobs, and PDFs left behind by a crash during an upload. It then applies the
/// other retention rules of printing.
/// </summary>
/// <remarks>
/// The job runs hourly. The alternative, one Orleans reminder per file, reduced throughput by a quarter.
/// </remarks>
internal sealed class FileCleanUp(
    ExpiredFileCleanUp expiredFiles,
    LeftoverCleanUp leftovers,
    MemberCleanUp members,
    BadgePairingStore badgePairings,
    BadgeJobStore badgeJobs,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<FileCleanUp> logger
) : RetentionJob(scheduler, time, logger)
{
    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.RunStepsAsync(
            [
                () => expiredFiles.RunAsync(cancellationToken),
                () => leftovers.RunAsync(cancellationToken),
                () => members.RunAsync(cancellationToken),
                () => badgePairings.DeleteEndedAsync(cancellationToken),
                () => badgeJobs.DeleteOfErasedTicketsAsync(cancellationToken),
            ],
            cancellationToken
        );
}
