namespace Actors.Mail;

/// <summary>
/// Asks an email's <see cref="IMailReviewer"/> and <see cref="StaffRecipients"/>, and applies the answer to the queue.
/// </summary>
internal sealed class MailReviews(
    IEnumerable<IMailReviewer> reviewers,
    StaffRecipients staff,
    MailQueue queue,
    MailStore store
)
{
    /// <summary>Returns the email to send to the row's recipient, or null if the row has been recalled.</summary>
    public async Task<OutgoingMail?> ReviewAsync(string rowId, MailPayload stored, CancellationToken cancellationToken)
    {
        var reviewed = await AskReviewerAsync(rowId, stored, cancellationToken);
        var current = reviewed is null ? null : await staff.RemoveLeaversAsync(reviewed, cancellationToken);
        var recipients = current is null ? [] : MailQueue.ListRecipients(current);
        if (recipients.Except(MailQueue.ListRecipients(stored.Mail), StringComparer.OrdinalIgnoreCase).Any())
        {
            // The queue ignores the recipients that it already has.
            await queue.EnqueueAsync(current!, cancellationToken);
        }

        if (recipients.Contains(stored.Recipient, StringComparer.OrdinalIgnoreCase))
        {
            return current;
        }

        await store.RecallAsync([rowId], cancellationToken);
        return null;
    }

    private async Task<OutgoingMail?> AskReviewerAsync(
        string rowId,
        MailPayload stored,
        CancellationToken cancellationToken
    )
    {
        if (reviewers.FirstOrDefault(candidate => candidate.CanReview(stored.Mail.Id)) is not { } reviewer)
        {
            return stored.Mail;
        }

        var answer = await reviewer.ReviewAsync(new(rowId, stored.Mail, stored.QueuedAt), cancellationToken);
        return answer is null ? null : MailQueue.Normalize(answer with { Id = stored.Mail.Id });
    }
}
