namespace Actors.Tallying.Outbox;

/// <summary>Decides when the reminder of a session or an event may be sent.</summary>
internal static class ReminderRules
{
    public static readonly TimeSpan Lead = TimeSpan.FromHours(24);

    /// <summary>A reminder expires at midnight, which would leave one for a late evening too little time.</summary>
    private static readonly TimeSpan s_minDuration = TimeSpan.FromHours(2);

    /// <summary>Stands in for a missing start time, so that no reminder is sent at midnight.</summary>
    private static readonly TimeOnly s_usualStart = new(9, 0);

    public static ScheduleNotice ForSession(EventSession session, EventDetails details, string site) =>
        new(ScheduleNoticeKind.Reminder, session.Id, session.Revision, site)
        {
            Window = GetWindow(session.Start, details),
        };

    /// <summary>Returns the reminder of an event without sessions, or null if the event has no date.</summary>
    /// <remarks>Its revision is the minute of the start, so that only a move causes another reminder.</remarks>
    public static ScheduleNotice? ForEvent(EventDetails details, string site)
    {
        if ((details.StartDate ?? details.EndDate) is not { } day)
        {
            return null;
        }

        var start = DayEnds.ToInstant(day, details.StartTime ?? s_usualStart, TimeZones.Find(details.TimeZone));
        var minute = int.CreateSaturating((start - DateTimeOffset.UnixEpoch).TotalMinutes);
        return new(ScheduleNoticeKind.Reminder, SessionId: null, minute, site) { Window = GetWindow(start, details) };
    }

    private static TimeWindow GetWindow(DateTimeOffset start, EventDetails details)
    {
        var due = start - Lead;
        var midnight = DayEnds.ToInstant(
            EventDays.GetDate(start, details),
            TimeOnly.MinValue,
            TimeZones.Find(details.TimeZone)
        );
        return new(due, midnight - due < s_minDuration ? due + s_minDuration : midnight);
    }
}
