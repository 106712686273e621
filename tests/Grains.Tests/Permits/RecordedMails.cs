namespace Actors.Grains.Tests.Permits;

/// <summary>
/// Records mails instead of sending them, deduplicated by ID as in the real queue. Each kind of mail has its own list,
/// so that a test can ignore mails from unrelated scheduled jobs.
/// </summary>
internal sealed class RecordedMails : IPermitMails
{
    private readonly HashSet<string> _alerts = new(StringComparer.Ordinal);
    private readonly HashSet<string> _reports = new(StringComparer.Ordinal);
    private readonly HashSet<string> _dashboards = new(StringComparer.Ordinal);

    /// <summary>Called with the mail ID before a mail is recorded.</summary>
    public Action<string> OnMail { get; set; } = _ => { };

    public IReadOnlyCollection<string> Alerts => Read(_alerts);

    public IReadOnlyCollection<string> Reports => Read(_reports);

    public ValueTask<bool> SendAlertAsync(Dossier dossier, PermitAlert alert, CancellationToken cancellationToken) =>
        Send(_alerts, $"{alert.Key} {(int)alert.Code} {alert.OpenedAt:O}");

    public ValueTask<bool> SendReportAsync(StoredReport report, CancellationToken cancellationToken) =>
        Send(_reports, $"{report.Report.Group.Id} {report.Report.Month:yyyy-MM} {report.Revision}");

    public ValueTask<bool> SendDashboardAsync(Dashboard dashboard, CancellationToken cancellationToken) =>
        Send(_dashboards, $"{dashboard.From:yyyy-MM-dd}");

    private static string[] Read(HashSet<string> ids)
    {
        lock (ids)
        {
            return [.. ids.Order(StringComparer.Ordinal)];
        }
    }

    private ValueTask<bool> Send(HashSet<string> ids, string id)
    {
        OnMail(id);
        lock (ids)
        {
            ids.Add(id);
        }

        return ValueTask.FromResult(true);
    }
}
