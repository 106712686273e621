namespace Actors.Tallying.Sources;

/// <summary>Translates the tickets of one order into our terms, and leaves out the people who were erased.</summary>
/// <param name="erased">The order's tickets whose attendee was erased here.</param>
/// <param name="language">The language of the reason that the door shows for a refusal.</param>
internal sealed class ShopOrderTranslator(
    ShopOrder order,
    ShopCatalogue catalogue,
    IReadOnlyList<ShopTicket> erased,
    Language language
)
{
    /// <summary>Returns the order's booking, or null if it has no code.</summary>
    public static Booking? CreateBooking(CertificateSecret secret, ShopOrder order) =>
        Clean(order.Code) is { Length: > 0 } code
            ? BookingRules.Create(secret, code, Clean(order.BuyerName), CleanAddress(order.BuyerEmail))
            : null;

    /// <summary>Makes a text from the shop a single line that fits into a column.</summary>
    public static string Clean(string text) =>
        ColumnText.Truncate(string.Concat(text.Select(sign => char.IsControl(sign) ? ' ' : sign))).Trim();

    public ShopTicketValues Translate(ShopTicket ticket, Booking? booking, string? type)
    {
        if (ticket.IsPartial)
        {
            return new(
                ticket.State,
                Name: null,
                Email: null,
                Booking: null,
                Type: null,
                GetNote(ticket, ticket.State),
                Validity: null
            );
        }

        var state = catalogue.Admits(ticket) ? ticket.State : ShopTicketState.NotOnList;
        var name = GetName(ticket);
        var email = CleanAddress(ticket.Email);
        var isErasedName = erased.Any(other => NameKey.AreSame(GetName(other), name));
        var isErasedAddress = erased.Any(other => email.Equals(other.Email, StringComparison.OrdinalIgnoreCase));
        return new(
            state,
            name.Length == 0 || isErasedName ? null : name,
            isErasedAddress ? null : email,
            booking,
            type,
            GetNote(ticket, state),
            new OwnValidity(ticket.ValidFrom, ticket.ValidUntil),
            order.Code.Length > 0 ? order.Code : null
        );
    }

    private static string CleanAddress(string address) => MailAddresses.IsValid(address) ? address : "";

    private string GetName(ShopTicket ticket) =>
        ticket is { Name: "", ParentId: { } parent }
            ? Clean(order.Tickets.FirstOrDefault(other => other.Id == parent)?.Name ?? "")
            : Clean(ticket.Name);

    private string GetNote(ShopTicket ticket, ShopTicketState state) =>
        state switch
        {
            ShopTicketState.Unpaid => language.L(
                "Not yet paid or approved in the shop. If it was just paid, scan it again in 15 seconds."
            ),
            ShopTicketState.Expired => language.L("Not paid in time in the shop"),
            ShopTicketState.Cancelled => language.L("Cancelled in the ticket shop"),
            ShopTicketState.Blocked => language.L("Blocked in the ticket shop"),
            ShopTicketState.NotOnList => language.L("For another date or product in the shop"),
            ShopTicketState.Unreadable => language.L("The shop’s details are unreadable. Check the order there."),
            _ => JoinWarnings(order.Note, catalogue.FindProduct(ticket)?.Note),
        };

    private string JoinWarnings(string? ofOrder, string? ofProduct)
    {
        var text = Clean($"{ofOrder} {ofProduct}");
        var isBareWarning = text.Length == 0 && (ofOrder ?? ofProduct) is not null;
        return isBareWarning ? language.L("The shop asks for special attention") : text;
    }
}
