namespace Actors.Privacy;

/// <summary>Works on the pending erasures every two seconds.</summary>
internal sealed class ErasureJob(
    ErasureProcessor processor,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<ErasureJob> logger
) : ClusterJob(TimeSpan.FromSeconds(2), scheduler, time, logger)
{
    protected override Task RunOnceAsync(CancellationToken cancellationToken) => processor.RunAsync(cancellationToken);
}
