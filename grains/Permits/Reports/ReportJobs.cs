namespace Actors.Permits;

/// <summary>The scheduled jobs that compute and email reports. <see cref="PermitJobs"/> runs them.</summary>
public sealed class ReportJobs(
    DossierSynchronizer synchronizer,
    DossierStore dossiers,
    ReportStore reports,
    DashboardBuilder dashboards,
    IPermitMailer mails,
    IGrainFactory grains,
    WorkCalendar calendar
)
{
    private const int MaxCatchUpMonths = 12;

    public async Task<long> MailMonthlyReportsAsync(
        DateTimeOffset? since,
        DateOnly current,
        CancellationToken cancellationToken
    )
    {
        await synchronizer.SyncAsync(cancellationToken);

        // Report the months from the last successful run up to last month, at most 12. Always include last month, even
        // if it was already reported, because its dossiers may have been corrected since.
        var previous = current.AddMonths(-1);
        var oldest = current.AddMonths(-MaxCatchUpMonths);
        var from = since is { } lastRun ? calendar.GetFirstDayOfMonth(lastRun) : previous;
        if (from < oldest)
        {
            from = oldest;
        }
        else if (from > previous)
        {
            from = previous;
        }

        return await ComputeReportsAsync(from, current, sendEmails: true, cancellationToken);
    }

    public async Task<long> RecomputeAllReportsAsync(DateOnly current, CancellationToken cancellationToken)
    {
        var from = await reports.FindEarliestRemovedMonthAsync(cancellationToken) ?? current;
        if (
            await dossiers.GetEarliestDecisionTimeAsync(cancellationToken) is { } first
            && calendar.GetFirstDayOfMonth(first) < from
        )
        {
            from = calendar.GetFirstDayOfMonth(first);
        }

        return await ComputeReportsAsync(from, current, sendEmails: false, cancellationToken);
    }

    public async Task<long> MailDashboardAsync(DateOnly today, CancellationToken cancellationToken)
    {
        var dashboard = await dashboards.BuildForWeekBeforeAsync(today, cancellationToken);
        dashboard = dashboard with { Groups = dashboard.Groups.RemoveAll(row => SampleIds.IsSample(row.Group.Id)) };
        return await mails.SendDashboardAsync(dashboard, cancellationToken) ? dashboard.Groups.Length : 0;
    }

    /// <summary>
    /// Computes the reports of all departments for each month from <paramref name="from"/> (inclusive) to
    /// <paramref name="until"/> (exclusive).
    /// </summary>
    /// <returns>The number of reports that were emailed, or that were computed if emailing is turned off.</returns>
    private async Task<long> ComputeReportsAsync(
        DateOnly from,
        DateOnly until,
        bool sendEmails,
        CancellationToken cancellationToken
    )
    {
        var departments = await reports.ListDepartmentsAsync(cancellationToken);
        var groups = departments.Where(group => group.Id.Length > 0 && !SampleIds.IsSample(group.Id)).ToList();
        var calls = new FanOut(FanOut.DefaultLimit);
        for (var month = from; month < until; month = month.AddMonths(1))
        {
            var reportMonth = month;
            await calls.RunAsync(
                groups,
                async group =>
                {
                    var report = grains.GetReportGrain(new ReportKey(group.Id, reportMonth));
                    await report.ComputeAsync(group.Label);
                    return !sendEmails || await report.MailAsync() is { MailedAt: not null };
                },
                cancellationToken
            );
        }

        return calls.GetCountOrThrow();
    }
}
