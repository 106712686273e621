namespace Actors.Tallying.Attendees;

/// <summary>Decides which dates an attestation (a certificate of attendance) states.</summary>
internal static class AttestationRules
{
    /// <summary>Returns a person's dates in order, or none while the link's session or event is not over.</summary>
    /// <param name="session">The session of the ticket whose link was opened, or null.</param>
    /// <remarks>An event without dates is never over, so each of its days counts once it has ended.</remarks>
    public static ImmutableArray<AttendanceDate> GetDates(
        EntryRules rules,
        IEnumerable<AttendanceDate> attended,
        DateTimeOffset now,
        EventSession? session = null
    )
    {
        var dates = AttendanceDate.Sort(attended).Where(date => date.Session is null || date.Session.End <= now);
        if (session is not null)
        {
            return session.End <= now ? [.. dates] : [];
        }

        if (EventHours.GetEventWindow(rules) is null)
        {
            var today = new AttendanceRules(rules, []).GetDay(now);
            return [.. dates.Where(date => date.Day < today)];
        }

        return EventHours.IsOver(rules, now) ? [.. dates] : [];
    }
}
