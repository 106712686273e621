namespace Actors.Api.Tallying.Ticketing;

/// <summary>Fetches a shop's latest orders for a door or a desk that cannot find a ticket.</summary>
/// <remarks>The wait is in the API process, so that it holds up no grain that decides scans.</remarks>
internal sealed class ShopCatchUp(IGrainFactory grains, TimeProvider time)
{
    /// <summary>Leaves time to look the ticket up again within one second.</summary>
    private static readonly TimeSpan s_maxWait = TimeSpan.FromMilliseconds(900);

    public void Start(string campaign) => grains.GetShopGrain(campaign).CatchUpAsync().Ignore();

    /// <summary>Returns whether new tickets may have arrived.</summary>
    public async Task<bool> WaitAsync(string campaign)
    {
        var catchUp = grains.GetShopGrain(campaign).CatchUpAsync();
        catchUp.Ignore();
        try
        {
            return await catchUp.WaitAsync(s_maxWait, time);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The grain reports its own failures. It may have stored the ticket before it failed or ran out of time.
            return true;
        }
    }
}
