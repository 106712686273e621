using Actors.Privacy;

namespace Actors.Printing;

/// <summary>
/// Deletes the jobs and the content that have outlived their files. <see cref="FileCleanUp"/> runs it.
/// </summary>
internal sealed partial class LeftoverCleanUp(
    FileExpiryStore expiries,
    IFileStore files,
    PrinterStore printers,
    TerminalIndex terminals,
    RetentionPeriods retention,
    IGrainFactory grains,
    TimeProvider time,
    ILogger<FileCleanUp> logger
)
{
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var cutoff = await retention.GetCutoffAsync(PrintRetention.Files, cancellationToken);

        // A file keeps its expiry time when the period is shortened, so it can be older than the cutoff.
        var oldestFile = await expiries.FindOldestCreationAsync(cancellationToken) ?? DateTimeOffset.MaxValue;
        var jobsBefore = new[] { cutoff, oldestFile }.Min();

        // A PDF that is twice as old as the period must have been left by a crash.
        var contentBefore = new[] { cutoff - (time.GetUtcNow() - cutoff), oldestFile }.Min();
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
                LogDeletedOrphans(count);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Deleted {Contents} orphaned uploads.")]
    private partial void LogDeletedOrphans(int contents);
}
