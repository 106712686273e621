namespace Actors.Tallying.Events;

/// <summary>The limits of sessions, and the choice of the current one.</summary>
public static class SessionRules
{
    /// <summary>Leaves room to add margins and retention periods to any session's end.</summary>
    public const int MaxYear = 3000;

    /// <summary>Returns why sessions cannot be saved, or null if they can.</summary>
    public static ScheduleStatus? Validate(IReadOnlyList<TimeWindow> times, int? places)
    {
        if (times.Count == 0 || !times.All(IsValid))
        {
            return ScheduleStatus.InvalidTimes;
        }

        return places is < 0 or > EventSession.MaxPlaces ? ScheduleStatus.InvalidPlaces : null;
    }

    public static TimeWindow ToWholeSeconds(DateTimeOffset start, DateTimeOffset end) =>
        new(
            DateTimeOffset.FromUnixTimeSeconds(start.ToUnixTimeSeconds()),
            DateTimeOffset.FromUnixTimeSeconds(end.ToUnixTimeSeconds())
        );

    /// <summary>
    /// Returns the session for a person who arrives now: the running one that started last, or else the next one whose
    /// doors are open, or else null.
    /// </summary>
    public static EventSession? FindCurrent(IEnumerable<EventSession> sessions, DateTimeOffset now)
    {
        var open = sessions
            .Where(session => !session.IsCalledOff && session.GetValidity().From <= now && now < session.End)
            .OrderBy(session => session.Start)
            .ThenBy(session => session.End)
            .ToList();
        return open.FindLast(session => session.Start <= now) ?? open.FirstOrDefault();
    }

    /// <remarks>QR codes have whole seconds, and a ticket's validity must equal its session's exactly.</remarks>
    private static bool IsValid(TimeWindow times) =>
        times.From.Year > DateTimeOffset.UnixEpoch.Year
        && times.Until.Year < MaxYear
        && times.From < times.Until
        && times.Until - times.From <= TimeSpan.FromDays(EventSession.MaxDays)
        && times.From.Ticks % TimeSpan.TicksPerSecond == 0
        && times.Until.Ticks % TimeSpan.TicksPerSecond == 0;
}
