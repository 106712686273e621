using System.Collections.Concurrent;

namespace Actors.Tallying.Attendees;

/// <summary>
/// Remembers the visitors of periods that are not stored, until something changes that they depend on.
/// </summary>
/// <remarks>
/// Those are the period's arrivals, and the tickets that have arrived, which decide who is one person.
/// </remarks>
internal sealed class VisitorCountCache(ArrivalStore arrivals, VisitorCounter counter)
{
    private const int MaxPeriods = 1_000;

    private readonly ConcurrentDictionary<(string Campaign, DayRange Days), Entry> _entries = new();

    /// <param name="days">The result of <see cref="ArrivalStore.ListTotalsAsync"/>.</param>
    public async Task<Dictionary<DayRange, VisitorCounts>> CountAsync(
        string campaign,
        ImmutableArray<ArrivalTotal> days,
        IReadOnlyCollection<DayRange> periods,
        CancellationToken cancellationToken
    )
    {
        if (periods.Count == 0)
        {
            return [];
        }

        // The revisions are read before the count, so that a change during it causes another count.
        var ticketChange = await arrivals.FindLastTicketChangeAsync(campaign, cancellationToken);
        Dictionary<DayRange, VisitorCounts> found = [];
        foreach (var period in periods)
        {
            if (_entries.TryGetValue((campaign, period), out var entry) && entry.Revision == GetRevision(period))
            {
                found[period] = entry.Counts;
            }
        }

        var missing = periods.Where(period => !found.ContainsKey(period)).ToList();
        foreach (var (period, counts) in await counter.CountAsync(campaign, missing, cancellationToken))
        {
            if (_entries.Count >= MaxPeriods)
            {
                _entries.Clear();
            }

            _entries[(campaign, period)] = new(GetRevision(period), counts);
            found[period] = counts;
        }

        return found;

        Revision GetRevision(DayRange period) =>
            new(days.Where(day => period.Contains(day.Day)).Sum(day => day.Added + day.Removed), ticketChange);
    }

    /// <param name="ArrivalChanges">How many arrivals were ever added or taken back. It only grows.</param>
    /// <param name="TicketChange">See <see cref="ArrivalStore.FindLastTicketChangeAsync"/>.</param>
    private sealed record Revision(long ArrivalChanges, long? TicketChange);

    private sealed record Entry(Revision Revision, VisitorCounts Counts);
}
