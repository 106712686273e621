namespace Actors.Api.Tallying.Reports;

/// <summary>The check-outs from the main zone and the refused scans, of one day or of the whole event.</summary>
internal sealed record DoorCounts(long Exits, long Refused)
{
    public static DoorCounts GetTotal(CampaignStatistics statistics)
    {
        var refusals = statistics.Scans.Where(count => QuarterCount.CountsAsRefused(count.Summary.Answer));
        return new DoorCounts(statistics.Counters.Exits, refusals.Sum(count => count.Count));
    }

    /// <returns>Null if the statistics no longer have all the intervals of the day.</returns>
    public static DoorCounts? Find(CampaignStatistics statistics, EntryRules rules, DateOnly? day)
    {
        if (day is not { } only)
        {
            return GetTotal(statistics);
        }

        var period = ZoneDays.GetPeriod(rules, rules.Zones[0], only);
        var kept = statistics.Quarters;
        if (kept.Length >= QuarterCount.MaxKept && period.From < kept[0].Start)
        {
            return null;
        }

        var parts = kept.Concat(statistics.DayStarts.Where(part => part.Start == period.From))
            .Where(part => period.From <= part.Start && part.Start < period.Until)
            .ToList();
        var nextDay = statistics.DayStarts.FirstOrDefault(part => part.Start == period.Until);
        return new DoorCounts(
            parts.Sum(part => part.Exits) - (nextDay?.Exits ?? 0),
            parts.Sum(part => part.Refused) - (nextDay?.Refused ?? 0)
        );
    }
}
