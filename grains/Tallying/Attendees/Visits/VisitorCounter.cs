namespace Actors.Tallying.Attendees;

/// <summary>Counts distinct visitors from the remaining arrivals. Tickets are one person as in the register.</summary>
public sealed class VisitorCounter(ArrivalStore arrivals, RegisterStore tickets)
{
    /// <summary>Counts several periods, and reads the days from the first to the last of them once.</summary>
    internal async Task<Dictionary<DayRange, VisitorCounts>> CountAsync(
        string campaign,
        IReadOnlyCollection<DayRange> periods,
        CancellationToken cancellationToken
    )
    {
        if (periods.Count == 0)
        {
            return [];
        }

        var span = new DayRange(periods.Min(period => period.From), periods.Max(period => period.To));
        List<Arrival> found = [];
        Dictionary<Guid, RegisterTicket> holders = [];
        await foreach (var page in arrivals.ReadAsync(campaign, span, cancellationToken))
        {
            found.AddRange(page);
            var unknown = page.Select(arrival => arrival.Certificate).Where(id => !holders.ContainsKey(id)).Distinct();
            foreach (var (certificate, ticket) in await tickets.FindHoldersAsync(campaign, unknown, cancellationToken))
            {
                holders[certificate] = ticket;
            }
        }

        var people = AttendanceRules
            .GroupByPerson(holders.Values.DistinctBy(ticket => ticket.HolderId))
            .Select(group => new RegisterPerson(group))
            .SelectMany(person => person.Tickets, (person, ticket) => (ticket.HolderId, person))
            .ToDictionary();
        var days = found
            .Where(arrival => holders.ContainsKey(arrival.Certificate))
            .ToLookup(arrival => arrival.Day, arrival => (people[holders[arrival.Certificate].HolderId], arrival));
        return periods
            .Distinct()
            .ToDictionary(
                period => period,
                period => VisitorCounts.Count(days.Where(day => period.Contains(day.Key)).SelectMany(day => day))
            );
    }
}
