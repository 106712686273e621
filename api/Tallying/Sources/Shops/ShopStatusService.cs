namespace Actors.Api.Tallying.Sources;

/// <summary>Reads the state of a campaign's connection to a shop. It never waits for the shop.</summary>
internal sealed class ShopStatusService(
    IGrainFactory grains,
    ShopOverviewStore orders,
    ShopScanOverviewStore scans,
    EntryRulesLookup rules,
    PollCache cache,
    CampaignActions actions
)
{
    private static readonly ListQuery s_totalOnly = new(Limit: 1);

    /// <summary>Returns the state without the figures, which is cheap enough for any page.</summary>
    public async Task<ShopStatus> GetStatusAsync(Caller caller, string slug)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return await grains.GetShopGrain(slug).GetStatusAsync();
    }

    public async Task<ShopView> GetAsync(
        Caller caller,
        string slug,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var status = await GetStatusAsync(caller, slug);
        var figures = await cache.ReadAsync(
            caller,
            (slug, status.Stage, status.SyncedAt),
            cancel => CountAsync(slug, status, cancel),
            cancellationToken
        );
        var details = (await rules.GetCurrentAsync(slug)).Event;
        return new(
            status.Stage,
            status.Address,
            status.Account,
            status.DeviceName,
            status.Event,
            status.List is { } list ? ShopListView.From(list) : null,
            status.SyncedAt,
            status.Failure is { } failure ? ShopErrors.Describe(failure).Translate(language) : null,
            status.RetryAt,
            [
                .. ShopWarnings.CompareDates(theirs: null, status.List, details, language),
                .. ShopWarnings.List(status.Limitations, language),
            ],
            status.OrdersRead,
            status.Orders,
            figures.Tickets.Total,
            figures.Tickets.Added,
            figures.WaitingScans,
            figures.ScanProblems,
            figures.OrderProblems
        );
    }

    public async Task<ListPage<ShopOrderNotice>> ListOrderProblemsAsync(
        Caller caller,
        string slug,
        ListQuery query,
        Language language,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var page = await orders.ListProblemsAsync(slug, query, cancellationToken);
        return page.Select(order => new ShopOrderNotice(
            order.OrderCode,
            ShopErrors.Describe(order.Kind).Translate(language)
        ));
    }

    public async Task<ListPage<ShopScanNotice>> ListScanProblemsAsync(
        Caller caller,
        string slug,
        ListQuery query,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var page = await scans.ListProblemsAsync(slug, await GetStatusAsync(caller, slug), query, cancellationToken);
        return page.Select(scan => new ShopScanNotice(
            scan.EventId,
            scan.Certificate,
            scan.OrderCode,
            scan.IsExit,
            scan.Time,
            ShopErrors.Describe(scan.Kind).Translate(language)
        ));
    }

    public async Task<bool> IsFromShopAsync(Caller caller, CertificateInfo ticket, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, ticket.Campaign, Needs.Read);
        return await orders.IsLinkedAsync(ticket.Id, cancellationToken);
    }

    private async Task<Figures> CountAsync(string slug, ShopStatus status, CancellationToken cancellationToken) =>
        new(
            await orders.CountAsync(slug, cancellationToken),
            await scans.CountBacklogAsync(slug, status, cancellationToken),
            (await scans.ListProblemsAsync(slug, status, s_totalOnly, cancellationToken)).Total,
            (await orders.ListProblemsAsync(slug, s_totalOnly, cancellationToken)).Total
        );

    private sealed record Figures(ShopTicketCounts Tickets, int WaitingScans, long ScanProblems, long OrderProblems);
}
