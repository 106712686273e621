namespace Actors.Api.Tallying.Sources;

/// <summary>Connects a campaign to a ticket shop and disconnects it, for the console and the HTTP API.</summary>
internal sealed class ShopSetupService(
    IGrainFactory grains,
    EntryRulesLookup rules,
    TokenService tokens,
    PollCache cache,
    AuditTrail audit
)
{
    public Task SetShopDeviceAsync(Caller caller, string slug, ShopDeviceRequest request) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Admin, slug, slug, () =>
        {
            ProblemException.ThrowIfInvalid(request);
            return ConnectAsync(caller, slug, shop => shop.ConnectAsync(request.Combine()));
        });

    public Task<ShopEvent[]> ListEventsAsync(Caller caller, string slug) =>
        ReadAsync(caller, slug, shop => shop.ListEventsAsync());

    public async Task<ShopListView[]> ListCheckInListsAsync(Caller caller, string slug, string eventId) =>
        Array.ConvertAll(await ReadAsync(caller, slug, shop => shop.ListCheckInListsAsync(eventId)), ShopListView.From);

    public async Task<ShopPreviewView> PreviewAsync(
        Caller caller,
        string slug,
        ShopChoiceRequest request,
        Language language
    )
    {
        caller.EnsureScope(TallyScopes.Admin, slug);
        var choice = request.Parse();
        var preview = await ReadAsync(caller, slug, shop => shop.PreviewAsync(choice));
        return ShopPreviewView.From(preview, choice, await rules.GetCurrentAsync(slug), language);
    }

    public Task ConnectShopAsync(Caller caller, string slug, ShopChoiceRequest request) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Admin, slug, slug, () =>
            ConnectAsync(caller, slug, shop => shop.StartAsync(request.Parse()))
        );

    public Task SynchroniseShopAsync(Caller caller, string slug, bool allOrders) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Write, slug, slug, () =>
            ChangeAsync(caller, slug, shop => shop.RefreshAsync(allOrders))
        );

    /// <summary>An archived campaign can be disconnected too, but keeps its tickets.</summary>
    public Task DisconnectShopAsync(Caller caller, string slug, bool deleteTickets, bool keepDevice) =>
        audit.DoForCampaignAsync(
            caller,
            TallyScopes.Admin,
            slug,
            deleteTickets ? $"{slug} deleteTickets" : slug,
            async () =>
            {
                var campaign = await grains.GetCampaignOrThrowAsync(slug);
                if (deleteTickets)
                {
                    CampaignChecks.EnsureEditable(campaign.Lifecycle);
                }

                await grains.GetShopGrain(slug).DisconnectAsync(deleteTickets, keepDevice);
                cache.Invalidate(caller);
                return true;
            }
        );

    private async Task<T> ReadAsync<T>(Caller caller, string slug, Func<IShopGrain, Task<ShopAnswer<T>>> read)
        where T : class
    {
        caller.EnsureScope(TallyScopes.Admin, slug);
        await grains.GetCampaignOrThrowAsync(slug);
        var answer = await read(grains.GetShopGrain(slug));
        ShopErrors.ThrowIfFailed(answer.Failure);
        return answer.Value!;
    }

    /// <summary>A connection would keep creating tickets after the caller's access has expired.</summary>
    private async Task<bool> ConnectAsync(Caller caller, string slug, Func<IShopGrain, Task<ShopFailure?>> connect)
    {
        await tokens.EnsurePermanentAsync(caller, TallyScopes.Admin, slug, CancellationToken.None);
        return await ChangeAsync(caller, slug, connect);
    }

    private async Task<bool> ChangeAsync(Caller caller, string slug, Func<IShopGrain, Task<ShopFailure?>> change)
    {
        CampaignChecks.EnsureEditable((await grains.GetCampaignOrThrowAsync(slug)).Lifecycle);
        ShopErrors.ThrowIfFailed(await change(grains.GetShopGrain(slug)));
        cache.Invalidate(caller);
        return true;
    }
}
