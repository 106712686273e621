namespace Actors.Printing;

/// <summary>An hourly job that adds the files to the help desk's list that a crash left out.</summary>
internal sealed class PrintFileListRepair(
    FileExpiryStore expiries,
    IGrainFactory grains,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<PrintFileListRepair> logger
) : ClusterJob(TimeSpan.FromHours(1), scheduler, time, logger)
{
    private const int MaxConcurrency = 8;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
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
