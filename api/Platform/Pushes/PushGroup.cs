using System.Collections.Concurrent;

namespace Actors.Api.Pushes;

/// <summary>Forwards one grain's pushes to all subscribed pages in this process.</summary>
internal sealed class PushGroup(IWatchedGrain grain, IPushWriter writer, PageSubscription subscription)
{
    public IWatchedGrain Grain => grain;

    public int ProtocolVersion => writer.ProtocolVersion;

    public ConcurrentDictionary<long, PushConnection> Pages { get; } = new();

    public PageSubscription Subscription => subscription;

    public Guid ActivationId { get; private set; }

    /// <summary>
    /// Records the grain's activation id. A new id means that the grain was reactivated and updates may have been lost,
    /// so the pages are sent a message to reload.
    /// </summary>
    public void SetActivationId(Guid activation)
    {
        if (ActivationId != Guid.Empty && ActivationId != activation)
        {
            Notify(writer.ReloadMessage, Subscription.Id);
        }

        ActivationId = activation;
    }

    /// <param name="push">The grain's update.</param>
    /// <param name="recipient">The ID of the subscription, which stands for all pages, or the ID of one page.</param>
    public async Task NotifyAsync(Push push, long recipient)
    {
        try
        {
            Notify(await writer.SerializeAsync(push), recipient);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            Notify(writer.ReloadMessage, recipient);
        }
    }

    private void Notify(SerializedHubMessage? message, long recipient)
    {
        if (message is null)
        {
            return;
        }

        if (recipient != Subscription.Id)
        {
            Pages.GetValueOrDefault(recipient)?.Enqueue(message);
            return;
        }

        foreach (var page in Pages.Values)
        {
            page.Enqueue(message);
        }
    }
}
