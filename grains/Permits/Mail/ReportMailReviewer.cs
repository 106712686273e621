namespace Actors.Permits;

/// <summary>Gives a waiting email its report's latest revision, or recalls it if that has its own email.</summary>
internal sealed class ReportMailReviewer(ReportStore reports, PermitMailer mailer) : IMailReviewer
{
    public bool CanReview(string mailId) => PermitMailIds.FindReport(mailId) is not null;

    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
    {
        if (
            PermitMailIds.FindReport(waiting.Mail.Id) is not { } key
            || await reports.ReadAsync(key.Group, key.Month, cancellationToken) is not { } report
        )
        {
            return null;
        }

        if (PermitMailIds.ForReport(report) == waiting.Mail.Id)
        {
            return waiting.Mail;
        }

        return report.MailedAt is null ? await mailer.ComposeReportAsync(report, cancellationToken) : null;
    }
}
