namespace Actors.Api.Tallying.Reports;

/// <summary>Reports a campaign's distinct visitors and check-ins by day or month, from its totals.</summary>
internal sealed class VisitService(
    ArrivalStore arrivals,
    VisitorReader visitors,
    RegisterLimiter limiter,
    AttendeeListReader lists
)
{
    private const int MaxTypes = 100;

    public async Task<VisitReport> GetVisitsAsync(
        Caller caller,
        string slug,
        VisitQuery query,
        CancellationToken cancellationToken
    )
    {
        var filter = await lists.CreateFilterAsync(caller, slug, new AttendeeQuery(Zone: query.Zone, Type: query.Type));
        var limits = query.ParseLimits();
        await lists.CatchUpAsync(caller, slug, cancellationToken);
        var all = await arrivals.ListTotalsAsync(slug, cancellationToken);
        var ofZone = all.Where(total => !total.IsEmpty && limits.Contains(total.Day))
            .Where(total => filter.ZoneId is null || total.Zone == filter.ZoneId)
            .ToList();
        var today = new AttendanceRules(filter.Rules, []).GetDay(filter.Now);
        var range = query.ParseRange(ofZone.Count > 0 ? new(ofZone[0].Day, ofZone[^1].Day) : new(today, today));
        var groupBy = query.ParseGroupBy(range);
        var periods = (groupBy == VisitQuery.Month ? range.SplitIntoMonths() : range.SplitIntoDays()).ToList();
        var counts = await limiter.RunAsync(
            () => visitors.ReadAsync(slug, all, [range, .. periods], cancellationToken),
            cancellationToken
        );

        var selected = ofZone.FindAll(total =>
            range.Contains(total.Day) && (filter.Type is null || total.Type == filter.Type)
        );
        var types = selected
            .GroupBy(total => total.Type, StringComparer.Ordinal)
            .Select(type => new TicketTypeVisits(
                type.Key is "" ? null : type.Key,
                counts[range]?.Get(filter.ZoneId, type.Key).Visitors,
                type.Sum(total => total.CheckIns)
            ))
            .OrderByDescending(visits => visits.Visitors ?? visits.Entries)
            .ThenBy(visits => visits.Type, StringComparer.Ordinal);
        return new(
            groupBy,
            Describe(range),
            periods.ConvertAll(Describe),
            [.. types.Take(MaxTypes)],
            counts[range]?.Get(filter.ZoneId, filter.Type).Unidentified ?? 0,
            await arrivals.FindTotalsCompleteFromAsync(slug, cancellationToken)
        );

        PeriodVisits Describe(DayRange days) =>
            new(
                days.From,
                days.To,
                counts[days]?.Get(filter.ZoneId, filter.Type).Visitors,
                selected.Where(total => days.Contains(total.Day)).Sum(total => total.CheckIns)
            );
    }
}
