namespace Actors;

/// <summary>The rule of a series as it was typed, in local times and a zone.</summary>
/// <param name="Start">The time of day, on the first date that the rule may choose. The clocks may skip it.</param>
/// <param name="End">The end of an occurrence that begins at <paramref name="Start"/>.</param>
/// <param name="TimeZone">The ID of the zone.</param>
/// <param name="Repeat">An RFC 5545 rule with <c>COUNT</c> or <c>UNTIL</c>, or null for no repetition.</param>
[GenerateSerializer, Immutable, Alias("actors.repeat-rule")]
public sealed record RepeatRule(DateTime Start, DateTime End, string TimeZone, string? Repeat = null)
{
    /// <summary>If set, each occurrence is opening hours, and is cut into whole slots of this length.</summary>
    [Id(0)]
    public int? SlotMinutes { get; init; }

    /// <summary>The days to leave out, before any shift. As in RFC 5545, they count towards <c>COUNT</c>.</summary>
    [Id(1)]
    public ImmutableArray<DateOnly> Except { get; init; } = [];

    /// <summary>
    /// How far the series has been moved since, in local time. It is kept apart from the typed values, because no
    /// rule describes the eves of first Fridays, and a move must not change the weeks of a fortnightly rule.
    /// </summary>
    [Id(2)]
    public TimeSpan StartShift { get; init; }

    /// <summary>Like <see cref="StartShift"/>, for the end of each occurrence. An edit can move it alone.</summary>
    [Id(3)]
    public TimeSpan EndShift { get; init; }

    public DateTime GetShiftedStart() => Start + StartShift;

    public DateTime GetShiftedEnd() => End + EndShift;

    public int CountShiftedDays() => (GetShiftedStart().Date - Start.Date).Days;

    /// <summary>Returns the day on which an occurrence begins. Slots after midnight belong to the evening.</summary>
    public DateOnly GetDay(DateTime original) => DateOnly.FromDateTime(original + StartShift);

    /// <summary>Returns the parts of <see cref="Repeat"/>, such as <c>FREQ=WEEKLY</c>, in upper case.</summary>
    public string[] GetParts() =>
        (Repeat ?? "")
            .ToUpperInvariant()
            .Replace("RRULE:", "", StringComparison.Ordinal)
            .Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns <see cref="Repeat"/> without its end.</summary>
    public string GetPattern() =>
        string.Join(';', GetParts().Where(part => part.Split('=')[0] is not ("COUNT" or "UNTIL")));

    public RepeatRule AddDays(int days) =>
        this with
        {
            StartShift = StartShift + TimeSpan.FromDays(days),
            EndShift = EndShift + TimeSpan.FromDays(days),
        };

    /// <summary>Leaves out further days, which are given as <see cref="GetDay"/> returns them.</summary>
    public RepeatRule LeaveOut(IEnumerable<DateOnly> days)
    {
        var unshifted = days.Select(day => day.DayNumber - CountShiftedDays())
            .Where(number => number >= 0 && number <= DateOnly.MaxValue.DayNumber)
            .Select(DateOnly.FromDayNumber);
        return this with { Except = [.. Except.Union(unshifted).Order()] };
    }
}

/// <summary>A date or slot that a <see cref="RepeatRule"/> gives.</summary>
/// <param name="Original">The local start of its occurrence, before any shift. No move changes it.</param>
public sealed record RepeatDate(DateTime Original, TimeWindow Times);
