namespace Actors.Permits;

/// <summary>
/// Queues the emails about permits: alerts, monthly reports and the weekly dashboard. An email is stored durably when
/// the call returns. Repeating a call does not send the email twice.
/// </summary>
public interface IPermitMailer
{
    /// <summary>Emails the applicant about a problem with the permit, with the instructors in Cc.</summary>
    /// <returns>False if this kind of alert has no email, or if there is no valid recipient.</returns>
    ValueTask<bool> SendAlertAsync(Dossier dossier, PermitAlert alert, CancellationToken cancellationToken);

    /// <summary>Sends a monthly report as an Excel attachment.</summary>
    /// <returns>False when no recipient is set.</returns>
    ValueTask<bool> SendReportAsync(StoredReport report, CancellationToken cancellationToken);

    /// <summary>Sends the weekly dashboard.</summary>
    /// <returns>False when no recipient is set.</returns>
    ValueTask<bool> SendDashboardAsync(Dashboard dashboard, CancellationToken cancellationToken);
}
