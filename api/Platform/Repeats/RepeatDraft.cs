namespace Actors.Api.Repeats;

/// <summary>The values of the form for a <see cref="RepeatRule"/>. Dates and times are local.</summary>
public sealed record RepeatDraft(DateOnly? FirstDay = null, TimeOnly? Start = null, TimeOnly? End = null)
{
    private const int DaysPerWeek = 7;
    private const int MinDaysPerMonth = 28;
    private const int MaxDaysPerMonth = 31;

    public RepeatKind Kind { get; init; }

    /// <summary>The weekdays that the user has ticked, or null while they follow the kind and the first day.</summary>
    public ImmutableHashSet<DayOfWeek>? Weekdays { get; init; }

    public DateOnly? LastDay { get; init; }

    public int? SlotMinutes { get; init; }

    public ImmutableHashSet<DateOnly> Except { get; init; } = [];

    public bool HasWeekdays => Kind is RepeatKind.Daily or RepeatKind.Weekly or RepeatKind.EveryTwoWeeks;

    /// <summary>Recognises the pattern of existing times, and starts it again after them.</summary>
    /// <param name="times">The last weeks of a series, in order. There is at least one.</param>
    public static RepeatDraft Continue(IReadOnlyList<TimeWindow> times, TimeZoneInfo timeZone, DateOnly today)
    {
        var byDay = times.GroupBy(time => GetDay(time, timeZone)).ToList();
        var days = byDay.ConvertAll(day => day.Key);

        // Go by what is usual, because single dates may have been moved or added.
        var hours = byDay.Select(day => ReadHours([.. day], timeZone)).Reverse().CountBy(draft => draft);
        var weekdays = days.CountBy(day => day.DayOfWeek).ToList();
        var highest = weekdays.Max(weekday => weekday.Value);
        var pattern = hours.MaxBy(draft => draft.Value).Key with
        {
            Kind = ReadKind(days),
            Weekdays = [.. weekdays.Where(weekday => weekday.Value * 2 >= highest).Select(weekday => weekday.Key)],
            FirstDay = days[^1],
        };
        var future = pattern with { LastDay = days[^1].AddYears(RepeatRule.MaxYears - 1), SlotMinutes = null };
        var next = future
            .ToRule(timeZone)
            ?.Generate(timeZone)
            .Times.Select(time => (DateOnly?)GetDay(time, timeZone))
            .FirstOrDefault(day => day > days[^1] && day >= today);
        return pattern with { FirstDay = next };
    }

    /// <summary>Returns the day that a generated time belongs to. Slots after midnight belong to the evening.</summary>
    public DateOnly GetOpeningDay(TimeWindow time, TimeZoneInfo timeZone) =>
        DateOnly.FromDateTime(timeZone.ToLocalTime(time.From) - Start.GetValueOrDefault().ToTimeSpan());

    public ImmutableHashSet<DayOfWeek> GetWeekdays() =>
        Weekdays
        ?? [.. Enum.GetValues<DayOfWeek>().Where(day => Kind is RepeatKind.Daily || day == FirstDay?.DayOfWeek)];

    /// <summary>Returns the rule, or null while a value is missing. An end before the start is on the next day.</summary>
    public RepeatRule? ToRule(TimeZoneInfo timeZone)
    {
        // A browser reports the years 2, 20 and 202 while 2027 is being typed.
        if (
            this is not { FirstDay: { Year: > 1970 and < 3000 } day, Start: { } start, End: { } end }
            || (Kind is not RepeatKind.Once && LastDay is null)
            || (HasWeekdays && GetWeekdays().IsEmpty)
        )
        {
            return null;
        }

        var first = new TimeWindow(
            timeZone.ToInstant(day.ToDateTime(start)),
            timeZone.ToInstant(day.AddDays(end <= start ? 1 : 0).ToDateTime(end))
        );
        var rule =
            Kind is RepeatKind.Once
                ? null
                : string.Create(CultureInfo.InvariantCulture, $"FREQ={FormatPattern(day)};UNTIL={LastDay:yyyyMMdd}");
        return new(first, rule) { SlotMinutes = SlotMinutes, Except = Except };
    }

    private static DateOnly GetDay(TimeWindow time, TimeZoneInfo timeZone) =>
        DateOnly.FromDateTime(timeZone.ToLocalTime(time.From));

    private static RepeatDraft ReadHours(IReadOnlyList<TimeWindow> day, TimeZoneInfo timeZone)
    {
        var slots = day.TakeWhile((time, index) => index == 0 || time.From == day[index - 1].Until).ToList();
        return new()
        {
            Start = TimeOnly.FromDateTime(timeZone.ToLocalTime(slots[0].From)),
            End = TimeOnly.FromDateTime(timeZone.ToLocalTime(slots[^1].Until)),
            SlotMinutes = slots.Count > 1 ? (int)(slots[0].Until - slots[0].From).TotalMinutes : null,
        };
    }

    private static RepeatKind ReadKind(List<DateOnly> days) =>
        FindUsualGap(days) switch
        {
            2 * DaysPerWeek => RepeatKind.EveryTwoWeeks,
            null or < MinDaysPerMonth => RepeatKind.Weekly,
            _ => ReadMonthlyKind(days),
        };

    /// <summary>Proposes no repetition unless a rule fits every date. None fits the eves of first Fridays.</summary>
    private static RepeatKind ReadMonthlyKind(List<DateOnly> days)
    {
        var first = days[0];
        var hasOneWeekday = days.TrueForAll(day => day.DayOfWeek == first.DayOfWeek);
        if (hasOneWeekday && days.TrueForAll(day => GetWeekOfMonth(day) == GetWeekOfMonth(first)))
        {
            return RepeatKind.MonthlyOnWeekday;
        }

        if (hasOneWeekday && days.TrueForAll(day => day.AddDays(DaysPerWeek).Month != day.Month))
        {
            return RepeatKind.MonthlyOnLastWeekday;
        }

        var hasOneDate =
            days.TrueForAll(day => day.Day == first.Day) || days.TrueForAll(day => day.AddDays(1).Day == 1);
        return hasOneDate ? RepeatKind.MonthlyOnDate : RepeatKind.Once;
    }

    private static int GetWeekOfMonth(DateOnly day) => ((day.Day - 1) / DaysPerWeek) + 1;

    /// <summary>Returns the median number of days between dates, which one moved date does not change.</summary>
    private static int? FindUsualGap(List<DateOnly> days)
    {
        var gaps = days.Zip(days.Skip(1), (day, next) => next.DayNumber - day.DayNumber).Order().ToList();
        return gaps.Count == 0 ? null : gaps[(gaps.Count - 1) / 2];
    }

    private static string FormatWeekday(DayOfWeek day) => day.ToString()[..2].ToUpperInvariant();

    /// <remarks>The 31st and a fifth weekday stand for the last, so that shorter months are not skipped.</remarks>
    private string FormatPattern(DateOnly first)
    {
        var weekdays = string.Join(',', GetWeekdays().Select(FormatWeekday));
        var weekday = FormatWeekday(first.DayOfWeek);
        return Kind switch
        {
            RepeatKind.Daily or RepeatKind.Weekly => $"WEEKLY;BYDAY={weekdays}",
            RepeatKind.EveryTwoWeeks => $"WEEKLY;INTERVAL=2;BYDAY={weekdays}",
            RepeatKind.MonthlyOnDate => first.Day == MaxDaysPerMonth ? "MONTHLY;BYMONTHDAY=-1" : "MONTHLY",
            RepeatKind.MonthlyOnWeekday when first.Day <= MinDaysPerMonth =>
                $"MONTHLY;BYDAY={GetWeekOfMonth(first)}{weekday}",
            _ => $"MONTHLY;BYDAY=-1{weekday}",
        };
    }
}

/// <summary>The patterns that the console offers. The monthly ones take their day from the first date.</summary>
public enum RepeatKind
{
    Once,
    Daily,
    Weekly,
    EveryTwoWeeks,
    MonthlyOnDate,
    MonthlyOnWeekday,
    MonthlyOnLastWeekday,
}
