namespace Actors.Permits;

/// <summary>
/// The scheduled jobs for permits. Each job must be idempotent, because it runs again if the process stops before the
/// run is recorded as finished.
/// </summary>
public sealed class PermitJobs(
    IDossierSource source,
    DossierStore dossiers,
    AlertStore alerts,
    PermitStore permits,
    ScheduleRunStore runs,
    DashboardBuilder dashboards,
    IPermitMailer mails,
    IGrainFactory grains,
    WorkCalendar calendar,
    IOptions<PermitOptions> options
)
{
    /// <summary>The job that fetches changed dossiers, which keeps the public validity check up to date.</summary>
    public const string FetchDossiersJob = "validity-checks";

    /// <summary>
    /// The job that deletes expired permits. It also deletes old entries from the validity check log and run history.
    /// </summary>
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
    private static readonly TimeSpan s_runRetention = TimeSpan.FromDays(365);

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

    /// <summary>Returns a job's six-field cron expression, or <see cref="DisabledCron"/> if it is not scheduled.</summary>
    internal string GetCron(string job) =>
        job switch
        {
            FetchDossiersJob when _options is { ChecksEnabled: true, Source: not null } => _options.ChecksCron,
            CleanupJob => _options.CleaningCron,
            EvaluateAlertsJob => _options.AlertsCron,
            MailAlertsJob => _options.AlertMailsCron,
            MonthlyReportsJob => _options.ReportsCron,
            MailDashboardJob => _options.DashboardCron,
            _ => DisabledCron,
        };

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
            FetchDossiersJob => source.SyncAsync(since, cancellationToken),
            CleanupJob => DeleteOldDataAsync(now, cancellationToken),
            EvaluateAlertsJob => EvaluateAlertsAsync(since, cancellationToken),
            MailAlertsJob => MailAlertsAsync(cancellationToken),
            MonthlyReportsJob => MailMonthlyReportsAsync(since, calendar.GetFirstDayOfMonth(now), cancellationToken),
            RecomputeReportsJob => RecomputeAllReportsAsync(calendar.GetFirstDayOfMonth(now), cancellationToken),
            MailDashboardJob => MailDashboardAsync(calendar.GetLocalDate(now), cancellationToken),
            _ => throw new ArgumentOutOfRangeException(nameof(job), job, "There is no such job."),
        };

    private async Task<long> DeleteOldDataAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        var today = calendar.GetLocalDate(now);
        var count = await Tables.DeleteInBatchesAsync(limit =>
            permits.DeleteExpiredAsync(today, limit, cancellationToken)
        );
        await Tables.DeleteInBatchesAsync(limit =>
            permits.DeleteOldLookupsAsync(now - _options.KeepLookups, limit, cancellationToken)
        );
        await Tables.DeleteInBatchesAsync(limit => runs.DeleteOldAsync(now - s_runRetention, limit, cancellationToken));
        return count;
    }

    private async Task<long> EvaluateAlertsAsync(DateTimeOffset? since, CancellationToken cancellationToken)
    {
        await source.SyncAsync(since, cancellationToken);
        return await FanOutAndCountAsync(
            dossiers.ReadKeyPagesAsync(cancellationToken),
            key => grains.GetDossierGrain(key).EvaluateAlertsAsync(),
            cancellationToken
        );
    }

    private Task<long> MailAlertsAsync(CancellationToken cancellationToken) =>
        FanOutAndCountAsync(
            alerts.ReadPagesAsync(new AlertFilter(IsOpen: true, Mail: AlertMail.ToSend), cancellationToken),
            async alert => await grains.GetDossierGrain(alert.Key).MailAlertAsync(alert.Code) is AlertMail.Sent,
            cancellationToken
        );

    private async Task<long> MailMonthlyReportsAsync(
        DateTimeOffset? since,
        DateOnly current,
        CancellationToken cancellationToken
    )
    {
        await source.SyncAsync(since, cancellationToken);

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

    private async Task<long> RecomputeAllReportsAsync(DateOnly current, CancellationToken cancellationToken) =>
        await dossiers.GetEarliestDecisionTimeAsync(cancellationToken) is { } first
            ? await ComputeReportsAsync(
                calendar.GetFirstDayOfMonth(first),
                current,
                sendEmails: false,
                cancellationToken
            )
            : 0;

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
        var counts = await dossiers.CountByGroupAndStateAsync(cancellationToken);
        var groups = counts
            .Select(count => count.Group)
            .Where(group => group.Id.Length > 0)
            .DistinctBy(group => group.Id)
            .ToList();
        var reports = new FanOut(_options.FanOut);
        for (var month = from; month < until; month = month.AddMonths(1))
        {
            var reportMonth = month;
            await reports.RunAsync(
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

        return reports.GetCountOrThrow();
    }

    private async Task<long> MailDashboardAsync(DateOnly today, CancellationToken cancellationToken)
    {
        var dashboard = await dashboards.BuildForWeekBeforeAsync(today, cancellationToken);
        return await mails.SendDashboardAsync(dashboard, cancellationToken) ? dashboard.Groups.Length : 0;
    }

    private async Task<long> FanOutAndCountAsync<T>(
        IAsyncEnumerable<ImmutableArray<T>> pages,
        Func<T, Task<bool>> call,
        CancellationToken cancellationToken
    )
    {
        var calls = new FanOut(_options.FanOut);
        await foreach (var page in pages.WithCancellation(cancellationToken))
        {
            await calls.RunAsync(page, call, cancellationToken);
        }

        return calls.GetCountOrThrow();
    }
}
