namespace Actors;

/// <summary>The address of the pages in one API process that watch the same grain.</summary>
/// <param name="Observer">The observer of the process.</param>
/// <param name="Id">A number that the process never uses again.</param>
[GenerateSerializer, Immutable, Alias("actors.page-subscription")]
public sealed record PageSubscription(IPushObserver Observer, long Id)
{
    /// <summary>Sends an update to only these pages.</summary>
    public Task SendAsync(Push push) => Observer.OnPushAsync(push, [Id]);
}
