namespace Actors.Printing;

/// <summary>
/// Deletes expired print files, old jobs of personal printers, and PDFs left behind by a crash during an upload.
/// </summary>
/// <remarks>
/// The job runs hourly. The alternative, one Orleans reminder per file, reduced throughput by a quarter.
/// </remarks>
internal sealed partial class FileCleanUp(
    FileExpiryStore expiries,
    FileExpiryMigration migration,
    IFileStore files,
    PrinterStore printers,
    IGrainFactory grains,
    IOptions<PrintingOptions> options,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<FileCleanUp> logger
) : ClusterJob(TimeSpan.FromHours(1), scheduler, time, logger)
{
    private const int MaxConcurrency = 16;

    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.RunStepsAsync(
            [
                () => migration.RunAsync(cancellationToken),
                () => DeleteExpiredFilesAsync(cancellationToken),
                () => DeleteOldPrinterJobsAsync(cancellationToken),
            ],
            cancellationToken
        );

    private async Task DeleteOldPrinterJobsAsync(CancellationToken cancellationToken) =>
        await printers.DeleteObsoleteRowsAsync(
            Time.GetUtcNow().AddHours(-options.Value.StorageTime),
            cancellationToken
        );

    private async Task DeleteExpiredFilesAsync(CancellationToken cancellationToken)
    {
        // Every file is deleted after STORAGE_TIME. A PDF that is twice that old must have been left by a crash.
        var age = 2 * TimeSpan.FromHours(options.Value.StorageTime);
        var counts = await Task.WhenAll(ExpireAsync(), DeleteAsync());
        if (counts.Sum() > 0)
        {
            LogDeleted(Logger, counts[0], counts[1]);
        }

        async Task<long> DeleteAsync() => await files.DeleteOldAsync(Time.GetUtcNow() - age, cancellationToken);

        async Task<long> ExpireAsync() =>
            await FanOut.RunAndCountAsync(
                await expiries.ListExpiredPinsAsync(cancellationToken),
                MaxConcurrency,
                pin => grains.GetPrintFileGrain(pin).DeleteIfExpiredAsync().WaitAsync(cancellationToken),
                cancellationToken
            );
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Deleted {Files} expired files and {Contents} orphaned uploads."
    )]
    private static partial void LogDeleted(ILogger logger, long files, long contents);
}
