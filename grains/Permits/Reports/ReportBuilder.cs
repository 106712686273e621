namespace Actors.Permits;

/// <summary>Counts a month's decisions by kind, length and nationality, as work-in-france's report does.</summary>
public sealed class ReportBuilder(ReportStore reports, WorkCalendar calendar)
{
    /// <summary>Builds a report that is not stored, for the departments that an overview of a month covers.</summary>
    public Task<MonthlyReport> BuildTotalAsync(Overview overview, CancellationToken cancellationToken) =>
        BuildAsync(
            MonthlyReport.AllDepartments,
            overview.Period.From,
            [.. overview.Departments.Select(department => department.Group.Id)],
            cancellationToken
        );

    internal Task<MonthlyReport> BuildAsync(DossierGroup group, DateOnly month, CancellationToken cancellationToken) =>
        BuildAsync(group, month, [group.Id], cancellationToken);

    private static ReportCategory CreateCategory(IEnumerable<ReportedDossier> dossiers) =>
        new(
            [.. dossiers.Select(dossier => dossier.Key)],
            [
                // Count different spellings of a nationality together, and show the most frequent spelling.
                .. dossiers
                    .Select(dossier => dossier.Nationality)
                    .Order(StringComparer.Ordinal)
                    .GroupBy(NameKey.From)
                    .Select(spellings => new NationalityCount(
                        spellings.CountBy(name => name).MaxBy(pair => pair.Value).Key,
                        spellings.Count()
                    ))
                    .OrderByDescending(item => item.Count),
            ]
        );

    private async Task<MonthlyReport> BuildAsync(
        DossierGroup title,
        DateOnly month,
        string[] groups,
        CancellationToken cancellationToken
    )
    {
        var from = calendar.GetStartOfDay(month);
        var until = calendar.GetStartOfDay(month.AddMonths(1));
        var processed = new List<ReportedDossier>();
        foreach (var group in groups)
        {
            processed.AddRange(await reports.ListDecisionsAsync(new(group, month), from, until, cancellationToken));
        }

        var decided = processed.ToLookup(dossier => (dossier.State, dossier.IsLong));
        return new MonthlyReport(
            title,
            month,
            CreateCategory(decided[(DossierState.Closed, true)]),
            CreateCategory(decided[(DossierState.Closed, false)]),
            CreateCategory(decided[(DossierState.Refused, false)]),
            CreateCategory(decided[(DossierState.WithoutContinuation, false)])
        );
    }
}
