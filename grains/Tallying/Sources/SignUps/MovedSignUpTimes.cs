namespace Actors.Tallying.Sources;

/// <summary>Works out when the sign-up of a moved event opens and closes.</summary>
public static class MovedSignUpTimes
{
    /// <summary>Keeps the times at their wall-clock distance from the event's start.</summary>
    /// <returns>The new times, or null if they do not change.</returns>
    public static SignUpTimes? Find(SignUpEvent page, EntryRulesHistory history, EventDetails after, DateTimeOffset now)
    {
        // Start from the dates for which the times were chosen, so that a move can be repeated or made later.
        var settings = page.Settings;
        var dated = history.Versions.Where(rules => rules.Event.StartDate is not null).ToList();
        var basis = dated.FindLast(rules => EventHours.GetEventWindow(rules)?.From == page.EventStart);
        var before = (basis ?? dated.LastOrDefault())?.Event;
        if (
            before?.StartDate is not { } formerDay
            || after.StartDate is not { } newDay
            || before.GetSchedule() == after
        )
        {
            return null;
        }

        var days = TimeSpan.FromDays(newDay.DayNumber - formerDay.DayNumber);
        var hours = (after.StartTime?.ToTimeSpan() - before.StartTime?.ToTimeSpan()) ?? TimeSpan.Zero;

        // Postponing an event must not close a sign-up that has opened.
        var hasOpened = settings.IsPublished && settings.OpensAt <= now;
        var moved = new SignUpTimes(hasOpened ? settings.OpensAt : Move(settings.OpensAt), Move(settings.ClosesAt));
        return moved == new SignUpTimes(settings.OpensAt, settings.ClosesAt) ? null : moved;

        DateTimeOffset? Move(DateTimeOffset? time)
        {
            if (time is not { } known || EventDays.IsUnlimited(known))
            {
                return time;
            }

            var local = TimeZones.Find(before.TimeZone).ToLocalTime(known) + days + hours;
            return TimeZones.Find(after.TimeZone).ToInstant(local);
        }
    }
}
