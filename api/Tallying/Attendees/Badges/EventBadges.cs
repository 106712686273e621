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
    public static Holder[] Sort(IEnumerable<Holder> holders) =>
        [
            .. holders
                .Where(holder => holder.CanBeIssued)
                .OrderBy(holder => holder.NameOrEmpty.Length == 0)
                .ThenBy(holder => holder.PersonName.SortKey, StringComparer.Ordinal)
                .ThenBy(holder => holder.Id),
        ];

    public BadgeContent Describe(Holder holder)
    {
        // A name that begins with the surname, or is written without a space, stays in one piece.
        var (given, surname, full) = holder.PersonName;
        var isSplit = given.Length > 0 && full.StartsWith($"{given} ", StringComparison.Ordinal);
        var type = rules.FindType(holder.Type);
        return new BadgeContent(
            isSplit ? given : full,
            isSplit ? surname : "",
            holder.LatinName == full ? "" : holder.LatinName,
            holder is { NameOrEmpty: "", Company: "", Booking: { } booking } ? booking.BuyerName : holder.Company,
            GetCategory(holder, type),
            BadgeDates.Format(holder.GetValidity(rules), language),
            TicketTypeColours.Get(rules, holder.Type) ?? _untypedColour,
            holder.Code,
            holder.QrText
        );
    }

    /// <summary>
    /// Returns the name of the ticket type, unless the attendee has a category of their own. A category that names
    /// a ticket type or a day can be out of date, because an upgrade or a move does not change the QR code's data.
    /// </summary>
    private string GetCategory(Holder holder, TicketType? type)
    {
        if (type is null)
        {
            return holder.Category.Length > 0 ? holder.Category : holder.Type ?? "";
        }

        var hasOwnCategory = holder.Category.Length > 0 && RuleIds.FindType(rules, holder.Category) is null;
        var mayHaveMoved = type.Windows is not null && DayNames.HasWeekday(holder.Category);
        return hasOwnCategory && !mayHaveMoved ? holder.Category : type.Name ?? type.Id;
    }
}
