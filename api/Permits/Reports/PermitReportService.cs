namespace Actors.Api.Permits;

/// <summary>Authorizes access to the departments' statistics and monthly reports.</summary>
internal sealed class PermitReportService(
    IGrainFactory grains,
    ReportStore reports,
    DashboardBuilder dashboards,
    WorkCalendar calendar,
    StaffActions actions,
    TimeProvider time
)
{
    /// <summary>Returns the statistics of each department for the last seven days.</summary>
    public async Task<Actors.Permits.Dashboard> GetOverviewAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        return await dashboards.BuildForWeekBeforeAsync(calendar.GetLocalDate(time.GetUtcNow()), cancellationToken);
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
        return [.. stored.Select(MonthlyReportResponse.From)];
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
        return page.Select(MonthlyReportResponse.From);
    }

    /// <summary>Returns the report of a past month, computing it first if it does not exist yet.</summary>
    public async Task<StoredReport> GetReportAsync(
        Caller caller,
        string group,
        DateOnly month,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, PermitScopes.Read);
        if (month >= calendar.GetFirstDayOfMonth(time.GetUtcNow()))
        {
            throw new ProblemException(
                PermitProblems.ReportUnknown,
                Translatable("Reports are available only for months that have ended.")
            );
        }

        await access.RecordReadAsync(PermitAudit.GetReport, subject: $"{month:yyyy-MM}");
        if (await reports.ReadAsync(group, month, cancellationToken) is { } existing)
        {
            return existing;
        }

        var departments = await reports.ListDepartmentsAsync(cancellationToken);
        var department = departments.FirstOrDefault(candidate => candidate.Id == group)
            ?? throw new ProblemException(
                PermitProblems.ReportUnknown,
                Translatable("This department has no dossiers.")
            );
        await grains.GetReportGrain(new ReportKey(group, month)).ComputeAsync(department.Label);
        return (await reports.ReadAsync(group, month, cancellationToken))!;
    }
}
