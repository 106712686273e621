namespace Actors.Api.Operations;

/// <summary>
/// Reads the system status in the background, so that metrics and alerts never wait for the database.
/// </summary>
internal sealed class StatusPoller(
    StatusService service,
    FindingLedger history,
    TimeProvider time,
    ILogger<StatusPoller> logger
) : PeriodicService(TimeSpan.FromSeconds(15), time, logger, initialDelay: TimeSpan.FromSeconds(5))
{
    private volatile StatusReport? _latest;

    /// <summary>The last report, or null before the first.</summary>
    public StatusReport? Latest => _latest;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var status = await service.ReadStatusAsync(cancellationToken);
        _latest = status;
        history.Observe(status);
    }
}
