using Actors.Privacy;

namespace Actors.Tallying.Common;

/// <summary>The retention rules of tallying.</summary>
public static class TallyingRetention
{
    public static RetentionRule Campaigns { get; } =
        new(
            "events",
            Translatable("Events and their attendees"),
            Translatable(
                "An event is anonymised this long after its end or its last use, with a warning 14 days before. "
                    + "In an event that stays in use, a ticket is anonymised this long after it ended. "
                    + "Tickets whose validity has not ended are kept."
            ),
            TimeSpan.FromDays(365)
        )
        {
            Minimum = TimeSpan.FromDays(30),
        };

    public static RetentionRule ScanLog { get; } =
        new(
            "scan-log",
            Translatable("Scans"),
            Translatable("A scan is deleted this long after it was received, unless the entry rules still need it."),
            TimeSpan.FromDays(365)
        )
        {
            Setting = "Tally:LogRetention",
        };

    /// <summary>Returns how long scans are kept. An older scan cannot be undone.</summary>
    public static async Task<TimeSpan> GetScanLogPeriodAsync(
        this RetentionPeriods periods,
        CancellationToken cancellationToken
    ) => await periods.GetAsync(ScanLog, cancellationToken);

    /// <summary>
    /// Returns whether a scan of this age is kept. A recent scan, as undone at a door, needs no query.
    /// </summary>
    internal static async Task<bool> IsScanKeptAsync(this RetentionPeriods periods, TimeSpan age) =>
        age < ScanLog.Minimum || age < await periods.GetScanLogPeriodAsync(CancellationToken.None);
}
