using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying.Reports;

/// <summary>The parameters of a <see cref="VisitReport"/>, as the caller wrote them.</summary>
internal sealed record VisitQuery
{
    public const string Day = "day";
    public const string Month = "month";
    public const string Auto = "auto";

    /// <summary>Three years.</summary>
    private const int MaxDays = 1_100;

    [FromQuery(Name = "groupBy")]
    public string? GroupBy { get; init; }

    [FromQuery(Name = "from")]
    public string? From { get; init; }

    [FromQuery(Name = "to")]
    public string? To { get; init; }

    [FromQuery(Name = "zone")]
    public string? Zone { get; init; }

    [FromQuery(Name = "type")]
    public string? Type { get; init; }

    /// <summary>Returns the days to read, before those with check-ins are known.</summary>
    public DayRange ParseLimits()
    {
        var from = AttendeeQuery.ParseDay(From, "from");
        var to = AttendeeQuery.ParseDay(To, "to");
        var limits = new DayRange(from ?? Register.AllDays.From, to ?? Register.AllDays.To);
        return from is null || to is null ? limits : ParseRange(limits);
    }

    /// <param name="visited">The days that have check-ins, which supply a missing limit.</param>
    public DayRange ParseRange(DayRange visited)
    {
        var from = AttendeeQuery.ParseDay(From, "from");
        var to = AttendeeQuery.ParseDay(To, "to") ?? (from > visited.To ? from.Value : visited.To);
        var earliest = Math.Clamp(visited.From.DayNumber, to.DayNumber - MaxDays + 1, to.DayNumber);
        var range = new DayRange(from ?? DateOnly.FromDayNumber(earliest), to);
        return range.Length is > 0 and <= MaxDays
            ? range
            : throw ProblemException.ForField("from", Translatable("Choose a period of 1 to {max} days.", MaxDays));
    }

    public string ParseGroupBy(DayRange range) =>
        GroupBy switch
        {
            null or "" or Day => Day,
            Month => Month,
            Auto => range.Length > EventDays.MaxDays ? Month : Day,
            _ => throw ProblemException.ForField("groupBy", Translatable("'groupBy' must be day, month or auto.")),
        };
}
