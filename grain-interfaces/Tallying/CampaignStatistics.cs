namespace Actors.Tallying;

/// <summary>A campaign's scan statistics.</summary>
/// <param name="Cursor">The log position up to which events are counted.</param>
/// <param name="Seen">The number of entry scans, whatever their outcome.</param>
/// <param name="Reordered">How often a scan that arrived late displaced the first scan.</param>
/// <param name="Outcomes">The number of scans per outcome.</param>
/// <param name="Readers">The counts per reader, for at most 1,000 readers.</param>
/// <param name="Hours">The counts per hour of receipt, for the last 168 hours that had a scan.</param>
/// <param name="Quarters">The counts per 15 minutes of corrected time, for the last 672 intervals with events.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-statistics")]
public sealed record CampaignStatistics(
    long Cursor,
    long Seen,
    long Reordered,
    ImmutableArray<OutcomeCount> Outcomes,
    ImmutableArray<ReaderCount> Readers,
    ImmutableArray<HourCount> Hours,
    CampaignCounters Counters,
    ImmutableArray<QuarterCount> Quarters
);
