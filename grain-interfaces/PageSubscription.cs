namespace Actors;

/// <summary>The address of the pages in one API process that watch the same grain.</summary>
/// <param name="Observer">The observer of the process.</param>
/// <param name="Id">A number that the process never uses again.</param>
/// <param name="NewPageId">
/// The number of the page that has just connected, or null for a renewal. The other pages already have the state.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.page-subscription")]
public sealed record PageSubscription(IPushObserver Observer, long Id, long? NewPageId = null)
{
    /// <summary>Sends an update to only the new page, or to these pages if none is new.</summary>
    public Task SendAsync(Push push) => Observer.OnPushAsync(push, [NewPageId ?? Id]);
}
