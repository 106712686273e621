namespace Actors.Permits.Tests.Grains;

/// <summary>
/// Records mails instead of sending them, deduplicated by ID as in the real queue. Each kind of mail has its own list,
/// so that a test can ignore mails from unrelated scheduled jobs.
/// </summary>
internal sealed class RecordedMails : IPermitMailer
{
    private readonly HashSet<string> _alertMailIds = new(StringComparer.Ordinal);
    private readonly HashSet<string> _reportMailIds = new(StringComparer.Ordinal);
    private readonly HashSet<string> _totalMailIds = new(StringComparer.Ordinal);
    private readonly HashSet<string> _correctionMailIds = new(StringComparer.Ordinal);
    private readonly HashSet<string> _dashboardMailIds = new(StringComparer.Ordinal);

    /// <summary>Called with the mail ID before a mail is recorded.</summary>
    public Action<string> OnMail { get; set; } = _ => { };

    public IReadOnlyCollection<string> AlertMailIds => GetSortedIds(_alertMailIds);

    public IReadOnlyCollection<string> ReportMailIds => GetSortedIds(_reportMailIds);

    public IReadOnlyCollection<string> TotalMailIds => GetSortedIds(_totalMailIds);

    public IReadOnlyCollection<string> DashboardMailIds => GetSortedIds(_dashboardMailIds);

    /// <summary>Each has its day, and the accepted dossiers of each corrected report before and after.</summary>
    public IReadOnlyCollection<string> CorrectionMailIds => GetSortedIds(_correctionMailIds);

    public ValueTask<bool> SendAlertAsync(Dossier dossier, PermitAlert alert, CancellationToken cancellationToken) =>
        RecordMail(_alertMailIds, $"{alert.Key} {(int)alert.Code} {alert.OpenedAt:O}");

    public ValueTask<bool> SendReportAsync(StoredReport report, CancellationToken cancellationToken) =>
        RecordMail(_reportMailIds, $"{report.Report.Group.Id} {report.Report.Month:yyyy-MM} {report.Revision}");

    public ValueTask<bool> SendTotalReportAsync(DateOnly month, int revision, CancellationToken cancellationToken) =>
        RecordMail(_totalMailIds, $"{month:yyyy-MM} {revision}");

    public ValueTask<bool> SendCorrectionAsync(ReportCorrection correction, CancellationToken cancellationToken)
    {
        var changes = correction.Changes.Select(change =>
            $"{change.After.Group.Id} {change.After.Month:yyyy-MM} {change.Before.Accepted}>{change.After.Accepted}"
        );
        return RecordMail(_correctionMailIds, $"{correction.Day:O}: {string.Join(", ", changes)}");
    }

    public ValueTask<bool> SendDashboardAsync(Overview overview, CancellationToken cancellationToken) =>
        RecordMail(_dashboardMailIds, $"{overview.Period}");

    private static string[] GetSortedIds(HashSet<string> ids)
    {
        lock (ids)
        {
            return [.. ids.Order(StringComparer.Ordinal)];
        }
    }

    private ValueTask<bool> RecordMail(HashSet<string> ids, string id)
    {
        OnMail(id);
        lock (ids)
        {
            ids.Add(id);
        }

        return ValueTask.FromResult(true);
    }
}
