namespace Actors.Webhooks;

/// <summary>
/// Calls every webhook grain every 5 seconds, so that the grains are activated again after a restart or a silo failure.
/// </summary>
internal sealed class WebhookActivator(
    IGrainFactory grains,
    WebhookStore hooks,
    SignalBus signals,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<WebhookActivator> logger
) : ClusterJob(TimeSpan.FromSeconds(5), scheduler, time, logger)
{
    protected override IEnumerable<Signal> WakeSignals => [signals[WebhookOutbox.SignalName]];

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var webhooks = await hooks.ListAsync(cancellationToken);
        if (!webhooks.Any())
        {
            Sleep();
        }

        var calls = webhooks.Select(hook => grains.GetWebhookGrain(hook.Id).WakeAsync());
        await Task.WhenAll(calls).WaitAsync(cancellationToken);
    }
}
