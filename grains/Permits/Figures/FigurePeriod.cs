namespace Actors.Permits;

/// <summary>The days that figures cover, in the organisation's time zone. Both dates are inclusive.</summary>
public sealed record FigurePeriod(DateOnly From, DateOnly To)
{
    /// <summary>A dossier's times are never earlier.</summary>
    public const int MinYear = 1971;

    private const int MaxDays = 366;
    private const int MaxYear = 2999;
    private const string Separator = "..";

    public DateOnly Month => From.AddDays(1 - From.Day);

    public bool IsMonth => this == OfMonth(From);

    public static FigurePeriod OfMonth(DateOnly day)
    {
        var first = day.AddDays(1 - day.Day);
        return new(first, first.AddMonths(1).AddDays(-1));
    }

    public static FigurePeriod EndingOn(DateOnly last, int days) => new(last.AddDays(1 - days), last);

    /// <summary>Reads what <see cref="ToString"/> writes. Returns null for other texts, and for more than a year.</summary>
    public static FigurePeriod? Parse(string text)
    {
        FigurePeriod? period = text.Split(Separator) switch
        {
            [var month] when Times.TryParseDate($"{month}-01", out var first) && first.Year <= MaxYear => OfMonth(
                first
            ),
            [var start, var end] when Times.TryParseDate(start, out var from) && Times.TryParseDate(end, out var to) =>
                new(from, to),
            _ => null,
        };
        var isInRange = period is { From.Year: >= MinYear, To.Year: <= MaxYear };
        return isInRange && period!.To.DayNumber - period.From.DayNumber is >= 0 and < MaxDays ? period : null;
    }

    /// <summary>Returns the last day that has begun.</summary>
    public DateOnly GetLastDay(DateOnly today) => To < today ? To : today;

    /// <summary>Returns the period to compare with. A running month is compared with as many days of the last.</summary>
    public FigurePeriod GetPrevious(DateOnly today)
    {
        if (!IsMonth)
        {
            return EndingOn(From.AddDays(-1), GetLastDay(today).DayNumber - From.DayNumber + 1);
        }

        var month = OfMonth(From.AddMonths(-1));
        return To <= today ? month : month with { To = today.AddMonths(-1) };
    }

    public string Format(Language language) =>
        IsMonth ? From.ToString("Y", language.Culture) : $"{language.FormatDate(From)} – {language.FormatDate(To)}";

    /// <summary>Returns a month as <c>2026-04</c>, and other days as <c>2026-04-20..2026-04-26</c>.</summary>
    public override string ToString() => IsMonth ? $"{From:yyyy-MM}" : $"{From:O}{Separator}{To:O}";
}
