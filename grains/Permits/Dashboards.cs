namespace Actors.Permits;

/// <summary>How the departments do.</summary>
internal sealed class Dashboards(DossierStore dossiers, AlertStore alerts, WorkCalendar calendar)
{
    private const int Days = 7;

    /// <summary>The seven days before a day, and what is open now.</summary>
    public async Task<Dashboard> OfWeekBeforeAsync(DateOnly day, CancellationToken cancellationToken)
    {
        var from = day.AddDays(-Days);
        var decided = await dossiers.ProcessedAsync(
            group: null,
            calendar.StartOf(from),
            calendar.StartOf(day),
            cancellationToken
        );
        var durations = decided.ToLookup(
            found => found.Group.Id,
            found => (found.ProcessedAt - (found.InitiatedAt ?? found.ReceivedAt))?.TotalDays ?? 0
        );
        var counts = await dossiers.CountAsync(cancellationToken);
        var open = await alerts.CountAsync(cancellationToken);
        return new Dashboard(
            from,
            day.AddDays(-1),
            [
                .. counts
                    .GroupBy(count => count.Group.Id)
                    .OrderBy(group => group.Key, StringComparer.Ordinal)
                    .Select(group =>
                    {
                        double[] days = [.. durations[group.Key].Order()];
                        return new GroupDashboard(
                            group.First().Group,
                            Count(group, DossierState.Initiated),
                            Count(group, DossierState.Received),
                            days.Length,
                            At(days, 0.5),
                            At(days, 0.9),
                            open.GetValueOrDefault(group.Key)
                        );
                    }),
            ]
        );
    }

    private static long Count(IEnumerable<DossierCount> counts, DossierState state) =>
        counts.Where(count => count.State == state).Sum(count => count.Count);

    /// <summary>The value that this part of all is not above (nearest rank).</summary>
    private static double? At(double[] sorted, double part) =>
        sorted.Length == 0 ? null : Math.Round(sorted[(int)Math.Ceiling(part * sorted.Length) - 1], 1);
}

internal sealed record Dashboard(DateOnly From, DateOnly To, ImmutableArray<GroupDashboard> Groups);

/// <summary>How a department does.</summary>
/// <param name="MedianDays">Half of those took at most so many days from being handed in, or null when there are none.</param>
/// <param name="NinetiethDays">Nine of ten of those took at most so many days, or null.</param>
internal sealed record GroupDashboard(
    DossierGroup Group,
    long Initiated,
    long Received,
    int Decided,
    double? MedianDays,
    double? NinetiethDays,
    long OpenAlerts
);
