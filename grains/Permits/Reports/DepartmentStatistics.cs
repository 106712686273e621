namespace Actors.Permits;

/// <summary>One department's statistics for the weekly dashboard.</summary>
/// <param name="Initiated">The number of dossiers currently waiting for an instructor.</param>
/// <param name="Received">The number of dossiers currently under review.</param>
/// <param name="Decided">The number of dossiers accepted, refused or dismissed during the week.</param>
/// <param name="MedianDays">The median number of days from submission to decision, or null if none was decided.</param>
/// <param name="NinetiethDays">The 90th percentile of the days from submission to decision, or null.</param>
public sealed record DepartmentStatistics(
    DossierGroup Group,
    long Initiated,
    long Received,
    int Decided,
    double? MedianDays,
    double? NinetiethDays,
    long OpenAlerts
);
