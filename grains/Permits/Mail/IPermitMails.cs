namespace Actors.Permits;

/// <summary>
/// Queues the emails of the permit back office. Each email has a deterministic id, so the mail queue deduplicates
/// retries. An email is stored durably when the call returns.
/// </summary>
public interface IPermitMails
{
    /// <summary>Notifies the applicant of a problem with the permit, with the instructors in copy.</summary>
    /// <returns>False if the alert is not one that is emailed, or there is no valid recipient.</returns>
    ValueTask<bool> SendAlertAsync(Dossier dossier, PermitAlert alert, CancellationToken cancellationToken);

    /// <summary>Sends a monthly report as an Excel attachment.</summary>
    /// <returns>False when no recipient is set.</returns>
    ValueTask<bool> SendReportAsync(StoredReport report, CancellationToken cancellationToken);

    /// <summary>Sends the weekly dashboard.</summary>
    /// <returns>False when no recipient is set.</returns>
    ValueTask<bool> SendDashboardAsync(Dashboard dashboard, CancellationToken cancellationToken);
}
