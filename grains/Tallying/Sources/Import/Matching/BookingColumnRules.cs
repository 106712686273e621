namespace Actors.Tallying.Sources;

/// <summary>Finds the tickets of an earlier import that had other booking columns.</summary>
internal static class BookingColumnRules
{
    /// <summary>That import may have taken the buyer for the attendee, or have missed the buyer's address.</summary>
    public static IEnumerable<PlannedRow> FileGainedBuyers(PlanDraft draft)
    {
        var pairing = BookingPairing
            .Of(draft)
            .Rows(row => row is { Booking: not null, HasUniqueKey: false })
            .Tickets(ticket => !TicketIndex.HasBookingReference(ticket));
        var withAddress = pairing.Rows(row => row.Key.Email.Length > 0);
        return pairing
            .ByBaseline(row => row.Key.Identity)
            .Concat(pairing.ByBaseline(row => WithBuyerName(row).Identity))
            .Concat(pairing.ByBaseline(row => WithoutBuyerAddress(row).Identity))
            .Concat(withAddress.By(row => row.Key, draft.Tickets.GetKey))
            .Concat(withAddress.By(WithBuyerName, draft.Tickets.GetKey));
    }

    public static IEnumerable<PlannedRow> FileGainedReferences(PlanDraft draft) =>
        BookingPairing
            .Of(draft)
            .Rows(row => row.HasBookingReference && row.IsUnmatched && GetBuyerKey(row.Booking!) is not null)
            .Tickets(ticket => ticket is { Booking.Reference: "", Reference: "", Barcodes: null })
            .By(
                row => (GetBuyerKey(row.Booking!), row.Key.Name),
                ticket => (GetBuyerKey(ticket.Booking!), draft.Tickets.GetKey(ticket).Name)
            );

    public static IEnumerable<PlannedRow> FileLostReferences(PlanDraft draft) =>
        BookingPairing
            .Of(draft)
            .Rows(row => !row.HasUniqueKey && !row.HasBookingReference)
            .Tickets(ticket => ticket is { Booking: not null, Reference: "", Barcodes: null })
            .By(row => row.Key, draft.Tickets.GetKey);

    private static string? GetBuyerKey(Booking booking) =>
        BookingRules.GetBuyerKey(booking.BuyerName, booking.BuyerEmail);

    private static PersonKey WithBuyerName(PlannedRow row) =>
        row.Key.Name.Length > 0 ? row.Key : row.Key with { Name = NameKey.From(row.Booking!.BuyerName) };

    private static PersonKey WithoutBuyerAddress(PlannedRow row) =>
        row.Incoming.OwnEmail.Length == 0 ? WithBuyerName(row) with { Email = "" } : row.Key;
}
