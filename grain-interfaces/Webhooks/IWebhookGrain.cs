namespace Actors.Webhooks;

/// <summary>Delivers one webhook's queued events in order, one at a time. The key is the webhook's ID.</summary>
[Alias("actors.webhooks.webhook")]
public interface IWebhookGrain : IGrainWithStringKey
{
    /// <summary>Activates the grain, which then polls for events until the webhook is deleted.</summary>
    [Alias("wake"), Idempotent]
    Task WakeAsync();
}
