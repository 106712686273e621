namespace Actors.Permits;

/// <summary>The email of one day about the reports whose decisions have changed since they were sent.</summary>
/// <param name="Changes">At least one, ordered by month and department.</param>
public sealed record ReportCorrection(DateOnly Day, ImmutableArray<ReportChange> Changes);

/// <summary>The decisions of one report as its recipients knew them, and as they are now.</summary>
public sealed record ReportChange(ReportedDecisions Before, ReportedDecisions After);
