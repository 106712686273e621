namespace Actors.Api.Tallying.Sources;

/// <summary>Chooses the sessions for the public page. It reads no past ones, and counts only those shown.</summary>
internal sealed class SessionMenuReader(EventSessionStore sessions, IGrainFactory grains)
{
    private const int MaxDates = SignUpLimits.MaxSessionsPerForm;

    /// <summary>With more sessions in a day, the page shows one day at a time.</summary>
    private const int MaxDatesPerDay = 3;
    private const int MaxSlots = 500;

    /// <summary>Returns the day that a request asks for, or null if it names none that is still ahead.</summary>
    public static DateOnly? FindDay(HttpContext http, EventVisit visit)
    {
        var text = http.Request.Query["day"].FirstOrDefault();
        var isDay = DateOnly.TryParseExact(
            text,
            SessionMenu.DayFormat,
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var day
        );
        var isAhead = day > EventDays.GetDate(visit.Now, visit.Details) && day.Year < DateOnly.MaxValue.Year;
        return isDay && isAhead ? day : null;
    }

    /// <summary>Returns null for an event without sessions.</summary>
    public async Task<SessionMenu?> ReadAsync(EventVisit visit, DateOnly? chosen, CancellationToken cancellationToken)
    {
        if (!visit.Details.HasSessions)
        {
            return null;
        }

        var slug = visit.Event.Slug;
        var from = chosen is null ? visit.Now : GetStart(chosen.Value);
        var next = await sessions.ListAsync(slug, new(from, DateTimeOffset.MaxValue), MaxDates + 1, cancellationToken);
        var day = next.IsEmpty ? EventDays.GetDate(from, visit.Details) : GetDay(next[0]);
        var hasSlots = next.CountBy(GetDay).Any(count => count.Value > MaxDatesPerDay);
        ImmutableArray<EventSession> shown = [.. next.Take(MaxDates)];
        DateOnly? nextDay = next.Length > MaxDates ? GetDay(next[^1]) : null;
        if (hasSlots)
        {
            shown = await sessions.ListAsync(slug, new(from, GetStart(day.AddDays(1))), MaxSlots, cancellationToken);
            nextDay = day < visit.Details.EndDate ? day.AddDays(1) : null;
        }

        var places = await grains.GetSignUpGrain(slug).GetSessionPlacesAsync([.. shown.Select(session => session.Id)]);
        var choices = shown
            .Where(session => places.ContainsKey(session.Id))
            .Select(session => new SessionChoice(session, places[session.Id]));
        return new([.. choices], day, hasSlots, nextDay, IsFirst: chosen is null);

        DateTimeOffset GetStart(DateOnly date) =>
            TimeZones.Find(visit.Details.TimeZone).ToInstant(date.ToDateTime(TimeOnly.MinValue));

        DateOnly GetDay(EventSession session) =>
            EventDays.GetDate(session.Start > from ? session.Start : from, visit.Details);
    }
}
