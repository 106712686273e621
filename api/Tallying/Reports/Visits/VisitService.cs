namespace Actors.Api.Tallying.Reports;

/// <summary>Reports a campaign's distinct visitors and check-ins by day or month, from its register.</summary>
internal sealed class VisitService(RegisterReader registers, RegisterLimiter limiter, AttendeeListReader lists)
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
        return await limiter.RunAsync(
            async () =>
            {
                var register = await registers.ReadArrivalsAsync(
                    slug,
                    filter.Rules,
                    limits,
                    filter.ZoneId,
                    cancellationToken
                );
                return CreateReport(register, query, filter);
            },
            cancellationToken
        );
    }

    private static VisitReport CreateReport(Register register, VisitQuery query, AttendeeFilter filter)
    {
        var days = register.Dates.Where(date => register.CountArrived(date) > 0).Select(date => date.Day).ToList();
        var today = register.Rules.GetDay(filter.Now);
        var range = query.ParseRange(days.Count > 0 ? new(days[0], days[^1]) : new(today, today));
        var groupBy = query.ParseGroupBy(range);
        var periods = (groupBy == VisitQuery.Month ? range.SplitIntoMonths() : range.SplitIntoDays()).ToList();
        var periodsByDay = periods
            .SelectMany(period => period.SplitIntoDays(), (period, day) => (day.From, period))
            .ToDictionary();

        var total = new VisitCounter();
        var byPeriod = periods.ToDictionary(period => period, _ => new VisitCounter());
        var byType = new Dictionary<string, VisitCounter>(StringComparer.Ordinal);
        var unidentified = new VisitCounter();
        foreach (var person in register.People)
        {
            foreach (var ticket in person.Tickets.Where(ticket => filter.Type is null || ticket.Type == filter.Type))
            {
                foreach (var mark in ticket.Marks.Where(mark => range.Contains(mark.Date.Day)))
                {
                    total.Add(person, mark);
                    byPeriod[periodsByDay[mark.Date.Day]].Add(person, mark);
                    GetTypeCounter(ticket.Type ?? "").Add(person, mark);
                    if (person.IsUnidentified)
                    {
                        unidentified.Add(person, mark);
                    }
                }
            }
        }

        var types = byType
            .Select(pair => new TicketTypeVisits(
                pair.Key is "" ? null : pair.Key,
                pair.Value.Visitors,
                pair.Value.Entries
            ))
            .OrderByDescending(visits => visits.Visitors)
            .ThenBy(visits => visits.Type, StringComparer.Ordinal);
        return new(
            groupBy,
            total.ToVisits(range),
            periods.ConvertAll(period => byPeriod[period].ToVisits(period)),
            [.. types.Take(MaxTypes)],
            unidentified.Visitors
        );

        VisitCounter GetTypeCounter(string type)
        {
            if (!byType.TryGetValue(type, out var counter))
            {
                counter = new();
                byType[type] = counter;
            }

            return counter;
        }
    }

    /// <summary>Counts each person once. All marks of one person must be added before those of the next.</summary>
    private sealed class VisitCounter
    {
        private RegisterPerson? _last;

        public long Visitors { get; private set; }

        public long Entries { get; private set; }

        public void Add(RegisterPerson person, AttendanceMark mark)
        {
            Visitors += person == _last ? 0 : 1;
            Entries += mark.Entries;
            _last = person;
        }

        public PeriodVisits ToVisits(DayRange days) => new(days.From, days.To, Visitors, Entries);
    }
}
