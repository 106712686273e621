namespace Actors.Printing;

/// <summary>
/// Deletes expired files, old printer jobs, and content that was orphaned by a crash during an upload.
/// </summary>
/// <remarks>
/// This is an hourly sweep because a reminder per file cost a quarter of the throughput. Every silo runs the sweep,
/// which is idempotent.
/// </remarks>
internal sealed partial class FileCleanUp(
    PrintFileScanner stored,
    IFileStore files,
    PrinterStore printers,
    IGrainFactory grains,
    IOptions<PrintingOptions> options,
    TimeProvider time,
    ILogger<FileCleanUp> logger
) : PeriodicService(TimeSpan.FromHours(1), time, logger, initialDelay: TimeSpan.FromMinutes(1))
{
    private const int MaxConcurrency = 16;

    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.RunStepsAsync(
            [() => DeleteFilesAsync(cancellationToken), () => DeletePrinterJobsAsync(cancellationToken)],
            cancellationToken
        );

    private async Task DeletePrinterJobsAsync(CancellationToken cancellationToken) =>
        await printers.PurgeAsync(Time.GetUtcNow().AddHours(-options.Value.StorageTime), cancellationToken);

    private async Task DeleteFilesAsync(CancellationToken cancellationToken)
    {
        // Content is deleted only at twice the retention time, a safety margin that no file in use can reach.
        var age = 2 * TimeSpan.FromHours(options.Value.StorageTime);
        var counts = await Task.WhenAll(ExpireAsync(), DeleteAsync());
        if (counts.Sum() > 0)
        {
            LogDeleted(Logger, counts[0], counts[1]);
        }

        async Task<long> DeleteAsync() => await files.DeleteOldAsync(Time.GetUtcNow() - age, cancellationToken);

        async Task<long> ExpireAsync() =>
            await FanOut.CountAsync(
                await stored.ListExpiredAsync(cancellationToken),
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
