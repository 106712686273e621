namespace Actors.Api.Tallying.Attendees;

/// <summary>The part of a register that a page shows.</summary>
/// <param name="From">The first day of the period, such as <c>2026-06-12</c>. Null or empty means no limit.</param>
/// <param name="To">Its last day, in the same form.</param>
internal sealed record RegisterQuery(string? From = null, string? To = null)
{
    public const int PeoplePerPage = 50;
    public const int DatesPerPage = 12;

    /// <summary>Words that the name or the address must contain.</summary>
    public string Search { get; init; } = "";

    public RegisterOrder Order { get; init; }

    public int PersonOffset { get; init; }

    /// <summary>How many dates to skip, or null for the page that ends with the latest date that has begun.</summary>
    public int? DateOffset { get; init; }

    /// <exception cref="ProblemException">A day is invalid, or the period is empty.</exception>
    public DayRange ParsePeriod()
    {
        var period = new DayRange(
            AttendeeQuery.ParseDay(From, "from") ?? Register.AllDays.From,
            AttendeeQuery.ParseDay(To, "to") ?? Register.AllDays.To
        );
        return period.Length > 0
            ? period
            : throw ProblemException.ForField("to", Translatable("The period must not end before it starts."));
    }
}

/// <summary>The order of a register's rows. People with the same number of dates are sorted by surname.</summary>
public enum RegisterOrder
{
    Surname,
    MostAttended,
    LeastAttended,
}
