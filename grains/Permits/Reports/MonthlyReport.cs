namespace Actors.Permits;

/// <summary>The dossiers that one department accepted, refused or dismissed in one month.</summary>
/// <param name="Month">The first day of the month.</param>
/// <param name="AcceptedLong">The accepted permits that last 91 days or more, counting the first and last day.</param>
/// <param name="AcceptedShort">The accepted permits that last 90 days or less, or have no dates.</param>
/// <param name="Filed">Dossiers dismissed without a decision.</param>
public sealed record MonthlyReport(
    DossierGroup Group,
    DateOnly Month,
    ReportCategory AcceptedLong,
    ReportCategory AcceptedShort,
    ReportCategory Refused,
    ReportCategory Filed
);
