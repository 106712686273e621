namespace Actors.Api.Repeats;

/// <summary>A rule for dates that were added without one, such as one at a time. It gives exactly these.</summary>
public sealed record RepeatProposal(RepeatRule Rule, ImmutableArray<RepeatDate> Dates)
{
    /// <summary>More different hours than this are no timetable. The limit also bounds the work.</summary>
    private const int MaxRules = 14;

    /// <summary>Proposes one rule for each of the hours that the times have.</summary>
    /// <returns>Nothing unless the rules give exactly these times, and no other rule of the form would.</returns>
    public static IReadOnlyList<RepeatProposal> Find(IEnumerable<TimeWindow> times, TimeZoneInfo zone, bool hasSlots)
    {
        var groups = JoinSlots(times.Distinct().OrderBy(time => time.From), hasSlots)
            .GroupBy(opening => ReadHours(opening, zone))
            .ToList();
        if (groups.Count > MaxRules)
        {
            return [];
        }

        var proposals = groups.Select(group => FindOne(group.Key, [.. group], zone)).OfType<RepeatProposal>().ToList();
        return proposals.Count == groups.Count ? proposals : [];
    }

    /// <summary>Groups the times that follow each other without a gap and have the same length.</summary>
    private static List<List<TimeWindow>> JoinSlots(IEnumerable<TimeWindow> times, bool hasSlots)
    {
        var openings = new List<List<TimeWindow>>();
        foreach (var time in times)
        {
            if (
                hasSlots
                && openings is [.., [.., var last]]
                && time == new TimeWindow(last.Until, last.Until + GetLength(last))
            )
            {
                openings[^1].Add(time);
            }
            else
            {
                openings.Add([time]);
            }
        }

        return openings;
    }

    private static TimeSpan GetLength(TimeWindow time) => time.Until - time.From;

    private static RepeatDraft ReadHours(List<TimeWindow> opening, TimeZoneInfo zone) =>
        new()
        {
            Start = TimeOnly.FromDateTime(zone.ToLocalTime(opening[0].From)),
            End = TimeOnly.FromDateTime(zone.ToLocalTime(opening[^1].Until)),
            SlotMinutes = opening.Count > 1 ? (int)GetLength(opening[0]).TotalMinutes : null,
        };

    private static RepeatProposal? FindOne(RepeatDraft hours, List<List<TimeWindow>> openings, TimeZoneInfo zone)
    {
        var days = openings.ConvertAll(opening => DateOnly.FromDateTime(zone.ToLocalTime(opening[0].From)));
        var times = openings.SelectMany(opening => opening).ToList();
        var draft = hours with { FirstDay = days[0], LastDay = days[^1] };
        var fitting = Enum.GetValues<RepeatKind>()
            .Where(kind => kind is not RepeatKind.Once)
            .Select(kind =>
                draft with
                {
                    Kind = kind,
                    Weekdays = kind is RepeatKind.Daily ? null : [.. days.Select(day => day.DayOfWeek)],
                }
            )
            .Select(candidate => candidate.ToRule(zone))
            .OfType<RepeatRule>()
            .Distinct()
            .Select(rule => new RepeatProposal(rule, rule.Generate().Dates))
            .Where(proposal => proposal.Dates.Select(date => date.Times).SequenceEqual(times))
            .ToList();

        // Three days in a row can be a daily series, or the start of a weekly one.
        return fitting is [var only] ? only : null;
    }
}
