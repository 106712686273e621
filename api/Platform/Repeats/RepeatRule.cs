using Ical.Net;
using Ical.Net.DataTypes;
using Ical.Net.Evaluation;

namespace Actors.Api.Repeats;

/// <summary>Generates the times of something that repeats. They keep their local time when the clocks change.</summary>
/// <param name="First">The times of day, on the first date that the rule may choose.</param>
/// <param name="Rule">An RFC 5545 rule with <c>COUNT</c> or <c>UNTIL</c>, or null for no repetition.</param>
public sealed record RepeatRule(TimeWindow First, string? Rule = null)
{
    public const int MaxTimes = 10_000;
    public const int MaxYears = 5;
    public const int MinSlotMinutes = 5;

    private const int MaxRuleLength = 300;

    /// <summary>Allows for every five minutes of every weekday. It bounds the work for one period.</summary>
    private const int MaxCombinations = 7 * 24 * 60 / MinSlotMinutes;
    private const string UntilPrefix = "UNTIL=";

    /// <summary>If set, each occurrence is opening hours, and is cut into whole slots of this length.</summary>
    public int? SlotMinutes { get; init; }

    /// <summary>The local dates to leave out. As in RFC 5545, they still count towards <c>COUNT</c>.</summary>
    public IReadOnlyCollection<DateOnly> Except { get; init; } = [];

    /// <summary>Returns all times in order, or a problem. A series is never cut short.</summary>
    public RepeatResult Generate(TimeZoneInfo timeZone)
    {
        if (SlotMinutes < MinSlotMinutes || First.From >= First.Until || Rule?.Length > MaxRuleLength)
        {
            return new([], RepeatProblem.Invalid);
        }

        try
        {
            return Collect(string.IsNullOrWhiteSpace(Rule) ? [First] : Evaluate(Rule, timeZone), timeZone);
        }
        catch (Exception exception)
            when (exception is ArgumentException or FormatException or OverflowException or EvaluationException)
        {
            return new([], RepeatProblem.Invalid);
        }
    }

    private static RecurrenceRule Parse(string rule, TimeZoneInfo timeZone)
    {
        var parts = rule.ToUpperInvariant()
            .Replace("RRULE:", "", StringComparison.Ordinal)
            .Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var pattern = new RecurrenceRule(string.Join(';', parts.Select(part => ToLocalPart(part, timeZone))));

        // The evaluator multiplies the lists before it removes duplicates.
        List<int>[] lists =
        [
            pattern.ByMonth,
            pattern.ByWeekNo,
            pattern.ByYearDay,
            pattern.ByMonthDay,
            pattern.ByHour,
            pattern.ByMinute,
        ];
        foreach (var list in lists.Append(pattern.BySetPosition))
        {
            int[] distinct = [.. list.Distinct()];
            list.Clear();
            list.AddRange(distinct);
        }

        pattern.ByDay = [.. pattern.ByDay.DistinctBy(day => (day.DayOfWeek, day.Offset))];
        var combinations = lists.Aggregate((long)Math.Max(1, pattern.ByDay.Count), (product, list) =>
            product * Math.Max(1, list.Count)
        );

        // These rules can make the evaluator try millions of candidates for a few results.
        var isTooFine =
            pattern.Frequency == FrequencyType.Secondly
            || pattern is { Frequency: FrequencyType.Minutely, Interval: < MinSlotMinutes }
            || pattern.BySecond.Count > 1
            || combinations > MaxCombinations
            || (pattern.BySetPosition.Count > 0 && (pattern.ByHour.Count > 1 || pattern.ByMinute.Count > 1));
        return isTooFine || pattern.Interval < 1 || pattern is { Count: null, Until: null }
            ? throw new FormatException("The rule is too fine, or has no end.")
            : pattern;
    }

    /// <summary>Converts <c>UNTIL</c> to local time. A date includes that whole day.</summary>
    private static string ToLocalPart(string part, TimeZoneInfo timeZone)
    {
        if (!part.StartsWith(UntilPrefix, StringComparison.Ordinal))
        {
            return part;
        }

        var value = part[UntilPrefix.Length..];
        var text = value.Contains('T', StringComparison.Ordinal) ? value : $"{value}T235959";
        return Times.TryParse(text, timeZone, out var parsed) && parsed is { } until
            ? UntilPrefix + timeZone.ToLocalTime(until).ToString("yyyyMMdd'T'HHmmss'Z'", CultureInfo.InvariantCulture)
            : throw new FormatException("UNTIL is not a date or a time.");
    }

    /// <remarks>Ical.Net gets local times labelled as UTC, so that its own time zone data is never used.</remarks>
    private IEnumerable<TimeWindow> Evaluate(string rule, TimeZoneInfo timeZone)
    {
        const int MaxEmptyMonthsOrYears = 60;
        const int MaxEmptyShortPeriods = 2_100;

        var pattern = Parse(rule, timeZone);
        var first = timeZone.ToLocalTime(First.From);
        var localLength = timeZone.ToLocalTime(First.Until) - first;
        var isCoarse = pattern.Frequency is FrequencyType.Monthly or FrequencyType.Yearly;
        var options = new EvaluationOptions
        {
            MaxUnmatchedIncrementsLimit = isCoarse ? MaxEmptyMonthsOrYears : MaxEmptyShortPeriods,
        };
        var reference = new CalDateTime(first, CalDateTime.UtcTzId);
        foreach (var period in new RecurrencePatternEvaluator(pattern).Evaluate(reference, reference, options))
        {
            var local = DateTime.SpecifyKind(period.StartTime.Value, DateTimeKind.Unspecified);
            var start = timeZone.ToInstant(local);
            var end = timeZone.ToInstant(local + localLength);

            // A start that the clocks skip moves forward, possibly past the end.
            yield return new(start, end > start ? end : start + (First.Until - First.From));
        }
    }

    private RepeatResult Collect(IEnumerable<TimeWindow> occurrences, TimeZoneInfo timeZone)
    {
        var leftOut = Except.ToHashSet();
        var horizon = First.From.AddYears(MaxYears);
        var times = new List<TimeWindow>();
        foreach (var (index, occurrence) in occurrences.Index())
        {
            if (!leftOut.Contains(DateOnly.FromDateTime(timeZone.ToLocalTime(occurrence.From))))
            {
                times.AddRange(CutIntoSlots(occurrence).Take(MaxTimes + 1));
            }

            if (index >= MaxTimes || times.Count > MaxTimes || occurrence.From > horizon)
            {
                return new([], RepeatProblem.TooMany);
            }
        }

        return times.Count == 0 ? new([], RepeatProblem.Empty) : new([.. times.Distinct().OrderBy(time => time.From)]);
    }

    private IEnumerable<TimeWindow> CutIntoSlots(TimeWindow hours)
    {
        var length = SlotMinutes is { } minutes ? TimeSpan.FromMinutes(minutes) : hours.Until - hours.From;
        for (var start = hours.From; hours.Until - start >= length; start += length)
        {
            yield return new(start, start + length);
        }
    }
}

/// <summary>The times of a <see cref="RepeatRule"/>, or why it has none.</summary>
public sealed record RepeatResult(ImmutableArray<TimeWindow> Times, RepeatProblem? Problem = null);

/// <summary>Why a <see cref="RepeatRule"/> gives no times.</summary>
public enum RepeatProblem
{
    Invalid,
    Empty,
    TooMany,
}
