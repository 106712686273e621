namespace Actors.Permits;

/// <summary>
/// Queues the emails about permits: alerts, monthly reports and the weekly figures. An email is stored durably when
/// the call returns. Repeating a call does not send the email twice.
/// </summary>
/// <remarks>A colleague who has left does not count as a recipient. See <see cref="StaffRecipients"/>.</remarks>
public interface IPermitMailer
{
    /// <summary>Emails the applicant about a problem with the permit, with the instructors in Cc.</summary>
    /// <returns>False if this alert has no email, or if there is no valid recipient.</returns>
    ValueTask<bool> SendAlertAsync(Dossier dossier, PermitAlert alert, CancellationToken cancellationToken);

    /// <summary>Sends a monthly report as an Excel attachment.</summary>
    /// <returns>False when no recipient is set.</returns>
    ValueTask<bool> SendReportAsync(StoredReport report, CancellationToken cancellationToken);

    /// <summary>Sends the workbook that covers all departments.</summary>
    /// <param name="revision">The sum of the revisions of the departments' reports. Each sum is sent once.</param>
    /// <returns>False when no recipient is set.</returns>
    ValueTask<bool> SendTotalReportAsync(DateOnly month, int revision, CancellationToken cancellationToken);

    /// <summary>Sends the corrected decisions, with the workbook of all departments for each of their months.</summary>
    /// <returns>False when no recipient is set.</returns>
    ValueTask<bool> SendCorrectionAsync(ReportCorrection correction, CancellationToken cancellationToken);

    /// <summary>Sends the weekly figures.</summary>
    /// <returns>False when no recipient is set.</returns>
    ValueTask<bool> SendDashboardAsync(Overview overview, CancellationToken cancellationToken);
}
