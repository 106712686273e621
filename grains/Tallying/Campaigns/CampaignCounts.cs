namespace Actors.Tallying;

/// <summary>
/// A stored snapshot of a campaign's counts, up to the scan log position <c>Cursor</c>. It preserves the counts after
/// old scans are deleted. A timer writes it, so scans never wait for it.
/// </summary>
[GenerateSerializer, Alias("actors.tallying.campaign-counts")]
internal sealed record CampaignCounts(
    long Cursor,
    long Seen,
    long Reordered,
    long Entries,
    long Exits,
    List<OutcomeCount> Outcomes,
    List<ReaderCount> Readers,
    List<HourCount> Hours,
    List<GateCount> Gates,
    List<QuarterCount> Quarters
);
