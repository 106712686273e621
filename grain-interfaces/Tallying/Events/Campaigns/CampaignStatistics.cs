namespace Actors.Tallying;

/// <summary>A campaign's scan statistics.</summary>
/// <param name="Cursor">The position of the last scan log row that these counts include.</param>
/// <param name="Seen">The number of all entry scans, including duplicates and rejected ones.</param>
/// <param name="Reordered">How many times a late upload changed which scan counts as an attendee's check-in.</param>
/// <param name="Scans">The number of scans and undos by answer and effect, in no particular order.</param>
/// <param name="Readers">The counts per reader, for at most 1,000 readers.</param>
/// <param name="Hours">The hourly counts, by upload time. Only the last 168 hours that had a scan are kept.</param>
/// <param name="Quarters">
/// The counts in 15-minute intervals, by scan time. Only the last 672 intervals that had a scan are kept.
/// </param>
/// <param name="DayStarts">
/// If the main zone's day ends within an interval, the part of that interval's counts that belongs to the new day. It
/// starts with that day.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-statistics")]
public sealed record CampaignStatistics(
    long Cursor,
    long Seen,
    long Reordered,
    ImmutableArray<ScanCount> Scans,
    ImmutableArray<ReaderCount> Readers,
    ImmutableArray<HourCount> Hours,
    CampaignCounters Counters,
    ImmutableArray<QuarterCount> Quarters,
    ImmutableArray<QuarterCount> DayStarts
);
