namespace Actors.Permits;

/// <summary>The decisions of one department in one month.</summary>
/// <param name="Month">The first day of the month.</param>
/// <param name="AcceptedLong">Permits accepted for 91 days or more, including the first and last day.</param>
/// <param name="AcceptedShort">Permits accepted for a shorter period or without dates.</param>
/// <param name="Filed">Dossiers dismissed without a decision.</param>
public sealed record MonthlyReport(
    DossierGroup Group,
    DateOnly Month,
    ReportCount AcceptedLong,
    ReportCount AcceptedShort,
    ReportCount Refused,
    ReportCount Filed
);
