namespace Actors.Tallying.Sources;

/// <summary>Checks a choice of event and list, and says what it would do. It writes nothing.</summary>
internal sealed class ShopPreviewer(IShop shop, ShopOrderPlanner planner, IGrainFactory grains)
{
    private const int SampledPages = 4;
    private const int SampledTickets = 5_000;

    /// <summary>Returns the subscription with which the choice would start.</summary>
    public async Task<(ShopSubscription Subscription, ShopCatalogue Catalogue)> PrepareAsync(
        ShopLink link,
        ShopChoice choice,
        CancellationToken cancellationToken
    )
    {
        var events = await shop.ListEventsAsync(link.Access, cancellationToken);
        var chosen = Array.Find(events, found => found.Id == link.EventId)
            ?? throw new ShopException(ShopFailure.NotFound);
        var catalogue = await ShopCatalogue.ReadAsync(shop, link, cancellationToken);
        var policy = ShopPolicy.From((await grains.GetEntryRulesGrain(link.Campaign).GetAsync()).GetCurrent());
        var subscription = new ShopSubscription(
            link.Source,
            choice,
            chosen,
            catalogue.List,
            policy,
            policy,
            Types: [],
            catalogue.GetFingerprint(),
            new ShopLoad(IsRequested: true)
        );
        return (subscription, catalogue);
    }

    public async Task<ShopPreview> PreviewAsync(ShopLink link, ShopChoice choice, CancellationToken cancellationToken)
    {
        var (subscription, catalogue) = await PrepareAsync(link, choice, cancellationToken);
        var (orders, total) = await SampleAsync(link, cancellationToken);
        var history = await grains.GetEntryRulesGrain(link.Campaign).GetAsync();
        var rules = history.GetCurrent();
        var plan = new ShopTypePlan(link.Source, catalogue, history, subscription.Types);
        var sold = catalogue.GetSoldProducts(orders).Select(plan.Map).OfType<TicketType>().ToList();
        var types = sold.Union(catalogue.AdmissionProducts.Select(plan.Map).OfType<TicketType>())
            .Select(type => new ShopTypePreview(
                type.Name ?? type.Id,
                plan.Added.Contains(type),
                sold.Count(type.Equals)
            ))
            .ToImmutableArray();

        var planned = await planner.PlanAsync(
            new(link, catalogue, plan.Types, orders, AddsDeleted: true),
            cancellationToken
        );
        planned.RemoveAll(ticket => ticket is { Merge: null, Match.Current: null } or { Match.Ticket.IsPartial: true });
        var valid = planned.Count(ticket =>
            ticket is { State: ShopTicketState.Valid, Merge.Problem: not ShopProblemKind.RefusedHere }
        );
        var current = subscription.FormerPolicy;
        var policy = choice.UsesEntryPolicy ? current.Follow(catalogue.List, rules) : current;
        return new(
            subscription.Event,
            catalogue.List,
            types,
            total,
            orders.Count,
            valid,
            Refused: planned.Count - valid,
            Existing: planned.Count(ticket => ticket.Match.Current is not null),
            Skipped: orders.Sum(order => order.Tickets.Count) - planned.Count,
            (subscription with { Types = plan.Types }).GetLimitations(link.Access, policy, rules)
        );
    }

    private async Task<(List<ShopOrder> Orders, int Total)> SampleAsync(
        ShopLink link,
        CancellationToken cancellationToken
    )
    {
        List<ShopOrderPage> pages = [await shop.ReadOrdersAsync(link, cursor: null, cancellationToken)];
        while (pages[^1].HasMore && pages.Count < SampledPages && CountTickets() < SampledTickets)
        {
            pages.Add(await shop.ReadOrdersAsync(link, pages[^1].Cursor, cancellationToken));
        }

        var orders = pages
            .SelectMany(page => page.Orders)
            .DistinctBy(order => order.Code, StringComparer.Ordinal)
            .ToList();
        return (orders, Math.Max(orders.Count, pages[0].Total));

        int CountTickets() => pages.SelectMany(page => page.Orders).Sum(order => order.Tickets.Count);
    }
}
