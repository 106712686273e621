namespace Actors.Tallying.Tests.Rules;

/// <summary>Builds events in Paris in March 2027. The clocks go forward on Sunday the 28th.</summary>
internal static class Schedules
{
    public static EventDetails Days(int first, int last, string? start = null, string? end = null) =>
        new("Europe/Paris", new(2027, 3, first), new(2027, 3, last), StartTime: Parse(start), EndTime: Parse(end));

    public static EntryRules CreateRules(EventDetails details, params TicketType[] types) =>
        new(DateTimeOffset.UnixEpoch, details, [new Zone(Zone.MainId, DayEnds: new(4, 0))], [.. types]);

    public static DateTimeOffset At(int day, int hour = 0) =>
        DayEnds.ToInstant(new(2027, 3, day), new(hour, 0), Actors.Settings.TimeZones.Find("Europe/Paris"));

    public static TimeWindow Day(int day) => new(At(day, 4), At(day + 1, 4));

    private static TimeOnly? Parse(string? time) =>
        time is null ? null : TimeOnly.Parse(time, CultureInfo.InvariantCulture);
}
