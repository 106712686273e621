namespace Actors.Permits;

/// <summary>What runs on a schedule. A job may be done twice: a process can end between the work and the note that it is done.</summary>
internal sealed class PermitJobs(
    IDossierSource source,
    DossierStore dossiers,
    AlertStore alerts,
    PermitStore permits,
    RunStore runs,
    Dashboards dashboards,
    IPermitMails mails,
    IGrainFactory grains,
    WorkCalendar calendar,
    IOptions<PermitOptions> options
)
{
    /// <summary>Fetches the dossiers that changed, and with them what the public may check.</summary>
    public const string Checks = "validity-checks";

    /// <summary>Deletes permits that are over from what the public may check, and old notes of checks and runs.</summary>
    public const string Cleaning = "validity-cleaning";

    /// <summary>Fetches what changed, and has every dossier looked at.</summary>
    public const string Alerts = "alerts";

    public const string AlertMails = "alert-mails";

    /// <summary>Makes and mails the reports of the months that ended since it ran last, or of the last month.</summary>
    public const string Reports = "monthly-reports";

    /// <summary>Makes the reports of all months anew, from the first in which something was decided; mails none. Asked for by the staff only.</summary>
    public const string AllReports = "all-reports";

    /// <summary>Mails how the departments did in the seven days before.</summary>
    public const string Dashboard = "dashboard";

    /// <summary>The cron expression of what does not run by itself.</summary>
    public const string Never = "-";

    private const int MostMonths = 12;
    private static readonly TimeSpan KeepRuns = TimeSpan.FromDays(365);

    private readonly PermitOptions _options = options.Value;

    public static ImmutableArray<string> All { get; } =
    [Checks, Cleaning, Alerts, AlertMails, Reports, AllReports, Dashboard];

    /// <summary>When a job runs: seconds, minutes, hours, days, months, days of the week; <c>-</c> for never.</summary>
    public string CronOf(string job) =>
        job switch
        {
            Checks when _options is { ChecksEnabled: true, Source: not null } => _options.ChecksCron,
            Cleaning => _options.CleaningCron,
            Alerts => _options.AlertsCron,
            AlertMails => _options.AlertMailsCron,
            Reports => _options.ReportsCron,
            Dashboard => _options.DashboardCron,
            _ => Never,
        };

    /// <param name="since">Up to when it was done, or null when it never was.</param>
    /// <param name="now">Up to when it is to be done.</param>
    /// <returns>How many things it did.</returns>
    public Task<long> RunAsync(
        string job,
        DateTimeOffset? since,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        job switch
        {
            Checks => source.SyncAsync(since, cancellationToken),
            Cleaning => CleanAsync(now, cancellationToken),
            Alerts => LookAsync(since, cancellationToken),
            AlertMails => MailAlertsAsync(cancellationToken),
            Reports => ReportAsync(since, calendar.MonthOf(now), cancellationToken),
            AllReports => ReportAllAsync(calendar.MonthOf(now), cancellationToken),
            Dashboard => MailDashboardAsync(calendar.DayOf(now), cancellationToken),
            _ => throw new ArgumentOutOfRangeException(nameof(job), job, "There is no such job."),
        };

    private async Task<long> CleanAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        var today = calendar.DayOf(now);
        var count = await Tables.DeleteInStepsAsync(limit => permits.DeleteAsync(today, limit, cancellationToken));
        await Tables.DeleteInStepsAsync(limit =>
            permits.DeleteLookupsAsync(now - _options.KeepLookups, limit, cancellationToken)
        );
        await Tables.DeleteInStepsAsync(limit => runs.DeleteAsync(now - KeepRuns, limit, cancellationToken));
        return count;
    }

    private async Task<long> LookAsync(DateTimeOffset? since, CancellationToken cancellationToken)
    {
        await source.SyncAsync(since, cancellationToken);
        return await EachAsync(
            dossiers.KeyPagesAsync(cancellationToken),
            key => grains.GetDossierGrain(key).WakeAsync(),
            cancellationToken
        );
    }

    private Task<long> MailAlertsAsync(CancellationToken cancellationToken) =>
        EachAsync(
            alerts.PagesAsync(new AlertFilter(IsOpen: true, Mail: AlertMail.ToSend), cancellationToken),
            async alert => await grains.GetDossierGrain(alert.Key).MailAlertAsync(alert.Code) is AlertMail.Sent,
            cancellationToken
        );

    private async Task<long> ReportAsync(DateTimeOffset? since, DateOnly current, CancellationToken cancellationToken)
    {
        await source.SyncAsync(since, cancellationToken);

        // the month in which it ran last had not ended then; the last month always counts, since dossiers may have been corrected
        var (last, oldest) = (current.AddMonths(-1), current.AddMonths(-MostMonths));
        var missed = since is { } time ? calendar.MonthOf(time) : last;
        return await MakeReportsAsync(
            missed < oldest ? oldest
                : missed > last ? last
                : missed,
            current,
            isMailed: true,
            cancellationToken
        );
    }

    private async Task<long> ReportAllAsync(DateOnly current, CancellationToken cancellationToken) =>
        await dossiers.FirstProcessedAsync(cancellationToken) is { } first
            ? await MakeReportsAsync(calendar.MonthOf(first), current, isMailed: false, cancellationToken)
            : 0;

    /// <summary>Makes the reports of all departments, month by month; how many were made, or mailed.</summary>
    private async Task<long> MakeReportsAsync(
        DateOnly from,
        DateOnly until,
        bool isMailed,
        CancellationToken cancellationToken
    )
    {
        var counts = await dossiers.CountAsync(cancellationToken);
        var groups = counts
            .Select(count => count.Group)
            .Where(group => group.Id.Length > 0)
            .DistinctBy(group => group.Id)
            .ToList();
        var reports = new FanOut(_options.FanOut);
        for (var month = from; month < until; month = month.AddMonths(1))
        {
            var key = month;
            await reports.RunAsync(
                groups,
                async group =>
                {
                    var report = grains.GetReportGrain(new ReportKey(group.Id, key));
                    await report.ComputeAsync(group.Label);
                    return !isMailed || await report.MailAsync() is { MailedAt: not null };
                },
                cancellationToken
            );
        }

        return reports.End();
    }

    private async Task<long> MailDashboardAsync(DateOnly today, CancellationToken cancellationToken)
    {
        var dashboard = await dashboards.OfWeekBeforeAsync(today, cancellationToken);
        return await mails.SendDashboardAsync(dashboard, cancellationToken) ? dashboard.Groups.Length : 0;
    }

    private async Task<long> EachAsync<T>(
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

        return calls.End();
    }
}
