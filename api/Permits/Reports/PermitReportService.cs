namespace Actors.Api.Permits;

/// <summary>Authorizes access to the departments' statistics and monthly reports.</summary>
internal sealed class PermitReportService(
    IGrainFactory grains,
    ReportStore reports,
    FailedPermitMails failedMails,
    OverviewBuilder overviews,
    ReportDocuments documents,
    WorkCalendar calendar,
    StaffActions actions,
    TimeProvider time
)
{
    /// <summary>Returns the figures of a period that has begun.</summary>
    /// <param name="period">Null for the seven days before today.</param>
    /// <param name="group">A department's ID, or null for the whole office.</param>
    public async Task<Overview> GetOverviewAsync(
        Caller caller,
        FigurePeriod? period,
        string? group,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PermitScopes.Read);
        if (period?.From > calendar.GetLocalDate(time.GetUtcNow()))
        {
            throw ProblemException.ForField("period", Translatable("This period has not begun yet."));
        }

        if (group is not null)
        {
            await FindDepartmentAsync(group, cancellationToken);
        }

        return await overviews.BuildAsync(period ?? overviews.LastWeek, group, showsSamples: true, cancellationToken);
    }

    /// <summary>Returns the departments, and that of the permits which staff have entered, by ID.</summary>
    public async Task<IReadOnlyList<DossierGroup>> ListDepartmentsAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PermitScopes.Read);
        var departments = await reports.ListDepartmentsAsync(cancellationToken);
        return [.. departments.Where(group => group.Id.Length > 0).OrderBy(group => group.Id, StringComparer.Ordinal)];
    }

    /// <summary>
    /// Returns the reports for the months <paramref name="from"/> to <paramref name="until"/>, inclusive.
    /// </summary>
    public async Task<IReadOnlyList<MonthlyReportResponse>> ListReportsAsync(
        Caller caller,
        DateOnly from,
        DateOnly until,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PermitScopes.Read);
        var stored = await reports.ListAsync(from, until, cancellationToken);
        var hasMailFailed = await failedMails.ReadAsync(stored, cancellationToken);
        return [.. stored.Select(report => MonthlyReportResponse.From(report, hasMailFailed(report)))];
    }

    /// <summary>Returns a page of the reports for a range of months, inclusive.</summary>
    /// <param name="group">A department's ID, or null for all departments.</param>
    public async Task<ListPage<MonthlyReportResponse>> SearchReportsAsync(
        Caller caller,
        DateOnly from,
        DateOnly until,
        string? group,
        PageQuery query,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PermitScopes.Read);
        var page = await reports.SearchAsync(from, until, group, query, cancellationToken);
        var hasMailFailed = await failedMails.ReadAsync(page.Items, cancellationToken);
        return page.Select(report => MonthlyReportResponse.From(report, hasMailFailed(report)));
    }

    /// <summary>Returns the report of a past month, as the dossiers are now.</summary>
    /// <param name="group">A department's ID, or null for all departments.</param>
    public async Task<ReportDocument> GetReportAsync(
        Caller caller,
        string? group,
        DateOnly month,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, PermitScopes.Read);
        if (month >= calendar.GetFirstDayOfMonth(time.GetUtcNow()) || month.Year < FigurePeriod.MinYear)
        {
            throw new ProblemException(
                PermitProblems.ReportUnknown,
                Translatable("Reports are available only for months that have ended.")
            );
        }

        await access.RecordReadAsync(PermitAudit.GetReport, subject: $"{month:yyyy-MM}");
        if (group is null)
        {
            return await documents.ForAllDepartmentsAsync(month, cancellationToken);
        }

        // Compute it again, so that its first sheet agrees with the figures on the others.
        var earlier = await reports.ReadAsync(group, month, cancellationToken);
        var department = await FindDepartmentAsync(group, cancellationToken, fallback: earlier?.Report.Group);
        await grains.GetReportGrain(new ReportKey(group, month)).ComputeAsync(department.Label);
        var stored = await reports.ReadAsync(group, month, cancellationToken);
        return await documents.ForDepartmentAsync(stored!.Report, cancellationToken);
    }

    private async Task<DossierGroup> FindDepartmentAsync(
        string group,
        CancellationToken cancellationToken,
        DossierGroup? fallback = null
    )
    {
        var departments = await reports.ListDepartmentsAsync(cancellationToken);
        return departments.FirstOrDefault(candidate => candidate.Id == group)
            ?? fallback
            ?? throw new ProblemException(
                PermitProblems.ReportUnknown,
                Translatable("This department has no dossiers.")
            );
    }
}
