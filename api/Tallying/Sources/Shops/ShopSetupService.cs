namespace Actors.Api.Tallying.Sources;

/// <summary>Connects a campaign to a ticket shop and disconnects it, for the console and the HTTP API.</summary>
internal sealed class ShopSetupService(
    IGrainFactory grains,
    EntryRulesLookup rules,
    AccessExpiryService accessExpiry,
    CampaignActions actions
)
{
    public Task SetShopDeviceAsync(Caller caller, string slug, ShopDeviceRequest request) =>
        actions.RunAsync(caller, TallyAudit.SetShopDevice, slug, Needs.Admin | Needs.LateCheck, access =>
        {
            ProblemException.ThrowIfInvalid(request);
            return ConnectAsync(access, shop => shop.ConnectAsync(request.Combine()));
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
        await actions.AuthorizeAsync(caller, slug, Needs.Admin);
        var choice = request.Parse();
        var preview = await ReadAsync(caller, slug, shop => shop.PreviewAsync(choice));
        return ShopPreviewView.From(preview, choice, await rules.GetCurrentAsync(slug), language);
    }

    public Task ConnectShopAsync(Caller caller, string slug, ShopChoiceRequest request) =>
        actions.RunAsync(caller, TallyAudit.ConnectShop, slug, Needs.Admin | Needs.LateCheck, access =>
            ConnectAsync(access, shop => shop.StartAsync(request.Parse()))
        );

    public Task SynchroniseShopAsync(Caller caller, string slug, bool allOrders) =>
        actions.RunAsync(caller, TallyAudit.SynchroniseShop, slug, Needs.Write | Needs.Exists | Needs.Editable, _ =>
            ChangeAsync(slug, shop => shop.RefreshAsync(allOrders))
        );

    /// <summary>An archived campaign can be disconnected too, but keeps its tickets.</summary>
    public Task DisconnectShopAsync(Caller caller, string slug, bool deleteTickets, bool keepDevice) =>
        actions.RunAsync(
            caller,
            TallyAudit.DisconnectShop,
            slug,
            Needs.Admin | Needs.Exists | (deleteTickets ? Needs.Editable : Needs.AnyState),
            deleteTickets ? $"{slug} deleteTickets" : slug,
            async _ =>
            {
                await grains.GetShopGrain(slug).DisconnectAsync(deleteTickets, keepDevice);
                return true;
            }
        );

    private async Task<T> ReadAsync<T>(Caller caller, string slug, Func<IShopGrain, Task<ShopAnswer<T>>> read)
        where T : class
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Admin | Needs.Exists);
        var answer = await read(grains.GetShopGrain(slug));
        ShopErrors.ThrowIfFailed(answer.Failure);
        return answer.Value!;
    }

    /// <summary>A connection would keep creating tickets after the caller's access has expired.</summary>
    private async Task<bool> ConnectAsync(CampaignAccess access, Func<IShopGrain, Task<ShopFailure?>> connect)
    {
        await accessExpiry.EnsurePermanentAsync(access.Caller, TallyScopes.Admin, access.Slug, CancellationToken.None);
        await access.RequireAsync(Needs.Exists | Needs.Editable);
        return await ChangeAsync(access.Slug, connect);
    }

    private async Task<bool> ChangeAsync(string slug, Func<IShopGrain, Task<ShopFailure?>> change)
    {
        ShopErrors.ThrowIfFailed(await change(grains.GetShopGrain(slug)));
        return true;
    }
}
