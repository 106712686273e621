namespace Actors.Tallying;

/// <summary>
/// A stored snapshot of a campaign's counts up to a log position. It is written periodically, so that scans never wait
/// for it, and it preserves the counts after retention has deleted the log's rows.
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
