namespace Actors.Tallying;

/// <summary>Consecutive days, including both ends.</summary>
public sealed record DayRange(DateOnly From, DateOnly To)
{
    public int Length => To.DayNumber - From.DayNumber + 1;

    private IEnumerable<DateOnly> Days => Enumerable.Range(0, Length).Select(From.AddDays);

    public IEnumerable<DayRange> SplitIntoDays() => Days.Select(day => new DayRange(day, day));

    public IEnumerable<DayRange> SplitIntoMonths() =>
        Days.GroupBy(day => (day.Year, day.Month)).Select(month => new DayRange(month.First(), month.Last()));
}
