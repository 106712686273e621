namespace Actors;

/// <summary>A grain that pushes its changes to connected pages through observers.</summary>
public interface IWatchedGrain : IGrainWithStringKey
{
    /// <summary>
    /// Subscribes an observer for one minute. Subscriptions are kept only in memory, so the API process renews them
    /// every few seconds.
    /// </summary>
    /// <param name="observer">The observer. An API process has one for each grain that its pages watch.</param>
    /// <param name="known">
    /// The activation id that the previous call returned. If it differs, the grain pushes its current state
    /// immediately.
    /// </param>
    /// <returns>
    /// The id of the current activation. If it has changed, pushes may have been missed and pages must fetch them.
    /// </returns>
    [Alias("watch"), Idempotent, AlwaysInterleave]
    Task<Guid> WatchAsync(IPushObserver observer, Guid known);

    /// <summary>Unsubscribes an observer. Does nothing if it is not subscribed.</summary>
    [Alias("unwatch"), Idempotent, AlwaysInterleave]
    Task UnwatchAsync(IPushObserver observer);
}
