namespace Actors;

/// <summary>Receives a grain's live updates on behalf of the web pages connected to one API process.</summary>
[Alias("actors.push-observer")]
public interface IPushObserver : IGrainObserver
{
    /// <summary>Delivers a live update. It may be lost, so pages must also work without it.</summary>
    /// <param name="push">
    /// The update. Each feature area, such as tallying, defines its own <see cref="Push"/> types.
    /// </param>
    [Alias("push"), OneWay]
    Task OnPushAsync(Push push);
}
