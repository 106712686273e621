namespace Actors;

/// <summary>A grain that pushes its changes to connected pages through observers.</summary>
public interface IWatchedGrain : IGrainWithStringKey
{
    /// <summary>
    /// Adds a subscription for one minute. Subscriptions are kept only in memory, so the API process renews them
    /// every few seconds.
    /// </summary>
    /// <param name="subscription">An API process has one for each grain that its pages watch.</param>
    /// <param name="knownActivationId">
    /// The activation id that the previous call returned, or an empty GUID on the first call. If it is not the grain's
    /// current activation id, the grain pushes its state immediately.
    /// </param>
    /// <returns>
    /// The grain's current activation id. If it has changed, updates may have been lost, and pages must reload their
    /// data.
    /// </returns>
    [Alias("watch"), Idempotent, AlwaysInterleave]
    Task<Guid> WatchAsync(PageSubscription subscription, Guid knownActivationId);

    /// <summary>Removes a subscription. Does nothing if it is unknown.</summary>
    [Alias("unwatch"), Idempotent, AlwaysInterleave]
    Task UnwatchAsync(PageSubscription subscription);
}
