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

/// <summary>Receives a grain's pushes on behalf of the pages connected to one API process.</summary>
[Alias("actors.push-observer")]
public interface IPushObserver : IGrainObserver
{
    /// <summary>Delivers a push. Delivery is best effort, so correctness must not depend on it.</summary>
    /// <param name="push">The update. Each capability defines its own <see cref="Push"/> types.</param>
    [Alias("push"), OneWay]
    Task OnPushAsync(Push push);
}

/// <summary>The base type for live updates that grains send to connected pages.</summary>
[GenerateSerializer, Immutable, Alias("actors.push")]
public abstract record Push;
