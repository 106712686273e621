namespace Actors.Permits;

/// <summary>Writes an alert's waiting email again from its dossier, or recalls it if it is no longer due.</summary>
internal sealed class AlertMailReviewer(DossierStore dossiers, PermitMailer mailer) : IMailReviewer
{
    public bool CanReview(string mailId) => PermitMailIds.FindAlert(mailId) is not null;

    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
    {
        var (key, code) = PermitMailIds.FindAlert(waiting.Mail.Id)!.Value;
        var stored = await dossiers.ReadAsync(key, cancellationToken);
        if (stored?.Alerts.FirstOrDefault(candidate => candidate.Code == code) is not { ClosedAt: null } alert)
        {
            return null;
        }

        // An alert that has been reopened has its own email, unless it is too late for one.
        var isReopened = PermitMailIds.ForAlert(key, alert) != waiting.Mail.Id;
        return isReopened && alert.Mail is not AlertMail.Blocked
            ? null
            : await mailer.ComposeAlertAsync(stored.Record, alert, cancellationToken);
    }
}
