namespace Actors.Tallying.Attendees;

/// <summary>Fills in the counts of days with expired check-ins, using the visitor counts stored for those days.</summary>
public sealed class BreakdownCompleter(ArrivalStore arrivals, VisitorReader visitors)
{
    public async Task<IReadOnlyList<AttendanceCount>> CompleteAsync(
        string campaign,
        AttendeeFilter filter,
        IReadOnlyList<AttendanceCount> counts,
        CancellationToken cancellationToken
    )
    {
        var completeFrom = await arrivals.FindRowsCompleteFromAsync(campaign, cancellationToken);
        var days = counts.Select(count => count.Day).Where(day => day < completeFrom).Distinct().ToList();
        if (days.Count == 0 || filter.SessionId is not null)
        {
            return counts;
        }

        var totals = await arrivals.ListTotalsAsync(campaign, cancellationToken);
        var periods = days.Select(day => new DayRange(day, day));
        var stored = await visitors.ReadAsync(campaign, totals, periods, cancellationToken);
        return [.. counts.Select(Complete)];

        AttendanceCount Complete(AttendanceCount count)
        {
            var kept = stored.GetValueOrDefault(new(count.Day, count.Day))?.Get(count.Zone, count.Type ?? "");
            if (kept is null || kept.Visitors <= count.Came)
            {
                return count;
            }

            // With sessions, the attendees whose check-in may be gone are already left out of the no-shows.
            var lost = filter.Rules.Event.HasSessions ? 0 : kept.Visitors - count.Came;
            var noShows = Math.Max(0, count.NoShows - lost);
            return count with
            {
                Expected = Math.Max(count.Expected, kept.Visitors + noShows),
                Came = kept.Visitors,
                NoShows = noShows,
            };
        }
    }
}
