namespace Actors.Tallying.Events;

/// <summary>A ticket's latest entry to a zone, made before the event: at a rehearsal, or on a former date.</summary>
/// <param name="InsideUntil">When the attendee is checked out automatically, or null if they have left.</param>
public sealed record EarlyEntry(
    Guid Certificate,
    string? TicketType,
    string Zone,
    DateTimeOffset Time,
    DateTimeOffset? InsideUntil
)
{
    /// <summary>Doors open before the start, and those who come in then are really there.</summary>
    private static readonly TimeSpan s_longestArrival = TimeSpan.FromHours(6);

    /// <summary>Returns the time before which a scan is not part of the event, or null if it has no dates.</summary>
    public static DateTimeOffset? GetCutoff(EntryRules rules) => GetCutoff(new EventHours(rules));

    internal static DateTimeOffset? GetCutoff(EventHours hours) =>
        hours.GetPeriod() is { } period ? (period.Start - s_longestArrival) ?? hours.GetWindow(period).From : null;

    /// <summary>Returns whether tickets are cards of a season, whose earlier entries are real and stay used.</summary>
    internal static bool CarriesBalanceOver(string? type, EntryRules rules) =>
        (rules.FindType(type)?.Policy ?? rules.Zones[0].Policy) == EntryPolicy.Limited
        && new EventCalendar(rules).IsOngoing;

    /// <summary>Returns whether this entry costs the ticket an admission from a given time on.</summary>
    internal bool CountsAt(DateTimeOffset arrival, EntryRules rules)
    {
        var ticket = new TicketTerms(TicketType, null, null, Revoked: false, Blocked: false);
        var zone = rules.GetZoneFor(Zone, ticket);
        return zone.Policy switch
        {
            _ when CarriesBalanceOver(TicketType, rules) => false,
            EntryPolicy.Once or EntryPolicy.Limited => true,
            EntryPolicy.AfterExit => arrival < InsideUntil,
            EntryPolicy.Daily => arrival < DayEnds.GetNext(Time, TimeZones.Find(rules.Event.TimeZone), zone.DayEnds),
            EntryPolicy.Weekly or EntryPolicy.Monthly => Time >= EntryPeriod.Find(rules, zone, arrival)?.Start,
            _ => false,
        };
    }
}
