namespace Actors;

/// <summary>Receives a grain's live updates on behalf of the web pages connected to one API process.</summary>
[Alias("actors.push-observer")]
public interface IPushObserver : IGrainObserver
{
    /// <summary>Delivers a push. Delivery is best effort, so correctness must not depend on it.</summary>
    /// <param name="push">The update. Each capability defines its own <see cref="Push"/> types.</param>
    [Alias("push"), OneWay]
    Task OnPushAsync(Push push);
}
