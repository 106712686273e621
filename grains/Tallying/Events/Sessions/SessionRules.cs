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

    /// <inheritdoc cref="Validate(IReadOnlyList{TimeWindow}, int?)"/>
    public static ScheduleStatus? Validate(IReadOnlyList<NewSession> sessions) =>
        sessions.Count == 0
            ? ScheduleStatus.InvalidTimes
            : sessions
                .Select(session => Validate([session.Times], session.Places))
                .FirstOrDefault(problem => problem is not null);

    /// <summary>The ID follows from the rule, so a retry, or the same rule with a later end, is one series.</summary>
    public static SessionSeries CreateSeries(RepeatRule rule, DateTime lastOriginal, int? places)
    {
        var identity = string.Create(
            CultureInfo.InvariantCulture,
            $"{rule.Start:s} {rule.End:s} {rule.GetPattern()} {rule.SlotMinutes} {rule.CountShiftedDays()}"
        );
        return new(HashedUuid.Create(Encoding.UTF8.GetBytes(identity)), rule, lastOriginal, places);
    }

    public static EventSession CreateSession(NewSession date, SessionSeries? series) =>
        new(
            Guid.NewGuid(),
            date.Times.From,
            date.Times.Until,
            date.Places,
            SeriesId: series?.Id,
            OriginalStart: series is null ? null : date.OriginalStart ?? date.Times.From,
            IsEdited: date.IsEdited
        );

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
        var due = ListDue(sessions, now);
        return due.FindLast(session => session.Start <= now) ?? due.FirstOrDefault();
    }

    /// <summary>
    /// Returns the sessions whose attendees are expected now: all that are running, or else the next to start among
    /// those whose doors are open.
    /// </summary>
    public static List<EventSession> ListDue(IEnumerable<EventSession> sessions, DateTimeOffset now)
    {
        var open = sessions
            .Where(session => !session.IsCalledOff && session.GetValidity().From <= now && now < session.End)
            .OrderBy(session => session.Start)
            .ThenBy(session => session.End)
            .ToList();
        return open.FindAll(session => session.Start <= now || session.Start == open[0].Start);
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
