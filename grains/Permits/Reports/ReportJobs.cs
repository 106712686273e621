namespace Actors.Permits;

/// <summary>The scheduled jobs that compute and email reports. <see cref="PermitJobs"/> runs them.</summary>
public sealed class ReportJobs(
    DossierSynchronizer synchronizer,
    DossierStore dossiers,
    ReportStore reports,
    OverviewBuilder overviews,
    ReportCorrections corrections,
    IPermitMailer mails,
    IGrainFactory grains,
    WorkCalendar calendar
)
{
    private const int MaxCatchUpMonths = 12;

    internal async Task<JobResult> MailMonthlyReportsAsync(
        DateTimeOffset? since,
        DateOnly current,
        CancellationToken cancellationToken
    )
    {
        var hasAnswered = await synchronizer.TrySyncAsync(cancellationToken);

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

    internal async Task<JobResult> MailDashboardAsync(
        DateTimeOffset? since,
        DateOnly today,
        CancellationToken cancellationToken
    )
    {
        var overview = await overviews.BuildAsync(
            overviews.LastWeek,
            group: null,
            showsSamples: false,
            cancellationToken
        );
        if (!await mails.SendDashboardAsync(overview, cancellationToken))
        {
            return new(Done: 0, RunNote.NoDashboardRecipient);
        }

        // The email's ID is its week, so the queue ignores a repetition on the same day.
        if (since is { } lastRun && calendar.GetLocalDate(lastRun) == today)
        {
            return new(Done: 0, RunNote.DashboardAlreadySent);
        }

        return new(Done: 1);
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
