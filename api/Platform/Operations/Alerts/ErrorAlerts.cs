namespace Actors.Api.Operations;

/// <summary>
/// Emails the administrators once about each error and lasting warning, and once when an error ends.
/// </summary>
/// <remarks>
/// The errors that were announced are kept in a file, because the database may be what failed, or may be replaced to
/// end the error. The file holds no details, which could concern a person. The emails bypass the mail queue, which
/// needs the database. While that is down, the processes of a cluster cannot agree on a sender, so each sends one.
/// </remarks>
internal sealed class ErrorAlerts(
    StatusPoller poller,
    ErrorMailer mailer,
    LeaseStore leases,
    OrganisationProvider organisations,
    DataOptions data,
    TimeProvider time,
    ILogger<ErrorAlerts> logger
) : PeriodicService(TimeSpan.FromSeconds(5), time, logger)
{
    private static readonly TimeSpan s_claimDuration = TimeSpan.FromMinutes(5);

    /// <summary>A process that starts later notices the same warning later.</summary>
    private static readonly TimeSpan s_warningClaimDuration = TimeSpan.FromDays(1);

    private readonly string _file = Path.Combine(data.FullPath, "alerts.json");
    private AlertLedger? _ledger;
    private StatusReport? _handled;
    private bool _isSaved = true;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (poller.Latest is not { } status || ReferenceEquals(status, _handled))
        {
            return;
        }

        _handled = status;
        _ledger ??= new AlertLedger(Load(), Time);
        await mailer.RefreshRecipientsAsync(cancellationToken);
        var announcedCount = _ledger.Announced.Count();
        var notices = _ledger.Update(ListAlerts(status), isComplete: status.Stored is not null);
        _isSaved &= _ledger.Announced.Count() == announcedCount;
        if (notices.Count > 0 && mailer.CanSend)
        {
            var own = new List<AlertNotice>();
            foreach (var notice in notices)
            {
                if (await TryClaimAsync(notice, cancellationToken))
                {
                    own.Add(notice);
                }
            }

            var isSent = own.Count == 0 || await mailer.TrySendAsync(own, cancellationToken);
            foreach (var notice in isSent ? notices : notices.Except(own))
            {
                _ledger.MarkSent(notice);
                _isSaved = false;
            }
        }

        _isSaved = _isSaved || TrySave(_ledger.Announced);
    }

    private IEnumerable<Alert> ListAlerts(StatusReport status)
    {
        var language = organisations.Current.GetStaffLanguage();
        return status
            .Checks.Where(check => check.IsEmailed && status.Shows(check))
            .SelectMany(check => check.Evaluate(status))
            .Where(finding => finding.Level is FindingLevel.Error or FindingLevel.Warning)
            .Select(finding => Alert.From(finding, language));
    }

    /// <summary>
    /// Returns false if another API process sends the notice. Without the database, each sends its own.
    /// </summary>
    private async Task<bool> TryClaimAsync(AlertNotice notice, CancellationToken cancellationToken)
    {
        try
        {
            var name = $"alert {(notice.HasEnded ? "end" : "start")} {notice.Alert.Key}";
            var duration = notice.Alert.IsWarning ? s_warningClaimDuration : s_claimDuration;
            return await leases.TryAcquireAsync(name, duration, cancellationToken);
        }
        catch (DependencyUnavailableException)
        {
            return true;
        }
    }

    private Alert[] Load()
    {
        try
        {
            return JsonSerializer.Deserialize<Alert[]>(File.ReadAllBytes(_file)) ?? [];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or JsonException)
        {
            // At worst, an error is announced again.
            return [];
        }
    }

    private bool TrySave(IEnumerable<Alert> announced)
    {
        try
        {
            var stored = announced.Select(alert => new Alert(
                alert.Key,
                alert.IsWarning ? "" : alert.Message,
                IsWarning: alert.IsWarning
            ));
            OwnerOnlyFile.Write(_file, JsonSerializer.SerializeToUtf8Bytes(stored));
            return true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
