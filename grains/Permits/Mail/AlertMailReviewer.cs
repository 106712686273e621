namespace Actors.Permits;

/// <summary>Writes an alert's waiting email again from its dossier, or recalls it if it is no longer due.</summary>
internal sealed class AlertMailReviewer(DossierStore dossiers, PermitMailer mailer, IGrainFactory grains)
    : IMailReviewer
{
    public bool CanReview(string mailId) => PermitMailIds.FindAlert(mailId) is not null;

    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
    {
        var (key, code) = PermitMailIds.FindAlert(waiting.Mail.Id)!.Value;
        if (await dossiers.ReadAsync(key, cancellationToken) is not { } stored)
        {
            return null;
        }

        var mail = await RewriteAsync(mailer, stored, waiting.Mail.Id, cancellationToken);

        // An alert shows the status of the applicant's email, which may have left before an instructor's copy.
        if (
            mail is null
            && waiting.RowId.EndsWith($">{waiting.Mail.To[0].Address}", StringComparison.OrdinalIgnoreCase)
        )
        {
            await grains.GetDossierGrain(key).RecallAlertMailAsync(code, waiting.Mail.Id);
        }

        return mail;
    }

    /// <summary>Returns a queued email as it is true now, or null if it is no longer due.</summary>
    internal static async Task<OutgoingMail?> RewriteAsync(
        PermitMailer mailer,
        StoredDossier stored,
        string mailId,
        CancellationToken cancellationToken
    )
    {
        var (key, code) = PermitMailIds.FindAlert(mailId)!.Value;
        if (stored.Alerts.FirstOrDefault(candidate => candidate.Code == code) is not { ClosedAt: null } alert)
        {
            return null;
        }

        // An alert that has been reopened has its own email, unless it is too late for one.
        var isReopened = PermitMailIds.ForAlert(key, alert) != mailId;
        var isDue = isReopened ? alert.Mail is AlertMail.Blocked : alert.Mail is not AlertMail.Blocked;
        return isDue ? await mailer.ComposeAlertAsync(stored.Record, alert, cancellationToken) : null;
    }
}
