namespace Actors.Permits;

/// <summary>Computes the weekly statistics of each department.</summary>
public sealed class DashboardBuilder(DossierStore dossiers, AlertStore alerts, WorkCalendar calendar)
{
    private const int PeriodDays = 7;

    /// <summary>
    /// Builds the dashboard. It covers the dossiers decided in the seven days before <paramref name="day"/>, and those
    /// that are pending now.
    /// </summary>
    public async Task<Dashboard> BuildForWeekBeforeAsync(DateOnly day, CancellationToken cancellationToken)
    {
        var from = day.AddDays(-PeriodDays);
        var decided = await dossiers.ListDecidedDossiersAsync(
            calendar.GetStartOfDay(from),
            calendar.GetStartOfDay(day),
            cancellationToken
        );
        var durations = decided.ToLookup(
            dossier => dossier.Group.Id,
            dossier => (dossier.ProcessedAt - (dossier.InitiatedAt ?? dossier.ReceivedAt))?.TotalDays ?? 0
        );
        var counts = await dossiers.CountByGroupAndStateAsync(cancellationToken);
        var open = await alerts.CountOpenAsync(cancellationToken);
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
                        return new DepartmentStatistics(
                            group.First().Group,
                            CountInState(group, DossierState.Initiated),
                            CountInState(group, DossierState.Received),
                            days.Length,
                            GetPercentile(days, 0.5),
                            GetPercentile(days, 0.9),
                            open.GetValueOrDefault(group.Key)
                        );
                    }),
            ]
        );
    }

    private static long CountInState(IEnumerable<DossierCount> counts, DossierState state) =>
        counts.Where(count => count.State == state).Sum(count => count.Count);

    /// <summary>Returns the nearest-rank percentile, rounded to one decimal, or null if there are no values.</summary>
    private static double? GetPercentile(double[] sorted, double fraction) =>
        sorted.Length == 0 ? null : Math.Round(sorted[(int)Math.Ceiling(fraction * sorted.Length) - 1], 1);
}
