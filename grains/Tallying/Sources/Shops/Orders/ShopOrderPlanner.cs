using Actors.Privacy;

namespace Actors.Tallying.Sources;

/// <summary>Works out what some orders mean for a campaign's tickets, for the preview and for the real run.</summary>
internal sealed class ShopOrderPlanner(
    ShopTicketMatcher matcher,
    ShopTicketStore store,
    CertificateSecrets secrets,
    ErasureStore erasures,
    OrganisationProvider organisation
)
{
    /// <summary>Returns the tickets that the list admits, or that it admitted before.</summary>
    public async Task<List<PlannedShopTicket>> PlanAsync(ShopOrderBatch batch, CancellationToken cancellationToken)
    {
        var campaign = batch.Link.Campaign;
        var secret = await secrets.FindAsync(campaign) ?? throw new ShopException(ShopFailure.CampaignClosed);
        var bookings = batch.Orders.Select(order => ShopOrderTranslator.CreateBooking(secret, order)).ToList();
        var orders = await AddMissingTicketsAsync(batch, bookings, secret, cancellationToken);
        var tickets = orders.SelectMany(order => order.Tickets).DistinctBy(ticket => ticket.Id, StringComparer.Ordinal);
        var matches = await matcher.MatchAsync(batch.Link, secret, [.. tickets], batch.AddsDeleted, cancellationToken);
        var byTicket = matches.ToLookup(match => match.Ticket);
        var erasedBuyers = await erasures.ListRequestedAsync(
            ErasureKeys.BuyerKind,
            bookings.OfType<Booking>().Select(GetBuyerId),
            cancellationToken
        );

        var planned = new List<PlannedShopTicket>();
        foreach (var (order, booking) in orders.Zip(bookings))
        {
            var own = order.Tickets.SelectMany(ticket => byTicket[ticket]).ToList();
            var erased = own.Where(match => match.IsErased).Select(match => match.Ticket).ToList();
            var translator = new ShopOrderTranslator(
                order,
                batch.Catalogue,
                erased,
                organisation.Current.DefaultLanguage
            );

            // An erased attendee may have been the buyer too.
            var hidesBuyer =
                erased.Count > 0
                || (booking is not null && erasedBuyers.Contains(GetBuyerId(booking)))
                || own.Exists(match => ShopTicketMerge.HasLostBuyer(secret, match));
            foreach (var match in own.Where(match => IsRelevant(match, batch.Catalogue)))
            {
                var values = translator.Translate(
                    match.Ticket,
                    hidesBuyer ? HideBuyer(booking, match) : booking,
                    batch.FindType(match.Ticket)
                );
                planned.Add(
                    new(order.Code, match, values.State, match.CanBeWritten ? new(secret, match, values) : null)
                );
            }
        }

        return [.. planned.DistinctBy(ticket => ticket.Match.Ticket.Id, StringComparer.Ordinal)];

        string GetBuyerId(Booking booking) => ErasureKeys.GetBuyerId(campaign, booking, secret);
    }

    private static bool IsRelevant(ShopTicketMatch match, ShopCatalogue catalogue) =>
        match.Ticket.IsPartial
            ? match is { Current: not null, Ticket.State: not ShopTicketState.Valid }
            : match.IsLinked || catalogue.IsAttendee(match.Ticket);

    private static Booking? HideBuyer(Booking? booking, ShopTicketMatch match) =>
        booking is not null && match.Current is null ? new(booking.Id, booking.Reference) : null;

    /// <summary>
    /// Adds the known tickets that their order no longer lists, so that they are blocked. Either they are unreadable,
    /// or the shop leaves out cancelled ones.
    /// </summary>
    private async Task<List<ShopOrder>> AddMissingTicketsAsync(
        ShopOrderBatch batch,
        List<Booking?> bookings,
        CertificateSecret secret,
        CancellationToken cancellationToken
    )
    {
        var bookingIds = bookings.OfType<Booking>().Select(booking => booking.Id);
        var known = await store.ListByBookingAsync(batch.Link, bookingIds, cancellationToken);
        var listed = batch
            .Orders.SelectMany(order => order.Tickets)
            .Select(ticket => ticket.Id)
            .ToHashSet(StringComparer.Ordinal);
        return [.. batch.Orders.Zip(bookings, AddMissingTickets)];

        ShopOrder AddMissingTickets(ShopOrder order, Booking? booking)
        {
            var state = order.IsUnreadable ? ShopTicketState.Unreadable : ShopTicketState.Cancelled;
            var missing = known[booking?.Id ?? Guid.Empty]
                .Where(row => !listed.Contains(row.TicketId) && ShopBaseline.From(secret, row).MayBeInOrder(order.Code))
                .Select(row => ShopTicket.CreatePartial(row.TicketId, barcode: "", state));
            return order with { Tickets = [.. order.Tickets, .. missing] };
        }
    }
}
