namespace Actors.Api.Tallying.Reports;

/// <summary>A campaign's distinct visitors and check-ins over time.</summary>
/// <param name="GroupBy"><c>day</c> or <c>month</c>.</param>
/// <param name="Total">The whole range. An attendee who came in several periods is one visitor.</param>
/// <param name="Periods">The days or months, oldest first, including those without check-ins.</param>
/// <param name="Types">The whole range by ticket type, for the 100 types with the most visitors.</param>
public sealed record VisitReport(
    string GroupBy,
    PeriodVisits Total,
    IReadOnlyList<PeriodVisits> Periods,
    IReadOnlyList<TicketTypeVisits> Types
);

/// <summary>The visits from one day to another, including both.</summary>
/// <param name="Visitors">The number of attendees who checked in at least once.</param>
/// <param name="Entries">The number of check-ins, excluding undone ones.</param>
public sealed record PeriodVisits(DateOnly From, DateOnly To, long Visitors, long Entries);
