namespace Actors.Tallying.Events;

/// <summary>
/// A snapshot of a campaign's scan counts, up to the scan log position <c>Cursor</c>. It is stored so that the counts
/// survive the deletion of old scans. It is saved on a timer, so scans never wait for the write.
/// </summary>
/// <param name="Zones">The counts per zone.</param>
/// <param name="InsideChanges">
/// By the start of each 15-minute interval, how much its scans changed the number of attendees in the main zone.
/// </param>
/// <param name="DayStarts">See <see cref="CampaignStatistics.DayStarts"/>.</param>
[GenerateSerializer, Alias("actors.tallying.campaign-counts")]
internal sealed record CampaignCounts(
    long Cursor,
    long Seen,
    long Reordered,
    List<ScanCount> Scans,
    List<ReaderCount> Readers,
    List<HourCount> Hours,
    List<GateCount> Gates,
    List<QuarterCount> Quarters,
    List<ZoneCount> Zones,
    Dictionary<DateTimeOffset, long> InsideChanges,
    List<QuarterCount> DayStarts
);
