namespace Actors.Api.Tallying.Reports;

/// <summary>A campaign's distinct visitors and check-ins over time.</summary>
/// <param name="GroupBy"><c>day</c> or <c>month</c>.</param>
/// <param name="Total">The whole range. An attendee who came in several periods is one visitor.</param>
/// <param name="Periods">The days or months, oldest first, including those without check-ins.</param>
/// <param name="Types">The whole range by ticket type, for the 100 types with the most visitors.</param>
/// <param name="UnidentifiedVisitors">
/// How many of the visitors are tickets for a session that have no name and address to link them to other tickets.
/// </param>
/// <param name="CompleteFrom">
/// Null, unless an earlier version deleted scans before they were counted. The figures before this day may then be too low.
/// </param>
public sealed record VisitReport(
    string GroupBy,
    PeriodVisits Total,
    IReadOnlyList<PeriodVisits> Periods,
    IReadOnlyList<TicketTypeVisits> Types,
    long UnidentifiedVisitors,
    DateOnly? CompleteFrom
);

/// <summary>The visits from one day to another, including both.</summary>
/// <param name="Visitors">
/// The number of people who checked in at least once, or were ticked in the register. It is kept for each day, calendar
/// month and year. For another period, it is null once retention has removed what it is counted from.
/// </param>
/// <param name="Entries">The number of check-ins, excluding undone ones. A session has them on its first day.</param>
public sealed record PeriodVisits(DateOnly From, DateOnly To, long? Visitors, long Entries);
