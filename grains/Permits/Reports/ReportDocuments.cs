namespace Actors.Permits;

/// <summary>Gathers what a monthly workbook and its email show.</summary>
public sealed class ReportDocuments(OverviewBuilder overviews, ReportBuilder builder, DossierLinkProvider linkProvider)
{
    public async Task<ReportDocument> ForDepartmentAsync(MonthlyReport report, CancellationToken cancellationToken)
    {
        var month = FigurePeriod.OfMonth(report.Month);
        var overview = await overviews.BuildAsync(month, report.Group.Id, showsSamples: true, cancellationToken);
        var isRegister = report.Group == ManualPermits.Group;
        overview = overview with { Department = report.Group, HasDossiers = !isRegister, HasRegister = isRegister };
        return new(report, overview, await linkProvider.GetAsync(cancellationToken));
    }

    public async Task<ReportDocument> ForAllDepartmentsAsync(DateOnly month, CancellationToken cancellationToken)
    {
        var overview = await overviews.BuildAsync(
            FigurePeriod.OfMonth(month),
            group: null,
            showsSamples: false,
            cancellationToken
        );
        return new(await builder.BuildTotalAsync(overview, cancellationToken), overview, Links: null);
    }
}

/// <summary>The content of a monthly workbook.</summary>
/// <param name="Links">
/// Builds the links to the refused dossiers. It is null for all departments, so that their workbook names no dossier.
/// </param>
public sealed record ReportDocument(MonthlyReport Report, Overview Overview, DossierLinks? Links);
