namespace Actors.ApiKit.Simulation;

/// <summary>An event of an iCalendar file.</summary>
internal sealed record CalendarEntry(
    string Uid,
    int Sequence,
    bool IsCancelled,
    DateTimeOffset Start,
    DateTimeOffset? End,
    string? Url
)
{
    public static IEnumerable<CalendarEntry> Parse(string text)
    {
        var calendar = Ical.Net.Calendar.Load(text)!;
        return calendar.Events.Select(entry => new CalendarEntry(
            entry.Uid!,
            entry.Sequence,
            calendar.Method is "CANCEL" || entry.Status is "CANCELLED",
            new DateTimeOffset(entry.Start!.AsUtc),
            entry.End is null ? null : new DateTimeOffset(entry.End.AsUtc),
            entry.Url?.ToString()
        ));
    }

    /// <summary>
    /// Returns what a calendar shows after receiving these emails. For each UID, the highest sequence wins, and then
    /// the later email (RFC 5546, section 2.1.5).
    /// </summary>
    public static IEnumerable<CalendarEntry> ShownAfter(IEnumerable<Email> emails) =>
        emails
            .SelectMany(email => email.CalendarEntries)
            .GroupBy(entry => entry.Uid)
            .Select(versions => versions.OrderBy(entry => entry.Sequence).Last())
            .Where(entry => !entry.IsCancelled);
}
