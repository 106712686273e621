using Ical.Net.Evaluation;

namespace Actors.Api.Repeats;

/// <summary>Generates the dates of a <see cref="RepeatRule"/>, which keep their local times all year.</summary>
public static class RepeatGenerator
{
    public const int MaxTimes = 10_000;
    public const int MaxYears = 5;
    public const int MinSlotMinutes = 5;

    private const int MaxRuleLength = 300;

    /// <summary>Returns all dates in order, or a problem. A series is never cut short.</summary>
    public static RepeatResult Generate(this RepeatRule rule)
    {
        if (rule.SlotMinutes < MinSlotMinutes || rule.Start >= rule.End || rule.Repeat?.Length > MaxRuleLength)
        {
            return new([], RepeatProblem.Invalid);
        }

        return Collect(rule, rule.Start, DateTimeOffset.MinValue, () =>
            string.IsNullOrWhiteSpace(rule.Repeat) ? [rule.Start] : new RepeatPattern(rule).Evaluate(rule.Start)
        );
    }

    /// <summary>Returns the future dates that a series would also have if it had been typed with a later end.</summary>
    /// <param name="lastOriginal">The <see cref="RepeatDate.Original"/> of the last date that the series got.</param>
    public static RepeatResult GenerateAfter(
        this RepeatRule rule,
        DateTime lastOriginal,
        DateOnly lastDay,
        DateTimeOffset now
    )
    {
        // An occurrence that has begun can still have slots to come.
        var running = TimeZones.Find(rule.TimeZone).ToLocalTime(now) - (rule.GetShiftedEnd() - rule.Start);
        var from = running > lastOriginal ? running : lastOriginal;
        return Collect(rule, from, now, () =>
        {
            var until = lastDay.AddDays(-rule.CountShiftedDays());
            var repeat = string.Create(CultureInfo.InvariantCulture, $"{rule.GetPattern()};UNTIL={until:yyyyMMdd}");
            return new RepeatPattern(rule with { Repeat = repeat }).Evaluate(from).Where(start => start > lastOriginal);
        });
    }

    /// <summary>Cuts opening hours into whole slots. Without a length, the hours are one slot.</summary>
    public static IEnumerable<TimeWindow> CutIntoSlots(TimeWindow hours, int? slotMinutes)
    {
        var length = slotMinutes is { } minutes ? TimeSpan.FromMinutes(minutes) : hours.Until - hours.From;
        for (var start = hours.From; hours.Until - start >= length; start += length)
        {
            yield return new(start, start + length);
        }
    }

    /// <param name="from">The local time from which <see cref="MaxYears"/> is counted.</param>
    /// <param name="after">Dates that start by this time are left out.</param>
    private static RepeatResult Collect(
        RepeatRule rule,
        DateTime from,
        DateTimeOffset after,
        Func<IEnumerable<DateTime>> evaluate
    )
    {
        var zone = TimeZones.Find(rule.TimeZone);
        var leftOut = rule.Except.ToHashSet();
        var dates = new List<RepeatDate>();
        try
        {
            foreach (var (index, original) in evaluate().Index())
            {
                if (!leftOut.Contains(DateOnly.FromDateTime(original)))
                {
                    var hours = zone.ToWindow(
                        original + rule.StartShift,
                        original + (rule.GetShiftedEnd() - rule.Start)
                    );
                    var slots = CutIntoSlots(hours, rule.SlotMinutes).Where(slot => slot.From > after);
                    dates.AddRange(slots.Take(MaxTimes + 1).Select(slot => new RepeatDate(original, slot)));
                }

                if (index >= MaxTimes || dates.Count > MaxTimes || original > from.AddYears(MaxYears))
                {
                    return new([], RepeatProblem.TooMany);
                }
            }
        }
        catch (Exception exception)
            when (exception is ArgumentException or FormatException or OverflowException or EvaluationException)
        {
            return new([], RepeatProblem.Invalid);
        }

        return dates.Count == 0
            ? new([], RepeatProblem.Empty)
            : new([.. dates.DistinctBy(date => date.Times).OrderBy(date => date.Times.From)]);
    }
}

/// <summary>The dates of a <see cref="RepeatRule"/>, or why it has none.</summary>
public sealed record RepeatResult(ImmutableArray<RepeatDate> Dates, RepeatProblem? Problem = null)
{
    public ImmutableArray<TimeWindow> GetTimes() => [.. Dates.Select(date => date.Times)];
}

/// <summary>Why a <see cref="RepeatRule"/> gives no dates.</summary>
public enum RepeatProblem
{
    Invalid,
    Empty,
    TooMany,
}
