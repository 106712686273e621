namespace Actors.Permits;

/// <summary>
/// The scheduled jobs for permits. Each job must be idempotent, because it runs again if the process stops before the
/// run is recorded as finished.
/// </summary>
public sealed class PermitJobs(
    DossierSynchronizer synchronizer,
    DossierStore dossiers,
    AlertStore alerts,
    PermitStore permits,
    ReportStore reports,
    DashboardBuilder dashboards,
    IPermitMailer mails,
    IGrainFactory grains,
    WorkCalendar calendar,
    IOptions<PermitOptions> options
)
{
    /// <summary>The job that fetches changed dossiers, which keeps the public validity check up to date.</summary>
    public const string FetchDossiersJob = "validity-checks";

    /// <summary>The job that removes permits from the public validity check after their last day.</summary>
    public const string CleanupJob = "validity-cleaning";

    /// <summary>The job that fetches changed dossiers and then re-evaluates the alerts of all dossiers.</summary>
    public const string EvaluateAlertsJob = "alerts";

    /// <summary>The job that sends pending alert emails.</summary>
    public const string MailAlertsJob = "alert-mails";

    /// <summary>
    /// The job that computes and emails the monthly reports. It covers the previous month, and any earlier months that
    /// ended since its last successful run.
    /// </summary>
    public const string MonthlyReportsJob = "monthly-reports";

    /// <summary>
    /// The job that recomputes the reports of all past months without emailing them. It only runs on demand.
    /// </summary>
    public const string RecomputeReportsJob = "all-reports";

    /// <summary>The job that emails the department statistics of the previous seven days.</summary>
    public const string MailDashboardJob = "dashboard";

    /// <summary>The cron value that disables scheduled runs.</summary>
    public const string DisabledCron = "-";

    private const int MaxCatchUpMonths = 12;

    private readonly PermitOptions _options = options.Value;

    public static ImmutableArray<string> AllJobNames { get; } =
    [
        FetchDossiersJob,
        CleanupJob,
        EvaluateAlertsJob,
        MailAlertsJob,
        MonthlyReportsJob,
        RecomputeReportsJob,
        MailDashboardJob,
    ];

    /// <summary>Returns a job's cron expression, or <see cref="DisabledCron"/> if it is not scheduled.</summary>
    internal async Task<string> GetCronAsync(string job, CancellationToken cancellationToken)
    {
        if (job is FetchDossiersJob)
        {
            var isScheduled = _options.ChecksEnabled && await synchronizer.HasSourceAsync(cancellationToken);
            return isScheduled ? _options.ChecksCron : DisabledCron;
        }

        return job switch
        {
            CleanupJob => _options.CleaningCron,
            EvaluateAlertsJob => _options.AlertsCron,
            MailAlertsJob => _options.AlertMailsCron,
            MonthlyReportsJob => _options.ReportsCron,
            MailDashboardJob => _options.DashboardCron,
            _ => DisabledCron,
        };
    }

    /// <summary>Runs a job once.</summary>
    /// <param name="since">When the last successful run started, or null if there was none.</param>
    /// <param name="now">When this run started.</param>
    /// <returns>The number of items that were changed or sent.</returns>
    internal Task<long> RunAsync(
        string job,
        DateTimeOffset? since,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        job switch
        {
            FetchDossiersJob => FetchDossiersAsync(cancellationToken),
            CleanupJob => DeleteExpiredPermitsAsync(calendar.GetLocalDate(now), cancellationToken),
            EvaluateAlertsJob => EvaluateAlertsAsync(cancellationToken),
            MailAlertsJob => MailAlertsAsync(cancellationToken),
            MonthlyReportsJob => MailMonthlyReportsAsync(since, calendar.GetFirstDayOfMonth(now), cancellationToken),
            RecomputeReportsJob => RecomputeAllReportsAsync(calendar.GetFirstDayOfMonth(now), cancellationToken),
            MailDashboardJob => MailDashboardAsync(calendar.GetLocalDate(now), cancellationToken),
            _ => throw new ArgumentOutOfRangeException(nameof(job), job, "There is no such job."),
        };

    /// <summary>Only this job fails for unreadable dossiers, so that they do not hold up alerts and reports.</summary>
    private async Task<long> FetchDossiersAsync(CancellationToken cancellationToken)
    {
        var result = await synchronizer.SyncAsync(cancellationToken);
        return result.Unreadable == 0
            ? result.Changed
            : throw DossierSourceException.Create(RunError.DossiersUnreadable, $"{result.Unreadable}");
    }

    private async Task<long> DeleteExpiredPermitsAsync(DateOnly today, CancellationToken cancellationToken) =>
        await Tables.DeleteInBatchesAsync(limit => permits.DeleteExpiredAsync(today, limit, cancellationToken));

    private async Task<long> EvaluateAlertsAsync(CancellationToken cancellationToken)
    {
        await synchronizer.SyncAsync(cancellationToken);
        return await KeysetPaging.FanOutAsync(
            dossiers.ReadKeyPagesAsync(cancellationToken),
            FanOut.DefaultLimit,
            key => grains.GetDossierGrain(key).EvaluateAlertsAsync(),
            cancellationToken
        );
    }

    private Task<long> MailAlertsAsync(CancellationToken cancellationToken) =>
        KeysetPaging.FanOutAsync(
            alerts.ReadPagesAsync(new AlertFilter(IsOpen: true, Mail: AlertMail.ToSend), cancellationToken),
            FanOut.DefaultLimit,
            async alert => await grains.GetDossierGrain(alert.Key).MailAlertAsync(alert.Code) is AlertMail.Sent,
            cancellationToken
        );

    private async Task<long> MailMonthlyReportsAsync(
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

    private async Task<long> RecomputeAllReportsAsync(DateOnly current, CancellationToken cancellationToken)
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
        var groups = departments.Where(group => group.Id.Length > 0).ToList();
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

    private async Task<long> MailDashboardAsync(DateOnly today, CancellationToken cancellationToken)
    {
        var dashboard = await dashboards.BuildForWeekBeforeAsync(today, cancellationToken);
        return await mails.SendDashboardAsync(dashboard, cancellationToken) ? dashboard.Groups.Length : 0;
    }
}
