namespace Actors.Permits;

/// <summary>
/// The scheduled jobs for permits. Each job must be idempotent, because it runs again if the process stops before the
/// run is recorded as finished.
/// </summary>
public sealed class PermitJobs(
    ReportJobs reportJobs,
    PermitReminders reminders,
    InstructorMails instructorMails,
    DossierSynchronizer synchronizer,
    AlertSweep alertSweep,
    AlertStore alerts,
    PermitStore permits,
    IGrainFactory grains,
    WorkCalendar calendar,
    MailServerProvider mailServer,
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

    /// <summary>The job that computes the stored reports again, and emails the decisions that have changed.</summary>
    public const string CorrectReportsJob = "report-corrections";

    /// <summary>
    /// The job that recomputes the reports of all past months without emailing them. It only runs on demand.
    /// </summary>
    public const string RecomputeReportsJob = "all-reports";

    /// <summary>The job that emails the figures of the seven days before it was due.</summary>
    public const string MailDashboardJob = "dashboard";

    /// <summary>The job that emails the holders of permits that expire soon.</summary>
    public const string RemindHoldersJob = "reminders";

    /// <summary>The job that emails instructors the alerts that they have to do.</summary>
    public const string MailInstructorsJob = "instructor-mails";

    /// <summary>The cron value that disables scheduled runs.</summary>
    public const string DisabledCron = "-";

    private readonly PermitOptions _options = options.Value;

    public static ImmutableArray<string> AllJobNames { get; } =
    [
        FetchDossiersJob,
        CleanupJob,
        EvaluateAlertsJob,
        MailAlertsJob,
        MonthlyReportsJob,
        CorrectReportsJob,
        RecomputeReportsJob,
        MailDashboardJob,
        RemindHoldersJob,
        MailInstructorsJob,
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
            CorrectReportsJob => ReportCorrections.Cron,
            MailDashboardJob => _options.DashboardCron,
            RemindHoldersJob when await reminders.IsEnabledAsync(cancellationToken) => PermitReminders.Cron,
            MailInstructorsJob when await instructorMails.IsEnabledAsync(cancellationToken) => InstructorMails.Cron,
            _ => DisabledCron,
        };
    }

    /// <summary>Runs a job once.</summary>
    internal async Task<JobResult> RunAsync(string job, JobTimes times, CancellationToken cancellationToken)
    {
        // After downtime, all jobs are due at once, and these would email what was true before it.
        if (job is MailAlertsJob or CorrectReportsJob or MailDashboardJob or MailInstructorsJob)
        {
            await synchronizer.TrySyncAsync(cancellationToken);
        }

        var now = times.Started;
        var today = calendar.GetLocalDate(now);
        var month = calendar.GetFirstDayOfMonth(now);
        return job switch
        {
            FetchDossiersJob => await FetchDossiersAsync(cancellationToken),
            CleanupJob => new(await DeleteExpiredPermitsAsync(today, cancellationToken)),
            EvaluateAlertsJob => new(await EvaluateAlertsAsync(cancellationToken)),
            MailAlertsJob => CheckMailServer(await MailAlertsAsync(cancellationToken)),
            MonthlyReportsJob => CheckMailServer(
                await reportJobs.MailMonthlyReportsAsync(times, month, cancellationToken)
            ),
            CorrectReportsJob => CheckMailServer(await reportJobs.CorrectReportsAsync(today, cancellationToken)),
            RecomputeReportsJob => await reportJobs.RecomputeAllReportsAsync(month, cancellationToken),
            MailDashboardJob => CheckMailServer(await reportJobs.MailDashboardAsync(times, cancellationToken)),
            RemindHoldersJob => CheckMailServer(await RemindHoldersAsync(now, cancellationToken)),
            MailInstructorsJob => CheckMailServer(await instructorMails.QueueAsync(now, cancellationToken)),
            _ => throw new ArgumentOutOfRangeException(nameof(job), job, "There is no such job."),
        };
    }

    /// <summary>
    /// Emails are queued even without a mail server, so their number alone would look like a delivery.
    /// </summary>
    private JobResult CheckMailServer(JobResult result) =>
        result.Done > 0 && mailServer.Current.Host is null ? result with { Note = RunNote.NoMailServer } : result;

    /// <summary>Only this job fails for unreadable dossiers, so that they do not hold up alerts and reports.</summary>
    private async Task<JobResult> FetchDossiersAsync(CancellationToken cancellationToken)
    {
        if (!await synchronizer.CanSyncAsync(cancellationToken))
        {
            return new(Done: 0, RunNote.NoSource);
        }

        var result = await synchronizer.SyncAsync(cancellationToken);
        if (result.Unreadable > 0)
        {
            throw DossierSourceException.Create(RunError.DossiersUnreadable, $"{result.Unreadable}");
        }

        RunNote? note = result switch
        {
            { HasSkipped: true } => RunNote.RecordsSkipped,
            { HasTestDossiers: true } => RunNote.TestDossiers,
            _ => null,
        };
        return new(result.Changed, note);
    }

    private async Task<JobResult> RemindHoldersAsync(DateTimeOffset now, CancellationToken cancellationToken) =>
        await reminders.IsEnabledAsync(cancellationToken)
            ? new(await reminders.QueueDueAsync(now, cancellationToken))
            : new(Done: 0, RunNote.RemindersOff);

    private async Task<long> DeleteExpiredPermitsAsync(DateOnly today, CancellationToken cancellationToken) =>
        await Tables.DeleteInBatchesAsync(limit => permits.DeleteExpiredAsync(today, limit, cancellationToken));

    private async Task<long> EvaluateAlertsAsync(CancellationToken cancellationToken)
    {
        await synchronizer.SyncAsync(cancellationToken);
        return await alertSweep.RunAsync(cancellationToken);
    }

    private async Task<JobResult> MailAlertsAsync(CancellationToken cancellationToken)
    {
        RunNote? note = null;
        var sent = await KeysetPaging.FanOutAsync(
            alerts.ReadPagesAsync(new AlertFilter(IsOpen: true, Mail: AlertMail.ToSend), cancellationToken),
            FanOut.DefaultLimit,
            async alert =>
            {
                var mail = await grains.GetDossierGrain(alert.Key).MailAlertAsync(alert.Code);
                if (mail is AlertMail.Blocked)
                {
                    note = RunNote.AlertMailsBlocked;
                }

                return mail is AlertMail.Sent;
            },
            cancellationToken
        );
        return new(sent, note);
    }
}
