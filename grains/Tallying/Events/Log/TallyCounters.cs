namespace Actors.Tallying.Events;

/// <summary>The counters that order scans and certificate changes. The scan log has a partition per campaign.</summary>
internal static class TallyCounters
{
    /// <summary>The counter of <c>tally_certificate</c>.</summary>
    public static LogPositionCounter Certificates { get; } = new("certificates");

    /// <summary>Selects the last position that is assigned in the scan log of <c>@campaign</c>.</summary>
    public static string SelectLogEndSql { get; } = PartitionedLog.BuildSelectEndSql("@campaign");
}
