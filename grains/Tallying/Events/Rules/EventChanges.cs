namespace Actors.Tallying.Events;

/// <summary>Says which changes of an event are news to its attendees. A value that is first entered is not.</summary>
public static class EventChanges
{
    /// <summary>Returns whether the dates, times or place are replaced. Sessions have their own notices.</summary>
    public static bool IsChangedBy(this EventDetails known, EventDetails next)
    {
        var hasOwnDates = known is { HasSessions: false, StartDate: not null } && !next.HasSessions;
        return (hasOwnDates && known.GetSchedule() != next.GetSchedule()) || known.IsRelocatedBy(next);
    }

    internal static bool IsRelocatedBy(this EventDetails known, EventDetails next) =>
        known.Venue is not null && next.Venue is not null && !known.HasVenueOf(next);

    internal static bool HasVenueOf(this EventDetails first, EventDetails second) =>
        string.Equals(first.Venue, second.Venue, StringComparison.OrdinalIgnoreCase);
}
