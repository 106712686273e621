namespace Actors.Printing;

/// <summary>
/// Deletes expired files, old printer jobs, and content that was orphaned by a crash during an upload.
/// </summary>
/// <remarks>This is an hourly sweep because a reminder per file cost a quarter of the throughput.</remarks>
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
                () => DeleteFilesAsync(cancellationToken),
                () => DeletePrinterJobsAsync(cancellationToken),
            ],
            cancellationToken
        );

    private async Task DeletePrinterJobsAsync(CancellationToken cancellationToken) =>
        await printers.PurgeAsync(Time.GetUtcNow().AddHours(-options.Value.StorageTime), cancellationToken);

    private async Task DeleteFilesAsync(CancellationToken cancellationToken)
    {
        // Treat stored content as orphaned once it is twice as old as the retention time. No file that is still in use
        // can be that old.
        var age = 2 * TimeSpan.FromHours(options.Value.StorageTime);
        var counts = await Task.WhenAll(ExpireAsync(), DeleteAsync());
        if (counts.Sum() > 0)
        {
            LogDeleted(Logger, counts[0], counts[1]);
        }

        async Task<long> DeleteAsync() => await files.DeleteOldAsync(Time.GetUtcNow() - age, cancellationToken);

        async Task<long> ExpireAsync() =>
            await FanOut.CountAsync(
                await expiries.ListExpiredAsync(cancellationToken),
                MaxConcurrency,
                pin => grains.GetPrintFileGrain(pin).ExpireAsync().WaitAsync(cancellationToken),
                cancellationToken
            );
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Deleted {Files} expired files and {Contents} orphaned uploads."
    )]
    private static partial void LogDeleted(ILogger logger, long files, long contents);
}
