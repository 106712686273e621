namespace Actors.Api.Hosting;

/// <summary>Lets the modules fill their caches for /readyz during startup instead of during the first probe.</summary>
internal sealed class ReadinessDetailLoader(IEnumerable<IReadinessDetail> details) : BackgroundWorker
{
    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        var response = new ReadinessResponse("unready", []);
        Task loaded = Task.WhenAll(details.Select(detail => detail.AddToAsync(response)));

        // A failure must not stop the host. The probe asks for the details again, and reports it.
        await loaded.WaitAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
