namespace Actors.Tallying.Sources;

/// <summary>A check-in list and the products of its event, which decide what becomes a ticket.</summary>
internal sealed record ShopCatalogue(ShopList List, ShopProduct[] Products)
{
    /// <summary>Raise this when orders are interpreted differently. Each connection then reads them again.</summary>
    private const int ReadingVersion = 2;

    /// <summary>The products that get a ticket type before their first sale, so that staff can prepare zones.</summary>
    public IEnumerable<ShopProduct> AdmissionProducts =>
        Products
            .Where(product => List.ProductIds?.Contains(product.Id, StringComparer.Ordinal) ?? product.IsAdmission)
            .GroupBy(product => product.Id, StringComparer.Ordinal)
            .SelectMany(group => group.Where(product => product.VariationId is not null).DefaultIfEmpty(group.First()));

    /// <exception cref="ShopException">The shop failed, or the list does not exist.</exception>
    public static async Task<ShopCatalogue> ReadAsync(IShop shop, ShopLink link, CancellationToken cancellationToken)
    {
        var lists = await shop.ListCheckInListsAsync(link.Access, link.EventId, cancellationToken);
        var list = Array.Find(lists, found => found.Id == link.ListId) ?? throw new ShopException(ShopFailure.NotFound);
        return new(list, await shop.ListProductsAsync(link.Access, link.EventId, cancellationToken));
    }

    public ShopProduct? FindProduct(ShopTicket ticket) => FindProduct(ticket.ProductId, ticket.VariationId);

    public ShopProduct? FindProduct(string id, string? variationId) =>
        Array.Find(Products, product => product.Id == id && product.VariationId == variationId);

    /// <summary>Returns whether the shop's own scanners accept a ticket's product and date.</summary>
    public bool Admits(ShopTicket ticket) =>
        (List.DateId is null || List.DateId == ticket.DateId)
        && (List.ProductIds?.Contains(ticket.ProductId, StringComparer.Ordinal) ?? true);

    /// <summary>Returns whether to load a ticket. Merchandise is left out, unless the list names it.</summary>
    /// <remarks>One that is already loaded stays valid, because its product may only be marked wrongly.</remarks>
    public bool IsAttendee(ShopTicket ticket) =>
        Admits(ticket)
        && (
            List.ProductIds is not null
            || FindProduct(ticket.ProductId, variationId: null) is not { IsAdmission: false }
        );

    /// <summary>Returns the product of each admitted ticket.</summary>
    public IEnumerable<ShopProduct> GetSoldProducts(IEnumerable<ShopOrder> orders) =>
        orders.SelectMany(order => order.Tickets).Where(IsAttendee).Select(FindProduct).OfType<ShopProduct>();

    /// <summary>Returns a hash of what affects tickets although the shop reports no change to their orders.</summary>
    public string GetFingerprint()
    {
        var special = Products
            .Where(product => product.Note is not null || !product.IsAdmission)
            .Select(product => $"{product.Id}/{product.VariationId} {product.IsAdmission} {product.Note}");
        var parts = special.Concat(List.ProductIds ?? ["all"]).Order(StringComparer.Ordinal).Append(List.DateId);
        return TextHash.ToHex(string.Join('\n', parts.Append($"{ReadingVersion}")));
    }
}
