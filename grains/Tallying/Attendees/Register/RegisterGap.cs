namespace Actors.Tallying.Attendees;

/// <summary>The part of a register's period of which retention has deleted check-ins or ticks.</summary>
/// <param name="CompleteFrom">The first day after that part.</param>
/// <param name="Figures">What its dates' figures were before the deletion.</param>
public sealed record RegisterGap(DateOnly CompleteFrom, IReadOnlyList<DateFigures> Figures)
{
    /// <remarks>If a session has left its day since, its figures stay with that day.</remarks>
    internal Dictionary<AttendanceDate, DateFigures> GetFiguresByDate(AttendanceRules rules) =>
        Figures
            .GroupBy(figures => rules.GetDate(new RegisterTick(Guid.Empty, figures.Day, figures.SessionId)))
            .ToDictionary(
                date => date.Key,
                date => new DateFigures(
                    date.Key.Day,
                    date.Key.Session?.Id,
                    date.Sum(figures => figures.Expected),
                    date.Sum(figures => figures.Arrived)
                )
            );
}
