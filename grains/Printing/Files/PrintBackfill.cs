namespace Actors.Printing;

/// <summary>
/// An hourly job that repairs the data behind staff searches. It fills in missing search keys of members, and adds
/// missing files to the help desk's list. Both can be missing after an upgrade, and files also after a crash.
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
            [
                async () => await members.FillSearchKeysAsync(cancellationToken),
                () => AddMissingFilesToListAsync(cancellationToken),
            ],
            cancellationToken
        );

    private async Task AddMissingFilesToListAsync(CancellationToken cancellationToken)
    {
        var pins = await expiries.ListPinsMissingFromFileListAsync(cancellationToken);
        await FanOut.RunAndCountAsync(
            pins,
            MaxConcurrency,
            pin => grains.GetPrintFileGrain(pin).AddToHelpDeskListAsync().WaitAsync(cancellationToken),
            cancellationToken
        );
    }
}
