namespace Actors.Tallying.Sources;

/// <summary>Matches the rows of a booking to the tickets of the same booking.</summary>
internal sealed class WithinBookingRules(Func<PlannedRow, bool> includesRow, Func<CertificateInfo, bool> includesTicket)
{
    /// <summary>The rules for rows that have no ticket number or barcode.</summary>
    public static ImportRule[] ForRowsWithoutKeys => new WithinBookingRules(row => !row.HasUniqueKey, _ => true).List();

    /// <summary>The rules for a file that has gained ticket numbers or barcodes since the last import.</summary>
    public static ImportRule[] ForRowsThatGainedKeys =>
        new WithinBookingRules(row => row.HasUniqueKey, ticket => ticket is { Reference: "", Barcodes: null }).List();

    private ImportRule[] List() =>
        [
            SameRowAsLastTime,
            SameNameAndType,
            SameName,
            NamelessTicketWithSameAddressAndType,
            NamelessTicketWithSameAddress,
            NamelessTicketOfSameType,
            AnyNamelessTicket,
            AnyTicketForNamelessRow,
        ];

    private IEnumerable<PlannedRow> SameRowAsLastTime(PlanDraft draft) =>
        Pair(draft).ByBaseline(row => row.IdentityWithoutNumber);

    private IEnumerable<PlannedRow> SameNameAndType(PlanDraft draft) =>
        Pair(draft)
            .By(
                row => (row.Booking!.Id, row.Key.Name, row.Type?.Id),
                ticket => (ticket.Booking!.Id, draft.Tickets.GetKey(ticket).Name, ticket.Type)
            );

    private IEnumerable<PlannedRow> SameName(PlanDraft draft) =>
        Pair(draft)
            .Rows(row => row.Key.Name.Length > 0)
            .By(
                row => (row.Booking!.Id, row.Key.Name),
                ticket => (ticket.Booking!.Id, draft.Tickets.GetKey(ticket).Name)
            );

    private IEnumerable<PlannedRow> NamelessTicketWithSameAddressAndType(PlanDraft draft) =>
        PairWithNameless(draft)
            .Tickets(ticket => ticket.Email.Length > 0)
            .By(
                row => (row.Booking!.Id, row.Key.Email, row.Type?.Id),
                ticket => (ticket.Booking!.Id, draft.Tickets.GetKey(ticket).Email, ticket.Type)
            );

    private IEnumerable<PlannedRow> NamelessTicketWithSameAddress(PlanDraft draft) =>
        PairWithNameless(draft)
            .Tickets(ticket => ticket.Email.Length > 0)
            .By(
                row => (row.Booking!.Id, row.Key.Email),
                ticket => (ticket.Booking!.Id, draft.Tickets.GetKey(ticket).Email)
            );

    private IEnumerable<PlannedRow> NamelessTicketOfSameType(PlanDraft draft) =>
        PairWithNameless(draft).By(row => (row.Booking!.Id, row.Type?.Id), ticket => (ticket.Booking!.Id, ticket.Type));

    private IEnumerable<PlannedRow> AnyNamelessTicket(PlanDraft draft) =>
        PairWithNameless(draft).By(row => row.Booking!.Id, ticket => ticket.Booking!.Id);

    /// <summary>A file from before the ticket was named must not add another.</summary>
    private IEnumerable<PlannedRow> AnyTicketForNamelessRow(PlanDraft draft) =>
        Pair(draft)
            .Rows(row => row is { IsValid: true, Key.Name: "" })
            .By(row => row.Booking!.Id, ticket => ticket.Booking!.Id);

    private BookingPairing Pair(PlanDraft draft) =>
        BookingPairing
            .Of(draft)
            .Rows(row => row.Booking is not null && includesRow(row))
            .Tickets(ticket => ticket.Booking is not null && includesTicket(ticket));

    private BookingPairing PairWithNameless(PlanDraft draft) =>
        Pair(draft)
            .Rows(row => row.IsValid)
            .Tickets(ticket => ticket.NameOrEmpty.Length == 0)
            .Preferring(ticket => ticket.Email.Length == 0);
}
