namespace Actors.Tallying.Sources;

/// <summary>Keeps a campaign's ticket types and entry policy in line with the shop, unless staff edited them.</summary>
internal sealed class ShopRulesWriter(IGrainFactory grains, TicketCountStore typeUsages)
{
    /// <param name="sold">The products of the tickets that are about to be written.</param>
    public async Task<ShopSubscription> FollowAsync(
        string campaign,
        ShopSubscription subscription,
        ShopCatalogue catalogue,
        IEnumerable<ShopProduct> sold
    )
    {
        var grain = grains.GetEntryRulesGrain(campaign);
        var history = await grain.GetAsync();
        var rules = history.GetCurrent();
        var plan = new ShopTypePlan(subscription.Source, catalogue, history, subscription.Types);
        foreach (var product in sold.Distinct())
        {
            plan.Map(product);
        }

        plan.FollowCatalogue();
        var current = ShopPolicy.From(rules);
        var wanted = subscription.FormerPolicy.Follow(catalogue.List, rules);
        var follows =
            subscription.Choice.UsesEntryPolicy && (current == subscription.AppliedPolicy || current == wanted);
        Zone[] zones = follows && current != wanted ? [wanted.ApplyTo(rules)] : [];
        if (zones.Length + plan.Added.Count + plan.Renamed.Count > 0)
        {
            var outcome = await grain.ChangeAsync(new(zones, [.. plan.Renamed], [.. plan.Added]));
            follows &= outcome.Status == ChangeEntryRulesStatus.Saved;
        }

        // A type that was refused is planned again next time. Meanwhile, tickets can have a type that is not listed.
        return subscription with
        {
            Types = plan.Types,
            AppliedPolicy = follows ? wanted : subscription.AppliedPolicy,
        };
    }

    /// <summary>Restores the entry policy, and removes the types that were added and are not in use.</summary>
    public async Task RevertAsync(string campaign, ShopSubscription subscription, CancellationToken cancellationToken)
    {
        var grain = grains.GetEntryRulesGrain(campaign);
        var counts = await typeUsages.CountByTypeAsync(campaign, cancellationToken);
        var rules = (await grain.GetAsync()).GetCurrent();
        var used = counts.Keys.Concat(rules.Zones.SelectMany(zone => zone.Types ?? []));
        Zone[] zones =
            ShopPolicy.From(rules) == subscription.AppliedPolicy ? [subscription.FormerPolicy.ApplyTo(rules)] : [];
        await grain.ChangeAsync(
            new(zones, TypesToRemove: [.. subscription.Types.Keys.Except(used, StringComparer.Ordinal)])
        );
    }
}
