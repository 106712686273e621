namespace Actors.Permits;

/// <summary>The scheduled jobs that compute and email reports. <see cref="PermitJobs"/> runs them.</summary>
public sealed class ReportJobs(
    DossierSynchronizer synchronizer,
    DossierQueries dossiers,
    ReportStore reports,
    OverviewBuilder overviews,
    ReportCorrections corrections,
    IPermitMailer mails,
    IGrainFactory grains,
    WorkCalendar calendar
)
{
    private const int MaxCatchUpMonths = 12;
    private const int MaxCatchUpDashboards = 8;

    internal async Task<JobResult> MailMonthlyReportsAsync(
        JobTimes times,
        DateOnly current,
        CancellationToken cancellationToken
    )
    {
        var hasAnswered = await synchronizer.TrySyncAsync(cancellationToken);

        // Report the months from the last successful run up to last month, at most 12. Always include the month that
        // was due, even if it was already reported, because its dossiers may have been corrected since.
        var previous = current.AddMonths(-1);
        var due = calendar.GetFirstDayOfMonth(times.Due[0]).AddMonths(-1);
        var unreported = times.LastSuccess is { } lastRun ? calendar.GetFirstDayOfMonth(lastRun) : due;
        var from = new[] { new[] { due, unreported }.Min(), current.AddMonths(-MaxCatchUpMonths) }.Max();

        var result = await ComputeReportsAsync(from, current, sendEmails: true, cancellationToken);
        var stored = await reports.ListAsync(from, previous, cancellationToken);
        var mailed = stored.Where(report => report.MailedAt is not null).ToList();
        await corrections.RecordAsync(mailed.ConvertAll(report => report.Report), current, cancellationToken);
        foreach (
            var month in mailed
                .Where(report => report.Report.Group != ManualPermits.Group)
                .GroupBy(report => report.Report.Month)
        )
        {
            if (month.Count() > 1)
            {
                await mails.SendTotalReportAsync(month.Key, month.Sum(report => report.Revision), cancellationToken);
            }
        }

        return hasAnswered ? result : result with { Note = result.Note ?? RunNote.SourceUnavailable };
    }

    internal Task<JobResult> CorrectReportsAsync(DateOnly today, CancellationToken cancellationToken) =>
        corrections.CorrectAsync(today, cancellationToken);

    internal async Task<JobResult> RecomputeAllReportsAsync(DateOnly current, CancellationToken cancellationToken)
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

    /// <summary>Emails the figures of each week that was due, however late the run is.</summary>
    internal async Task<JobResult> MailDashboardAsync(JobTimes times, CancellationToken cancellationToken)
    {
        var weeks = times.Due.TakeLast(MaxCatchUpDashboards).Select(overviews.GetWeekBefore).ToList();
        foreach (var week in weeks)
        {
            var overview = await overviews.BuildAsync(week, group: null, showsSamples: false, cancellationToken);
            if (!await mails.SendDashboardAsync(overview, cancellationToken))
            {
                return new(Done: 0, RunNote.NoDashboardRecipient);
            }
        }

        // The email's ID is its week, so the queue ignores a repetition.
        var sent = weeks.Count(week => times.LastDue is not { } last || week != overviews.GetWeekBefore(last));
        return new(sent, sent == 0 ? RunNote.DashboardAlreadySent : null);
    }

    /// <summary>
    /// Computes the reports of all departments for each month from <paramref name="from"/> (inclusive) to
    /// <paramref name="until"/> (exclusive).
    /// </summary>
    /// <returns>The number of reports that this call emailed, or that it computed if emailing is turned off.</returns>
    private async Task<JobResult> ComputeReportsAsync(
        DateOnly from,
        DateOnly until,
        bool sendEmails,
        CancellationToken cancellationToken
    )
    {
        var departments = await reports.ListDepartmentsAsync(cancellationToken);
        var groups = departments.Where(group => group.Id.Length > 0 && !SampleIds.IsSample(group.Id)).ToList();
        var lacksRecipient = false;
        var calls = new FanOut(FanOut.DefaultLimit);
        for (var month = from; month < until; month = month.AddMonths(1))
        {
            var reportMonth = month;
            await calls.RunAsync(
                groups,
                async group =>
                {
                    var report = grains.GetReportGrain(new ReportKey(group.Id, reportMonth));
                    var computed = await report.ComputeAsync(group.Label);
                    if (!sendEmails)
                    {
                        return true;
                    }

                    if (await report.MailAsync() is { MailedAt: null })
                    {
                        lacksRecipient = true;
                        return false;
                    }

                    return computed.MailedAt is null;
                },
                cancellationToken
            );
        }

        return new(calls.GetCountOrThrow(), lacksRecipient ? RunNote.NoReportRecipient : null);
    }
}
