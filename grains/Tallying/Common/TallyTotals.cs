namespace Actors.Tallying.Common;

/// <summary>The names of this module's measures and gaps in the <see cref="Totals"/>. They are stored.</summary>
public static class TallyTotals
{
    /// <summary>Counts a ticket once for each day on which it was checked in or ticked.</summary>
    public const string Visits = "tallying.visits";

    /// <summary>Counts the check-ins to all zones that were not undone.</summary>
    public const string CheckIns = "tallying.check-ins";

    /// <summary>The kind of both measures' dimension, which is a campaign's slug.</summary>
    public const string EventKind = "event";

    /// <summary>Returns the subject for the days of which retention has deleted check-ins or ticks.</summary>
    internal static string GetRowsGap(string campaign) => $"tallying.rows:{campaign}";

    /// <summary>Returns the subject for the days whose remaining rows no longer tell how many people came.</summary>
    internal static string GetPeopleGap(string campaign) => $"tallying.people:{campaign}";

    /// <summary>Returns the subject for the days of which check-ins were deleted before they were counted.</summary>
    internal static string GetTotalsGap(string campaign) => $"tallying.totals:{campaign}";

    internal static SqlStatement NameCampaign(string campaign, string name) =>
        SampleIds.IsSample(campaign) ? SqlStatement.None : Totals.Name(EventKind, campaign, name);

    /// <summary>Takes a deleted campaign out of the totals.</summary>
    internal static SqlStatement[] RemoveCampaign(string campaign) =>
        [
            Totals.RemoveDimension(CheckIns, EventKind, campaign),
            Totals.RemoveDimension(Visits, EventKind, campaign),
            Totals.RemoveGap(GetRowsGap(campaign)),
            Totals.RemoveGap(GetPeopleGap(campaign)),
            Totals.RemoveGap(GetTotalsGap(campaign)),
        ];
}
