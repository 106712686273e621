namespace Actors.Printing;

/// <summary>Deletes expired print files and the rows that list them. <see cref="FileCleanUp"/> runs it.</summary>
internal sealed partial class ExpiredFileCleanUp(
    FileExpiryStore expiries,
    PrintFileList fileList,
    StorageUsageStore usage,
    GuestStore guests,
    IGrainFactory grains,
    ILogger<FileCleanUp> logger
)
{
    private const int MaxConcurrency = 16;

    public Task RunAsync(CancellationToken cancellationToken) =>
        FanOut.RunStepsAsync(
            [
                () => DeleteExpiredFilesAsync(cancellationToken),
                () => fileList.DeleteExpiredAsync(cancellationToken),
                () => usage.DeleteExpiredAsync(cancellationToken),
                () => guests.DeleteExpiredAsync(cancellationToken),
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
            LogDeletedFiles(count);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Deleted {Files} expired files.")]
    private partial void LogDeletedFiles(long files);
}
