namespace Actors.Tallying;

/// <summary>
/// A snapshot of a campaign's scan counts, up to the scan log position <c>Cursor</c>. It is stored so that the counts
/// survive the deletion of old scans. It is saved on a timer, so scans never wait for the write.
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
