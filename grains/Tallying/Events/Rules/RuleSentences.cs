namespace Actors.Tallying.Events;

/// <summary>Describes entry rules in plain words. Times are shown in the event's time zone.</summary>
public sealed class RuleSentences(EntryRules rules, Language language)
{
    private const int MaxListedPeriods = 5;

    private readonly TimeZoneInfo _timeZone = TimeZones.Find(rules.Event.TimeZone);

    public string DescribeZone(Zone zone)
    {
        if (zone.Windows is [])
        {
            return DescribeOpeningTimes(zone);
        }

        var sentences = new List<string> { DescribeAllowedTypes(zone), DescribePolicy(zone) };
        if (zone.Id == Zone.MainId && rules.Types.Any(type => type.Policy is not null))
        {
            sentences.Add(language.L("A ticket type’s own allowance takes precedence."));
        }

        if (zone.HeadCount)
        {
            sentences.Add(language.L("This is a head count: only those who were with the group can be missing."));
        }

        if (zone.Windows is not null)
        {
            sentences.Add(DescribeOpeningTimes(zone));
        }

        if (zone.CheckOut)
        {
            var time = language.FormatTime(zone.DayEnds);
            sentences.Add(
                rules.Event.HasSessions && !zone.CheckOutDuringSessions
                    ? language.L("Everybody is checked out at {time}, unless their session is still running.", time)
                    : language.L("Everybody is checked out at {time}.", time)
            );
        }
        else if (
            zone.Policy is EntryPolicy.Daily or EntryPolicy.Weekly or EntryPolicy.Monthly
            && zone.DayEnds != TimeOnly.MinValue
        )
        {
            sentences.Add(language.L("A new day starts at {time}.", language.FormatTime(zone.DayEnds)));
        }

        if (zone.Capacity is { } capacity)
        {
            sentences.Add(DescribeCapacity(capacity, zone.RefuseWhenFull));
        }

        return string.Join(' ', sentences);
    }

    public string DescribeType(TicketType type) =>
        type.Windows switch
        {
            null => language.L("Valid at any time."),
            [] => language.L("Never valid."),
            { } windows => language.L("Valid only {periods}.", FormatPeriods(windows)),
        };

    /// <summary>Describes a ticket type's allowance and period, in addition to its days.</summary>
    public string DescribeTypeInFull(TicketType type)
    {
        var sentences = new List<string>();
        if (type.Policy is not null || rules.Types.Any(other => other.Policy is not null))
        {
            var main = rules.Zones[0];
            sentences.Add(
                DescribePolicy(
                    type.Policy is { } policy
                        ? main with
                        {
                            Policy = policy,
                            Max = type.Max,
                            WeekStarts = type.WeekStarts,
                        }
                        : main
                )
            );
        }

        if (type.ValidFor is { } period)
        {
            sentences.Add(
                period.Months > 0
                    ? language.N(
                        "Valid for {count} month from issue.",
                        "Valid for {count} months from issue.",
                        period.Months
                    )
                    : language.N("Valid for {count} day from issue.", "Valid for {count} days from issue.", period.Days)
            );
        }

        if (type.ValidFor is null || type.Windows is not null)
        {
            sentences.Add(DescribeType(type));
        }

        if (type.IsPass)
        {
            sentences.Add(language.L("The check-in desk can issue it."));
        }

        return string.Join(' ', sentences);
    }

    public string DescribeAllowedTypes(Zone zone) =>
        zone.Types switch
        {
            null => language.L("All tickets can enter."),
            [] => language.L("No ticket can enter."),
            { } types => language.L(
                "Only {types} tickets can enter.",
                JoinList([.. types.Select(type => AdmissionTexts.GetTypeName(rules, type))])
            ),
        };

    public string DescribePolicy(Zone zone) =>
        zone.Policy switch
        {
            EntryPolicy.Once => language.L("Each ticket can enter once."),
            EntryPolicy.Daily => language.L("Each ticket can enter once a day."),
            EntryPolicy.Weekly => language.L(
                "Each ticket can enter once a week. The week starts on {weekday}.",
                language.Culture.DateTimeFormat.GetDayName(zone.WeekStarts ?? EntryPeriod.DefaultWeekStart)
            ),
            EntryPolicy.Monthly => language.L("Each ticket can enter once per calendar month."),
            EntryPolicy.Limited => language.N(
                "Each ticket can enter {count} time.",
                "Each ticket can enter {count} times.",
                zone.Max ?? 1
            ),
            EntryPolicy.Unlimited => language.L("Each ticket can enter any number of times."),
            _ => language.L("A ticket can enter again after it has been checked out."),
        };

    public string DescribeOpeningTimes(Zone zone) =>
        zone.Windows switch
        {
            null => language.L("The zone is always open."),
            [] => language.L("The zone is closed. No ticket can enter."),
            { } windows => language.L("The zone is open {periods}.", FormatPeriods(windows)),
        };

    public string FormatDateTime(DateTimeOffset time)
    {
        var local = _timeZone.ToLocalTime(time);
        return $"{language.FormatDate(DateOnly.FromDateTime(local))} {language.FormatTime(TimeOnly.FromDateTime(local))}";
    }

    /// <summary>Formats an exclusive end, so that midnight is not shown as the next day.</summary>
    public string FormatEnd(DateTimeOffset end) => language.FormatEnd(end, _timeZone);

    /// <summary>Formats a start, without its time if that is midnight.</summary>
    public string FormatStart(DateTimeOffset start) =>
        _timeZone.FindDayEndingAt(start) is { } eve ? language.FormatDate(eve.AddDays(1)) : FormatDateTime(start);

    private string DescribeCapacity(int capacity, bool isEnforced) =>
        isEnforced
            ? language.N(
                "Entry is refused when {count} attendee is inside.",
                "Entry is refused when {count} attendees are inside.",
                capacity
            )
            : language.N(
                "Scanners show a warning when {count} attendee is inside.",
                "Scanners show a warning when {count} attendees are inside.",
                capacity
            );

    private string FormatPeriods(TimeWindow[] windows)
    {
        var periods = windows.Take(MaxListedPeriods).Select(FormatPeriod).ToList();
        var omitted = windows.Length - periods.Count;
        if (omitted > 0)
        {
            periods.Add(language.N("in {count} later period", "in {count} later periods", omitted));
        }

        return JoinList(periods);
    }

    private string FormatPeriod(TimeWindow window)
    {
        if (EventDays.FindDay(window, rules) is { } day)
        {
            return language.L("on {day}", language.FormatLongDate(day));
        }

        var from = _timeZone.ToLocalTime(window.From);
        var until = _timeZone.ToLocalTime(window.Until);
        if (from.Date != until.AddTicks(-1).Date)
        {
            return language.L("from {start} until {end}", FormatStart(window.From), FormatEnd(window.Until));
        }

        return language.L(
            "on {day} from {start} to {end}",
            language.FormatDate(DateOnly.FromDateTime(from)),
            language.FormatTime(TimeOnly.FromDateTime(from)),
            language.FormatEndTime(TimeOnly.FromDateTime(until))
        );
    }

    private string JoinList(List<string> items) =>
        items.Count == 1
            ? items[0]
            : language.L("{others} and {last}", string.Join(", ", items.SkipLast(1)), items[^1]);
}
