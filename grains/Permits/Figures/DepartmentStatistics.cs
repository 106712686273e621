namespace Actors.Permits;

/// <summary>One department's part of an overview.</summary>
/// <param name="Initiated">The number of dossiers that are now waiting for an instructor.</param>
/// <param name="Received">The number of dossiers that are now under review.</param>
/// <param name="OpenAlerts">The number of alerts that are open now.</param>
/// <param name="Current">The figures of the period.</param>
/// <param name="Previous">The figures of the period before.</param>
public sealed record DepartmentStatistics(
    DossierGroup Group,
    long Initiated,
    long Received,
    long OpenAlerts,
    Figures Current,
    Figures Previous
)
{
    /// <summary>The number of dossiers accepted, refused or dismissed during the period.</summary>
    public int Decided => (int)Current.Decided;

    /// <summary>The median number of days from submission to decision, or null if none was decided.</summary>
    public double? MedianDays => Current.MedianDays;

    /// <summary>The 90th percentile of the days from submission to decision, or null.</summary>
    public double? NinetiethDays => Current.NinetiethDays;
}
