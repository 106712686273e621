namespace Actors.Notifications;

/// <summary>Extension methods for calling push queue grains.</summary>
internal static class PushQueues
{
    /// <summary>Wakes queues without awaiting the calls. If a call is lost, the next sweep wakes the queue.</summary>
    public static void WakeQueues(this IGrainFactory grains, IEnumerable<string> queues)
    {
        foreach (var queue in queues)
        {
            grains.GetGrain<IPushQueueGrain>(queue).WakeAsync().Ignore();
        }
    }
}
