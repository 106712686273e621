namespace Actors.Printing;

/// <summary>
/// Periodically adds missing data for staff searches: members' search keys, and files in the help desk's list. The data
/// can be missing after an upgrade, or after a crash during an upload.
/// </summary>
internal sealed class PrintBackfill(
    MemberDirectory members,
    FileExpiryStore expiries,
    IGrainFactory grains,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<PrintBackfill> logger
) : ClusterJob(TimeSpan.FromHours(1), scheduler, time, logger)
{
    private const int MaxConcurrency = 8;

    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.RunStepsAsync(
            [async () => await members.FillSearchKeysAsync(cancellationToken), () => AddFilesAsync(cancellationToken)],
            cancellationToken
        );

    private async Task AddFilesAsync(CancellationToken cancellationToken)
    {
        var pins = await expiries.ListMissingFromFileListAsync(cancellationToken);
        await FanOut.RunAndCountAsync(
            pins,
            MaxConcurrency,
            pin => grains.GetPrintFileGrain(pin).AddToHelpDeskListAsync().WaitAsync(cancellationToken),
            cancellationToken
        );
    }
}
