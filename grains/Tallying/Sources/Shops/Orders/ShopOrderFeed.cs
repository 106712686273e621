namespace Actors.Tallying.Sources;

/// <summary>Reads and applies pages of orders for one <see cref="ShopGrain"/>, which stores the progress.</summary>
internal sealed class ShopOrderFeed(
    IShop shop,
    ShopRulesWriter rules,
    ShopOrderWriter writer,
    IGrainFactory grains,
    TimeProvider time
)
{
    private static readonly TimeSpan s_catalogueMaxAge = TimeSpan.FromMinutes(1);

    private ShopCatalogue? _catalogue;
    private long _catalogueReadAt;

    /// <summary>True at first, because a crash may have prevented the last notification.</summary>
    private bool _owesNotification = true;

    /// <summary>Whether the last page of changes was not the final one.</summary>
    public bool HasMoreChanges { get; private set; }

    public void ForgetCatalogue() => _catalogue = null;

    /// <param name="isUrgent">Whether a door is waiting. It has no time for a routine reading of the catalogue.</param>
    public async Task<ShopSubscription> ReadChangesAsync(
        ShopLink link,
        ShopSubscription subscription,
        bool isUrgent,
        CancellationToken cancellationToken
    )
    {
        ExpireCatalogue(isUrgent ? 2 * s_catalogueMaxAge : s_catalogueMaxAge);
        var page = await shop.ReadOrdersAsync(link, subscription.OrderCursor, cancellationToken);
        subscription = await ApplyAsync(link, subscription, page, addsDeleted: false, cancellationToken);
        HasMoreChanges = page.HasMore;
        NotifyReaders(link.Campaign);
        return subscription with
        {
            OrderCursor = page.Cursor,
            SyncedAt = page.HasMore ? subscription.SyncedAt : time.GetUtcNow(),
        };
    }

    /// <summary>Reads the next page of all orders. A repeated load has its own cursor, and delays no changes.</summary>
    public async Task<ShopSubscription> LoadAsync(
        ShopLink link,
        ShopSubscription subscription,
        CancellationToken cancellationToken
    )
    {
        ExpireCatalogue(s_catalogueMaxAge);
        var load = subscription.Load!;
        var page = await shop.ReadOrdersAsync(link, load.Cursor, cancellationToken);
        subscription = await ApplyAsync(link, subscription, page, load.IsRequested, cancellationToken);
        if (subscription.Load != load)
        {
            // The list has changed, so the load starts again.
            return subscription;
        }

        subscription = subscription with { Load = load.Advance(page) };
        if (page.HasMore)
        {
            return subscription;
        }

        NotifyReaders(link.Campaign);
        return subscription with { OrderCursor = subscription.OrderCursor ?? page.Cursor, SyncedAt = time.GetUtcNow() };
    }

    private async Task<ShopSubscription> ApplyAsync(
        ShopLink link,
        ShopSubscription subscription,
        ShopOrderPage page,
        bool addsDeleted,
        CancellationToken cancellationToken
    )
    {
        var catalogue = await GetCatalogueAsync(link, subscription, page, cancellationToken);
        subscription = await rules.FollowAsync(
            link.Campaign,
            subscription,
            catalogue,
            catalogue.GetSoldProducts(page.Orders)
        );
        _owesNotification |= await writer.WriteAsync(
            new(link, catalogue, subscription.Types, page.Orders, addsDeleted),
            cancellationToken
        );
        var fingerprint = catalogue.GetFingerprint();
        return subscription with
        {
            List = catalogue.List,
            Fingerprint = fingerprint,
            Load =
                fingerprint == subscription.Fingerprint
                    ? subscription.Load
                    : new(subscription.Load is { IsRequested: true }),
        };
    }

    private void ExpireCatalogue(TimeSpan maxAge)
    {
        if (time.GetElapsedTime(_catalogueReadAt) >= maxAge)
        {
            ForgetCatalogue();
        }
    }

    private async Task<ShopCatalogue> GetCatalogueAsync(
        ShopLink link,
        ShopSubscription subscription,
        ShopOrderPage page,
        CancellationToken cancellationToken
    )
    {
        if (
            _catalogue is { } cached
            && page.Orders.SelectMany(order => order.Tickets)
                .All(ticket => ticket.IsPartial || cached.FindProduct(ticket) is not null)
        )
        {
            return cached;
        }

        try
        {
            _catalogue = await ShopCatalogue.ReadAsync(shop, link, cancellationToken);
        }
        catch (ShopException)
        {
            // A cancellation needs no catalogue. The cursor stays, so the rest of the page is applied later.
            var orders = page.Orders.Select(order => order.ToPartial()).ToList();
            var batch = new ShopOrderBatch(
                link,
                new(subscription.List, []),
                subscription.Types,
                orders,
                AddsDeleted: false
            );
            _owesNotification |= await writer.WriteAsync(batch, cancellationToken);
            NotifyReaders(link.Campaign);
            throw;
        }

        _catalogueReadAt = time.GetTimestamp();
        return _catalogue;
    }

    /// <summary>Without this, phones would fetch new and renamed tickets only within a minute.</summary>
    private void NotifyReaders(string campaign)
    {
        if (_owesNotification)
        {
            _owesNotification = false;
            grains.GetReaderDirectoryGrain(campaign).NotifyConfigurationAsync().Ignore();
        }
    }
}
