namespace Actors;

/// <summary>Receives all grains' live updates on behalf of the web pages connected to one API process.</summary>
[Alias("actors.push-observer")]
public interface IPushObserver : IGrainObserver
{
    /// <summary>Delivers a live update. It may be lost, so pages must also work without it.</summary>
    /// <param name="push">
    /// The update. Each feature area, such as tallying, defines its own <see cref="Push"/> types.
    /// </param>
    /// <param name="subscriptionIds">
    /// The <see cref="PageSubscription.Id"/> or <see cref="PageSubscription.NewPageId"/> of each recipient.
    /// </param>
    [Alias("push"), OneWay]
    Task OnPushAsync(Push push, ImmutableArray<long> subscriptionIds);
}
