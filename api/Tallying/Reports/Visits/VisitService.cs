namespace Actors.Api.Tallying.Reports;

/// <summary>Reports a campaign's distinct visitors and check-ins by day or month.</summary>
internal sealed class VisitService(VisitStore store, AttendeeListReader lists)
{
    private const int MaxTypes = 100;

    private static readonly TimeSpan s_largeReportLifetime = TimeSpan.FromSeconds(30);

    public async Task<VisitReport> GetVisitsAsync(
        Caller caller,
        string slug,
        VisitQuery query,
        CancellationToken cancellationToken
    )
    {
        var filter = await lists.CreateFilterAsync(caller, slug, new AttendeeQuery(Zone: query.Zone, Type: query.Type));
        return await lists.ReadCachedAsync<VisitReport>(
            caller,
            slug,
            query,
            report => PollLifetimes.GetLifetime(report.Total.Entries, s_largeReportLifetime),
            cancel => CreateReportAsync(slug, query, filter, cancel),
            cancellationToken
        );
    }

    private static PeriodVisits Sum(DayRange days, IReadOnlyList<TicketTypeVisits> types) =>
        new(days.From, days.To, types.Sum(type => type.Visitors), types.Sum(type => type.Entries));

    private async Task<VisitReport> CreateReportAsync(
        string slug,
        VisitQuery query,
        AttendeeFilter filter,
        CancellationToken cancellationToken
    )
    {
        var today = ZoneDays.GetDay(filter.Rules, filter.Rules.Zones[0], filter.Now);
        var visited = await store.FindRangeAsync(slug, filter, cancellationToken);
        var range = query.ParseRange(visited ?? new DayRange(today, today));
        var groupBy = query.ParseGroupBy(range);
        var periods = new List<PeriodVisits>();
        foreach (var days in groupBy == VisitQuery.Month ? range.SplitIntoMonths() : range.SplitIntoDays())
        {
            periods.Add(Sum(days, await store.CountAsync(slug, filter, days, cancellationToken)));
        }

        var types = await store.CountAsync(slug, filter, range, cancellationToken);
        return new VisitReport(groupBy, Sum(range, types), periods, [.. types.Take(MaxTypes)]);
    }
}
