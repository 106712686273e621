using Ical.Net;
using Ical.Net.DataTypes;
using Ical.Net.Evaluation;

namespace Actors.Api.Repeats;

/// <summary>Evaluates the RFC 5545 part of a <see cref="RepeatRule"/>, in local time.</summary>
/// <remarks>
/// A month that lacks the rule's day gets its last day instead, as with <c>SKIP=BACKWARD</c> in RFC 7529. A rule with
/// <c>SKIP=OMIT</c> leaves such months out.
/// </remarks>
internal sealed class RepeatPattern
{
    public const int MinDaysPerMonth = 28;

    /// <summary>Allows for every five minutes of every weekday. It bounds the work for one period.</summary>
    private const int MaxCombinations = 7 * 24 * 60 / RepeatGenerator.MinSlotMinutes;
    private const int MaxEmptyMonthsOrYears = 60;
    private const int MaxEmptyShortPeriods = 2_100;
    private const int LastDayOfMonth = -1;
    private const string UntilPrefix = "UNTIL=";
    private const string OmitPart = "SKIP=OMIT";

    private static readonly string[] s_skipParts = [OmitPart, "SKIP=BACKWARD", "RSCALE=GREGORIAN"];

    private readonly RecurrenceRule _pattern;
    private readonly DateTime _start;
    private readonly int _count;

    /// <summary>The rule's days of the month if the last day may stand in for one of them, or null.</summary>
    private readonly int[]? _monthDays;

    /// <exception cref="FormatException">The rule is too fine, or has no end.</exception>
    /// <exception cref="ArgumentException">The text is not a rule.</exception>
    public RepeatPattern(RepeatRule rule)
    {
        var parts = rule.GetParts();
        _start = rule.Start;
        _pattern = Parse(parts.Where(part => !s_skipParts.Contains(part)), TimeZones.Find(rule.TimeZone));
        _monthDays = parts.Contains(OmitPart) ? null : AddLastDayOfMonth();

        // The evaluator would also count the last days of the months that need none.
        _count = _pattern.Count ?? int.MaxValue;
        _pattern.Count = null;
    }

    private bool IsCoarse => _pattern.Frequency is FrequencyType.Monthly or FrequencyType.Yearly;

    /// <summary>Returns the starts from a time on. <c>COUNT</c> counts from that time.</summary>
    /// <remarks>Ical.Net gets local times labelled as UTC, so that its own time zone data is never used.</remarks>
    public IEnumerable<DateTime> Evaluate(DateTime from)
    {
        var options = new EvaluationOptions
        {
            MaxUnmatchedIncrementsLimit = IsCoarse ? MaxEmptyMonthsOrYears : MaxEmptyShortPeriods,
        };
        return new RecurrencePatternEvaluator(_pattern)
            .Evaluate(new(_start, CalDateTime.UtcTzId), new CalDateTime(from, CalDateTime.UtcTzId), options)
            .Select(period => DateTime.SpecifyKind(period.StartTime.Value, DateTimeKind.Unspecified))
            .Where(IsWanted)
            .Take(_count);
    }

    private static RecurrenceRule Parse(IEnumerable<string> parts, TimeZoneInfo timeZone)
    {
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
            || pattern is { Frequency: FrequencyType.Minutely, Interval: < RepeatGenerator.MinSlotMinutes }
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

    /// <summary>Makes the pattern also yield each month's last day, if it names a day that some months lack.</summary>
    /// <returns>The days that it names, or null if it is unchanged.</returns>
    private int[]? AddLastDayOfMonth()
    {
        var isByDate = _pattern is { ByDay: [], ByWeekNo: [], ByYearDay: [], BySetPosition: [] };
        int[] days = _pattern.ByMonthDay is [] ? [_start.Day] : [.. _pattern.ByMonthDay];
        if (!IsCoarse || !isByDate || days.Max() <= MinDaysPerMonth || days.Contains(LastDayOfMonth))
        {
            return null;
        }

        if (_pattern is { Frequency: FrequencyType.Yearly, ByMonth: [], ByMonthDay: [] })
        {
            _pattern.ByMonth = [_start.Month];
        }

        _pattern.ByMonthDay = [.. days, LastDayOfMonth];
        return days;
    }

    private bool IsWanted(DateTime start)
    {
        var length = DateTime.DaysInMonth(start.Year, start.Month);
        return _monthDays is null
            || _monthDays.Any(day => start.Day == (day < 0 ? length + 1 + day : Math.Min(day, length)));
    }
}
