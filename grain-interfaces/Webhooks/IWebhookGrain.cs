namespace Actors.Webhooks;

/// <summary>The one sender of a webhook: it posts what waits for the hook, one event after the other.</summary>
[Alias("actors.webhooks.webhook")]
public interface IWebhookGrain : IGrainWithStringKey
{
    /// <summary>Activates it; from then on it looks for events by itself, until the hook is deleted.</summary>
    [Alias("wake")]
    Task WakeAsync();
}
