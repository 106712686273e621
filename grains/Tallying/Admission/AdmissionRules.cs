namespace Actors.Tallying.Admission;

/// <summary>Decides whether a certificate may enter a zone. All methods are pure functions.</summary>
/// <remarks>
/// The scanner page has the same rules in <c>web/src/tallying/admission</c>, so that it gives the same answers offline.
/// Both implementations run the cases in <c>tests/admission/cases.json</c>.
/// </remarks>
public static class AdmissionRules
{
    /// <summary>An attendee who is let in this early waits inside for the session, even if a day ends first.</summary>
    private static readonly TimeSpan s_longestWait = TimeSpan.FromHours(4);

    /// <summary>Phones compare times in milliseconds, so a smaller step could be lost.</summary>
    private static readonly TimeSpan s_timeStep = TimeSpan.FromMilliseconds(1);

    /// <summary>Answers an entry or exit scan.</summary>
    /// <param name="getTicketAt">Returns the certificate's terms at a given time.</param>
    /// <param name="visit">The certificate's state in the scan's zone.</param>
    /// <param name="inside">The number of attendees in the zone, as far as the caller knows.</param>
    /// <returns>The scan with its answer, its final time and, for an entry, its terms.</returns>
    public static Scan Decide(
        EntryRulesHistory rules,
        Func<DateTimeOffset, TicketTerms> getTicketAt,
        ZoneVisit visit,
        Scan scan,
        DateTimeOffset now,
        long inside = 0
    )
    {
        // An answer must come after every passage that it is based on, whatever the clocks say.
        var time = visit.Last is { } last && last.Time + s_timeStep > now ? last.Time + s_timeStep : now;
        if (scan.Type == TallyEventType.Exit)
        {
            return scan with { Time = time, Answer = visit.AwaitsExitAt(time) ? ScanAnswer.Left : ScanAnswer.Absent };
        }

        var version = rules.GetAt(time);
        var entry = scan with { Time = time };
        entry = entry with { Terms = GetTerms(version, getTicketAt(time), entry) };
        var refusal = FindFault(visit, entry);
        if (refusal is null && inside >= GetEnforcedCapacity(version, visit, entry))
        {
            refusal = ScanAnswer.Full;
        }

        return entry with
        {
            Answer = refusal ?? ScanAnswer.Admitted,
        };
    }

    /// <summary>Returns the terms of an entry, given the rules and the ticket as they were at its time.</summary>
    public static EntryTerms GetTerms(EntryRules rules, TicketTerms ticket, Scan entry)
    {
        var zone = rules.GetZoneFor(entry.ZoneId, ticket);
        var dayEnd = DayEnds.GetNext(entry.Time, TimeZones.Find(rules.Event.TimeZone), zone.DayEnds);
        var objection = GetObjections(rules, zone, ticket, entry.Time)
            .Cast<ScanAnswer?>()
            .FirstOrDefault(reason => !entry.Overrides(reason!.Value));
        var until = GetCheckOut(zone, ticket, entry.Time, dayEnd);
        var period = EntryPeriod.Find(rules, zone, entry.Time);
        return new EntryTerms(zone.Policy, zone.Max, dayEnd, until, objection, period?.Start);
    }

    /// <summary>
    /// Returns why an entry should be refused after the given passages, or null. For an entry that was admitted, the
    /// result is the reason for its conflict.
    /// </summary>
    internal static ScanAnswer? FindFault(ZoneVisit visit, Scan entry)
    {
        if (entry.Terms!.Objection is { } objection)
        {
            return objection;
        }

        return ExceedsPolicy(visit, entry) && !entry.Overrides(ScanAnswer.Duplicate) ? ScanAnswer.Duplicate : null;
    }

    /// <summary>Returns the capacity that limits an entry, or null if the entry needs no free place.</summary>
    internal static int? GetEnforcedCapacity(EntryRules rules, ZoneVisit visit, Scan entry)
    {
        var zone = rules.GetZone(entry.ZoneId);
        var needsPlace = zone.RefuseWhenFull && !visit.IsInsideAt(entry.Time) && !entry.Overrides(ScanAnswer.Full);
        return needsPlace ? zone.Capacity : null;
    }

    /// <summary>
    /// An attendee of a session stays until the ticket ends, even on a later day. Without that end, each session would
    /// find the zone filled by the previous ones. A stay that is no part of the session ends that night.
    /// </summary>
    private static DateTimeOffset? GetCheckOut(
        Zone zone,
        TicketTerms ticket,
        DateTimeOffset time,
        DateTimeOffset dayEnd
    )
    {
        if (ticket.SessionId is null)
        {
            return zone.CheckOut ? dayEnd : null;
        }

        var isForAnotherDay = ticket.ValidityStart > dayEnd && ticket.ValidityStart > time + s_longestWait;
        if (isForAnotherDay || ticket.ValidityEnd is not { } end || time >= end)
        {
            return dayEnd;
        }

        return zone is { CheckOut: true, CheckOutDuringSessions: true } && dayEnd < end ? dayEnd : end;
    }

    private static bool ExceedsPolicy(ZoneVisit visit, Scan entry) =>
        entry.Terms!.Policy switch
        {
            EntryPolicy.Once => visit.Entries >= 1,
            EntryPolicy.Limited => visit.Entries >= entry.Terms.Max,
            EntryPolicy.Daily => entry.Time < visit.LastEntry?.DayEnd,
            EntryPolicy.Weekly or EntryPolicy.Monthly => visit.LastEntry?.Time >= entry.Terms.PeriodStart,
            EntryPolicy.AfterExit => visit.IsInsideAt(entry.Time),
            _ => false,
        };

    /// <summary>Lists the reasons to refuse that do not depend on other scans, in order of precedence.</summary>
    private static IEnumerable<ScanAnswer> GetObjections(
        EntryRules rules,
        Zone zone,
        TicketTerms ticket,
        DateTimeOffset time
    )
    {
        if (ticket.Revoked)
        {
            yield return ScanAnswer.Revoked;
        }

        if (ticket.Blocked)
        {
            yield return ScanAnswer.Blocked;
        }

        // A head count lets no one in, and must be able to count an attendee who is not checked out.
        var endedBy = zone.HeadCount ? time - Passage.LateExitPeriod : time;
        if (endedBy >= ticket.ValidityEnd)
        {
            yield return ScanAnswer.Expired;
        }

        if (time < ticket.ValidityStart)
        {
            yield return ScanAnswer.Early;
        }

        if (zone.Types is { } allowed && (ticket.Type is null || !allowed.Contains(ticket.Type)))
        {
            yield return ScanAnswer.WrongType;
        }

        var typeWindows = rules.FindType(ticket.Type)?.Windows;
        if (typeWindows?.Any(window => window.From <= time && endedBy < window.Until) is false)
        {
            yield return ScanAnswer.WrongTime;
        }

        if (zone.Windows?.Any(window => window.Contains(time)) is false)
        {
            yield return ScanAnswer.Closed;
        }
    }
}
