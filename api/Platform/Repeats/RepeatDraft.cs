namespace Actors.Api.Repeats;

/// <summary>The values of the form for a <see cref="RepeatRule"/>. Dates and times are local.</summary>
public sealed record RepeatDraft(DateOnly? FirstDay = null, TimeOnly? Start = null, TimeOnly? End = null)
{
    private const int DaysPerWeek = 7;

    public RepeatKind Kind { get; init; }

    /// <summary>The weekdays that the user has ticked, or null while they follow the kind and the first day.</summary>
    public ImmutableHashSet<DayOfWeek>? Weekdays { get; init; }

    public DateOnly? LastDay { get; init; }

    public int? SlotMinutes { get; init; }

    public ImmutableHashSet<DateOnly> Except { get; init; } = [];

    public bool HasWeekdays => Kind is RepeatKind.Daily or RepeatKind.Weekly or RepeatKind.EveryTwoWeeks;

    /// <summary>Whether some months lack the day of a monthly series.</summary>
    public bool MeetsShortMonths => Kind is RepeatKind.MonthlyOnDate && FirstDay?.Day > RepeatPattern.MinDaysPerMonth;

    /// <summary>
    /// Returns the rhythm and the times of a rule that this form made, for a copy with other dates. A single weekday
    /// follows the first day that the user chooses.
    /// </summary>
    public static RepeatDraft Copy(RepeatRule rule)
    {
        const string WeekdaysPrefix = "BYDAY=";

        var named = rule.GetParts().FirstOrDefault(part => part.StartsWith(WeekdaysPrefix, StringComparison.Ordinal));
        var codes = named?[WeekdaysPrefix.Length..].Split(',') ?? [];
        var weekdays = Enum.GetValues<DayOfWeek>().Where(day => codes.Contains(FormatWeekday(day))).ToList();
        var typed = new RepeatDraft { Weekdays = [.. weekdays] };
        var kind = Enum.GetValues<RepeatKind>()
            .Where(kind =>
                kind is not RepeatKind.Once && (kind is not RepeatKind.Daily || weekdays.Count == DaysPerWeek)
            )
            .FirstOrDefault(kind =>
                (typed with { Kind = kind }).FormatPattern(DateOnly.FromDateTime(rule.Start)) == rule.GetPattern()
            );
        var shifted = weekdays.Select(day => rule.GetShiftedStart().AddDays(day - rule.Start.DayOfWeek).DayOfWeek);
        return new(
            FirstDay: null,
            TimeOnly.FromDateTime(rule.GetShiftedStart()),
            TimeOnly.FromDateTime(rule.GetShiftedEnd())
        )
        {
            Kind = kind,
            Weekdays = weekdays.Count > 1 ? [.. shifted] : null,
            SlotMinutes = rule.SlotMinutes,
        };
    }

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

        var repeat =
            Kind is RepeatKind.Once
                ? null
                : string.Create(CultureInfo.InvariantCulture, $"{FormatPattern(day)};UNTIL={LastDay:yyyyMMdd}");
        var endDay = day.AddDays(end <= start ? 1 : 0);
        return new(day.ToDateTime(start), endDay.ToDateTime(end), timeZone.Id, repeat)
        {
            SlotMinutes = SlotMinutes,
            Except = Except.IsEmpty ? [] : [.. Except.Order()],
        };
    }

    private static int GetWeekOfMonth(DateOnly day) => ((day.Day - 1) / DaysPerWeek) + 1;

    private static string FormatWeekday(DayOfWeek day) => day.ToString()[..2].ToUpperInvariant();

    /// <remarks>A fifth weekday stands for the last, so that shorter months are not skipped.</remarks>
    private string FormatPattern(DateOnly first)
    {
        var weekdays = string.Join(',', GetWeekdays().Order().Select(FormatWeekday));
        var weekday = FormatWeekday(first.DayOfWeek);
        return Kind switch
        {
            RepeatKind.Daily or RepeatKind.Weekly => $"FREQ=WEEKLY;BYDAY={weekdays}",
            RepeatKind.EveryTwoWeeks => $"FREQ=WEEKLY;INTERVAL=2;BYDAY={weekdays}",
            RepeatKind.MonthlyOnDate => "FREQ=MONTHLY",
            RepeatKind.MonthlyOnWeekday when first.Day <= RepeatPattern.MinDaysPerMonth =>
                $"FREQ=MONTHLY;BYDAY={GetWeekOfMonth(first)}{weekday}",
            _ => $"FREQ=MONTHLY;BYDAY=-1{weekday}",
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
