namespace Actors.Notifications;

/// <summary>Extension methods for calling push queue grains.</summary>
internal static class PushQueueExtensions
{
    /// <summary>
    /// Wakes queue grains without awaiting the calls. If a call is lost, <see cref="NotificationSweep"/> wakes the
    /// queue on its next run.
    /// </summary>
    public static void WakeQueues(this IGrainFactory grains, IEnumerable<string> queues)
    {
        foreach (var queue in queues)
        {
            grains.GetGrain<IPushQueueGrain>(queue).WakeAsync().Ignore();
        }
    }
}
