using System.Collections.Concurrent;

namespace Actors.Api.Pushes;

/// <summary>Forwards one grain's pushes to all subscribed pages in this process.</summary>
internal sealed class PushGroup(IWatchedGrain grain, IPushWriter writer, PageSubscription subscription)
{
    public IWatchedGrain Grain => grain;

    public int ProtocolVersion => writer.ProtocolVersion;

    public ConcurrentDictionary<string, PushConnection> Pages { get; } = new(StringComparer.Ordinal);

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
            Notify(writer.ReloadMessage);
        }

        ActivationId = activation;
    }

    public async Task NotifyAsync(Push push)
    {
        try
        {
            Notify(await writer.SerializeAsync(push));
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            Notify(writer.ReloadMessage);
        }
    }

    private void Notify(SerializedHubMessage? message)
    {
        if (message is not null)
        {
            foreach (var page in Pages.Values)
            {
                page.Enqueue(message);
            }
        }
    }
}
