namespace Actors.Printing;

/// <summary>
/// Deletes files whose time is over, and contents that no pin leads to since a process ended amid their upload. Once an hour for
/// all together: a reminder for each file cost a quarter of what a server can take. Every silo does it; whoever comes second
/// finds nothing.
/// </summary>
internal sealed partial class FileCleanUp(
    StoredFiles stored,
    IFileStore files,
    PrinterStore printers,
    IGrainFactory grains,
    IOptions<PrintingOptions> options,
    TimeProvider time,
    ILogger<FileCleanUp> log
) : PeriodicService(TimeSpan.FromHours(1), time, log, first: TimeSpan.FromMinutes(1))
{
    private const int AtOnce = 16;

    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.StepsAsync(
            [() => DeleteFilesAsync(cancellationToken), () => DeletePrinterJobsAsync(cancellationToken)],
            cancellationToken
        );

    private async Task DeletePrinterJobsAsync(CancellationToken cancellationToken) =>
        await printers.ForgetAsync(Time.GetUtcNow().AddHours(-options.Value.StorageTime), cancellationToken);

    private async Task DeleteFilesAsync(CancellationToken cancellationToken)
    {
        // a pin may be taken for as long, and its content given at the very end of it
        var age = 2 * TimeSpan.FromHours(options.Value.StorageTime);
        var counts = await Task.WhenAll(ExpireAsync(), DeleteAsync());
        if (counts.Sum() > 0)
        {
            LogDeleted(Log, counts[0], counts[1]);
        }

        async Task<long> DeleteAsync() => await files.DeleteOldAsync(Time.GetUtcNow() - age, cancellationToken);

        async Task<long> ExpireAsync() =>
            await FanOut.CountAsync(
                await stored.ListExpiredAsync(cancellationToken),
                AtOnce,
                pin => grains.GetPrintFileGrain(pin).ExpireAsync().WaitAsync(cancellationToken),
                cancellationToken
            );
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "{Files} files whose time is over were deleted, and {Contents} contents that no pin led to."
    )]
    private static partial void LogDeleted(ILogger logger, long files, long contents);
}

internal static class PrintingServiceCollectionExtensions
{
    /// <summary>What printing needs in a silo beside its grains.</summary>
    public static void AddPrinting(this IServiceCollection services) =>
        services.AddSingleton<PrintingInstruments>().AddHostedService<FileCleanUp>().AddHostedService<PrintBackfill>();
}
