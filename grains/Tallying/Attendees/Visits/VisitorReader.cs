namespace Actors.Tallying.Attendees;

/// <summary>Gives a campaign's distinct visitors, which are no sum of days.</summary>
/// <remarks>
/// They are stored for each finished day, month and year. After that, only a late or undone arrival changes them. Any
/// other period is counted while its rows can tell.
/// </remarks>
public sealed class VisitorReader(
    Tables tables,
    Totals totals,
    TotalReader gaps,
    ArrivalStore arrivals,
    VisitorCounter counter,
    VisitorCountStore store,
    CampaignLifecycleStore lifecycles,
    TimeProvider time
)
{
    private readonly VisitorCountCache _cache = new(arrivals, counter);

    /// <summary>Returns the visitors of each period, or null for one that can no longer be counted.</summary>
    /// <param name="days">The result of <see cref="ArrivalStore.ListTotalsAsync"/>.</param>
    public async Task<Dictionary<DayRange, VisitorCounts?>> ReadAsync(
        string campaign,
        ImmutableArray<ArrivalTotal> days,
        IEnumerable<DayRange> periods,
        CancellationToken cancellationToken
    )
    {
        // A stored period also answers for any other that has the same visited days, such as those of a festival.
        var known = await UpdateAsync(campaign, days, cancellationToken);
        var visited = periods
            .Distinct()
            .ToDictionary(
                period => period,
                period => VisitedPeriod.FindVisited(days.Where(total => period.Contains(total.Day)))
            );

        var lastDay = VisitedPeriod.FindVisited(days)?.To;
        var rowsFrom = await arrivals.FindRowsCompleteFromAsync(campaign, cancellationToken);
        var peopleFrom = await gaps.FindCompleteFromAsync(TallyTotals.GetPeopleGap(campaign), cancellationToken);
        var missing = visited.Values.OfType<DayRange>().Where(range => !known.ContainsKey(range) && CanCount(range));
        foreach (var (range, counts) in await _cache.CountAsync(campaign, days, [.. missing], cancellationToken))
        {
            known[range] = counts;
        }

        return visited.ToDictionary(
            pair => pair.Key,
            pair => pair.Value is null ? VisitorCounts.None : known.GetValueOrDefault(pair.Value)
        );

        // Retention keeps each ticket's last expired entry, so a period that reaches the last visit loses no visitor.
        bool CanCount(DayRange range) =>
            !(range.From < peopleFrom) && (!(range.From < rowsFrom) || range.To == lastDay);
    }

    /// <summary>Stores the visitors of the periods that have ended or changed.</summary>
    internal async Task UpdateAsync(string campaign, CancellationToken cancellationToken) =>
        await UpdateAsync(campaign, await arrivals.ListTotalsAsync(campaign, cancellationToken), cancellationToken);

    /// <returns>The stored counts, by the visited days of their periods.</returns>
    private async Task<Dictionary<DayRange, VisitorCounts>> UpdateAsync(
        string campaign,
        ImmutableArray<ArrivalTotal> days,
        CancellationToken cancellationToken
    )
    {
        var periods = VisitedPeriod.List(days).FindAll(period => period.Visited is not null);
        var stored = await store.ListAsync(campaign, cancellationToken);
        var firstOpenDay = await GetFirstOpenDayAsync(campaign, cancellationToken);
        var peopleFrom = await gaps.FindCompleteFromAsync(TallyTotals.GetPeopleGap(campaign), cancellationToken);
        var due = periods.FindAll(IsDue);
        if (due.Count > 0)
        {
            var recounts = await counter.CountAsync(campaign, due.ConvertAll(period => period.Days), cancellationToken);
            var changed = due.ToDictionary(period => period.Days, period => Merge(period, recounts[period.Days]));
            await store.SaveAsync(campaign, changed, cancellationToken);
            stored = await store.ListAsync(campaign, cancellationToken);
        }

        return periods
            .Where(period => stored.ContainsKey(period.Days))
            .DistinctBy(period => period.Visited)
            .ToDictionary(period => period.Visited!, period => stored[period.Days].Counts);

        bool IsDue(VisitedPeriod period) =>
            stored.TryGetValue(period.Days, out var former)
                ? former.Added < period.Added || former.Removed < period.Removed
                : period.Days.To < firstOpenDay && !(period.Visited!.From < peopleFrom);

        StoredVisitors Merge(VisitedPeriod period, VisitorCounts recount)
        {
            var counts = stored.TryGetValue(period.Days, out var former)
                ? former.Counts.Correct(recount, period.Added - former.Added, period.Removed - former.Removed)
                : recount;
            return new(counts, period.Added, period.Removed);
        }
    }

    /// <summary>Returns today, or the last possible day if the campaign accepts no more scans.</summary>
    private async Task<DateOnly> GetFirstOpenDayAsync(string campaign, CancellationToken cancellationToken)
    {
        if ((await lifecycles.GetAsync(campaign, cancellationToken)).Stage != CampaignStage.Open)
        {
            return DateOnly.MaxValue;
        }

        var now = time.GetUtcNow();
        return (await VisitCalendar.LoadAsync(tables, totals, campaign, new(now, now), cancellationToken)).GetDay(now);
    }
}
