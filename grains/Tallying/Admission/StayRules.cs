namespace Actors.Tallying.Admission;

/// <summary>Adapts the end of a stay to what its entry's terms could not know. It never ends a session's stay early.</summary>
/// <remarks>The result is stored with an entry when it arrives, and afterwards in an amendment.</remarks>
public static class StayRules
{
    /// <summary>Gives a stay without an end that of its day, if the zone has gained a nightly check-out since.</summary>
    public static Scan EndOpenStay(EntryRules current, Scan entry)
    {
        var zone = current.GetZone(entry.ZoneId);
        return entry.Terms is { Until: null } && zone.CheckOut
            ? WithEnd(entry, DayEnds.GetNext(entry.Time, TimeZones.Find(current.Event.TimeZone), zone.DayEnds))
            : entry;
    }

    /// <summary>
    /// Ends a stay with its session if it began after a nightly check-out in that session, as the stays of those who
    /// came earlier do. It would otherwise last into the next night, whose entry would be refused.
    /// </summary>
    /// <param name="sessions">At least the sessions that are running at the entry of a ticket without a session.</param>
    public static Scan EndWithNight(EntryRules current, IEnumerable<EventSession> sessions, Scan entry)
    {
        var timeZone = TimeZones.Find(current.Event.TimeZone);
        var dayEnds = current.GetZone(entry.ZoneId).DayEnds;
        var running = sessions
            .Where(session => !session.IsCalledOff && session.Start <= entry.Time && entry.Time < session.End)
            .ToList();
        var isInLastNight = running.TrueForAll(session =>
            DayEnds.GetNext(session.Start, timeZone, dayEnds) <= entry.Time
        );
        var end = running.Max(session => (DateTimeOffset?)session.GetValidity().Until);
        return isInLastNight && end < entry.Terms?.Until ? WithEnd(entry, end) : entry;
    }

    /// <summary>Makes a stay that would end during its session last until the session's tickets expire.</summary>
    /// <param name="ticket">The ticket as it is now. Without a session of its own, it is for all of them.</param>
    /// <param name="sessions">At least the sessions that are running when the stay would end.</param>
    public static Scan FollowSessions(Zone zone, TicketTerms ticket, IEnumerable<EventSession> sessions, Scan entry)
    {
        if (entry.Terms is not { Until: { } until } terms)
        {
            return entry;
        }

        var end = FindSessionEnd(ticket, sessions, until);
        if (zone is { CheckOut: true, CheckOutDuringSessions: true } && end > terms.DayEnd)
        {
            end = terms.DayEnd;
        }

        return end > until ? WithEnd(entry, end) : entry;
    }

    /// <summary>Returns whether a new session passes the day's end at which stays that have begun would be over.</summary>
    public static bool CanProlongStays(EntryRules rules, EventSession session, DateTimeOffset now)
    {
        var timeZone = TimeZones.Find(rules.Event.TimeZone);
        var end = session.GetValidity().Until;
        return now < end
            && rules.Zones.Any(zone =>
                session.Start < DayEnds.GetNext(now, timeZone, zone.DayEnds)
                && DayEnds.GetNext(session.Start, timeZone, zone.DayEnds) < end
            );
    }

    private static DateTimeOffset? FindSessionEnd(
        TicketTerms ticket,
        IEnumerable<EventSession> sessions,
        DateTimeOffset time
    )
    {
        if (ticket.SessionId is not null)
        {
            // A session that was postponed until after the stay does not continue it.
            return ticket.ValidityStart < time ? ticket.ValidityEnd : null;
        }

        return sessions
            .Where(session => !session.IsCalledOff && session.Start < time)
            .Max(session => (DateTimeOffset?)session.GetValidity().Until);
    }

    private static Scan WithEnd(Scan entry, DateTimeOffset? until) =>
        entry with
        {
            Terms = entry.Terms! with { Until = until },
        };
}
