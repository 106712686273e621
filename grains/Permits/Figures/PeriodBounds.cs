namespace Actors.Permits;

/// <summary>A period as instants, so that counting a dossier needs no time zone.</summary>
internal sealed class PeriodBounds
{
    private readonly DateTimeOffset[] _oldestByBand;

    public PeriodBounds(FigurePeriod period, DateOnly today, WorkCalendar calendar)
    {
        Period = period;
        LastDay = period.GetLastDay(today);
        IsOver = period.To < today;
        Start = calendar.GetStartOfDay(period.From);
        End = calendar.GetStartOfDay(LastDay.AddDays(1));
        _oldestByBand =
        [
            .. AgeBand.All.Select(band =>
                band.MaxDays is { } days ? calendar.GetStartOfDay(LastDay.AddDays(-days)) : DateTimeOffset.MinValue
            ),
        ];
    }

    public FigurePeriod Period { get; }

    /// <summary>The last day of the period or, while it runs, today.</summary>
    public DateOnly LastDay { get; }

    public bool IsOver { get; }

    public DateTimeOffset Start { get; }

    /// <summary>The end of <see cref="LastDay"/>, exclusive.</summary>
    public DateTimeOffset End { get; }

    public bool Contains(DateTimeOffset? time) => time >= Start && time < End;

    /// <summary>Returns the index in <see cref="AgeBand.All"/> of a dossier's age on the last day.</summary>
    public int GetAgeBand(DateTimeOffset submittedAt) =>
        Array.FindIndex(_oldestByBand, oldest => submittedAt >= oldest);
}
