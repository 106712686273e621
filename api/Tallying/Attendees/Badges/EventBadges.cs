namespace Actors.Api.Tallying.Attendees;

/// <summary>Decides what the badges of one event show, and in which order they are printed.</summary>
public sealed class EventBadges(
    string eventName,
    EntryRules rules,
    OrganisationProvider organisation,
    Language language
)
{
    private readonly string _untypedColour = organisation.Current.Palette.Light.Accent;

    public BadgeHeader Header { get; } =
        new(eventName, organisation.Current.IsNamed ? organisation.Current.Name : "", organisation.Logo);

    public Language Language => language;

    /// <summary>Returns the tickets that get a badge, sorted by surname. Tickets without a name come last.</summary>
    public static PrintableTicket[] Sort(IEnumerable<PrintableTicket> tickets) =>
        [
            .. tickets
                .Where(ticket => ticket.Certificate.CanBeIssued)
                .OrderBy(ticket => !ticket.Certificate.ReadHolder().HasName)
                .ThenBy(ticket => ticket.Certificate.ReadHolder().Name.SortKey, StringComparer.Ordinal)
                .ThenBy(ticket => ticket.Certificate.Id),
        ];

    public BadgeContent Describe(PrintableTicket printable)
    {
        var ticket = printable.Certificate;
        var holder = ticket.ReadHolder();

        // A name that begins with the surname, or is written without a space, stays in one piece.
        var (given, surname, full) = holder.Name;
        var isSplit = given.Length > 0 && full.StartsWith($"{given} ", StringComparison.Ordinal);
        var type = rules.FindType(ticket.Type);
        return new BadgeContent(
            isSplit ? given : full,
            isSplit ? surname : "",
            holder.LatinName == full ? "" : holder.LatinName,
            holder is { HasName: false, Company: "" } ? ticket.Booking?.BuyerName ?? "" : holder.Company,
            GetCategory(ticket, type),
            BadgeDates.Format(printable.GetValidity(rules), language),
            TicketTypeColours.Get(rules, ticket.Type) ?? _untypedColour,
            printable.Code,
            ticket.QrText
        );
    }

    /// <summary>
    /// Returns the name of the ticket type, unless the attendee has a category of their own. A category that names
    /// a ticket type or a day can be out of date, because an upgrade or a move does not change the QR code's data.
    /// </summary>
    private string GetCategory(CertificateInfo ticket, TicketType? type)
    {
        if (type is null)
        {
            return ticket.Category.Length > 0 ? ticket.Category : ticket.Type ?? "";
        }

        var hasOwnCategory = ticket.Category.Length > 0 && RuleIds.FindType(rules, ticket.Category) is null;
        var mayHaveMoved = type.Windows is not null && DayNames.HasWeekday(ticket.Category);
        return hasOwnCategory && !mayHaveMoved ? ticket.Category : type.Name ?? type.Id;
    }
}
