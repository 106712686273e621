namespace Actors.Tallying.Attendees;

/// <summary>Decides which days an attestation (a certificate of attendance) states.</summary>
internal static class AttestationRules
{
    /// <summary>Returns the days of some entries in order, or none while the session or event is not over.</summary>
    /// <remarks>An event without dates is never over, so each of its days counts once it has ended.</remarks>
    public static ImmutableArray<DateOnly> GetDays(
        EntryRules rules,
        IEnumerable<DateTimeOffset> entries,
        DateTimeOffset now,
        EventSession? session = null
    )
    {
        var days = entries.Select(entry => GetDay(rules, entry)).Distinct().Order();
        if (session is not null)
        {
            return session.End <= now ? [.. days] : [];
        }

        if (EventHours.GetEventWindow(rules) is null)
        {
            return [.. days.Where(day => day < GetDay(rules, now))];
        }

        return EventHours.IsOver(rules, now) ? [.. days] : [];
    }

    /// <summary>An entry after midnight belongs to the previous evening, if that has not ended.</summary>
    private static DateOnly GetDay(EntryRules rules, DateTimeOffset time)
    {
        var day = ZoneDays.GetDay(rules, rules.Zones[0], time);
        var eve = day.AddDays(-1);
        return eve >= rules.Event.StartDate && time < new EventHours(rules).GetPeriod(eve, eve).End ? eve : day;
    }
}
