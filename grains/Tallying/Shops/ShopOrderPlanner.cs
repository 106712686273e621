using Actors.Privacy;

namespace Actors.Tallying;

/// <summary>Works out what some orders mean for a campaign's tickets, for the preview and for the real run.</summary>
internal sealed class ShopOrderPlanner(
    ShopTicketMatcher matcher,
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
        var tickets = batch
            .Orders.SelectMany(order => order.Tickets)
            .DistinctBy(ticket => ticket.Id, StringComparer.Ordinal);
        var matches = await matcher.MatchAsync(batch.Link, secret, [.. tickets], batch.AddsDeleted, cancellationToken);
        var byTicket = matches.ToLookup(match => match.Ticket);
        var bookings = batch.Orders.Select(order => ShopOrderTranslator.CreateBooking(secret, order)).ToList();
        var erasedBuyers = await erasures.ListRequestedAsync(
            BuyerDataHandler.ErasureKind,
            bookings.OfType<Booking>().Select(GetBuyerId),
            cancellationToken
        );

        var planned = new List<PlannedShopTicket>();
        foreach (var (order, booking) in batch.Orders.Zip(bookings))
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
            foreach (var match in own.Where(match => match.IsLinked || batch.Catalogue.Admits(match.Ticket)))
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

        string GetBuyerId(Booking booking) => BuyerDataHandler.GetId(campaign, booking, secret);
    }

    private static Booking? HideBuyer(Booking? booking, ShopTicketMatch match) =>
        booking is not null && match.Current is null ? new(booking.Id, booking.Reference) : null;
}
