namespace Actors.Permits;

/// <summary>The numbers of decisions in one monthly report.</summary>
public sealed record ReportedDecisions(DateOnly Month, DossierGroup Group, int Accepted, int Refused, int Dismissed)
{
    internal static ReportedDecisions From(MonthlyReport report) =>
        new(
            report.Month,
            report.Group,
            report.AcceptedLong.Keys.Length + report.AcceptedShort.Keys.Length,
            report.Refused.Keys.Length,
            report.Filed.Keys.Length
        );
}
