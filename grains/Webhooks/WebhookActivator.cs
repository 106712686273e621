namespace Actors.Webhooks;

/// <summary>Calls every webhook grain periodically, to activate it after startup or the loss of a silo.</summary>
internal sealed class WebhookActivator(
    IGrainFactory grains,
    WebhookStore hooks,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<WebhookActivator> logger
) : ClusterJob(TimeSpan.FromSeconds(5), scheduler, time, logger)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var webhooks = await hooks.ListAsync(cancellationToken);
        var calls = webhooks.Select(hook => grains.GetWebhookGrain(hook.Id).WakeAsync());
        await Task.WhenAll(calls).WaitAsync(cancellationToken);
    }
}
