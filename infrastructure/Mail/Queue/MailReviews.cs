namespace Actors.Mail;

/// <summary>Asks an email's <see cref="IMailReviewer"/>, and applies the answer to the queue.</summary>
internal sealed class MailReviews(IEnumerable<IMailReviewer> reviewers, MailQueue queue, MailStore store)
{
    /// <summary>Returns the email to send to the row's recipient, or null if the row has been recalled.</summary>
    public async Task<OutgoingMail?> ReviewAsync(string rowId, MailPayload stored, CancellationToken cancellationToken)
    {
        if (reviewers.FirstOrDefault(candidate => candidate.CanReview(stored.Mail.Id)) is not { } reviewer)
        {
            return stored.Mail;
        }

        var answer = await reviewer.ReviewAsync(new(rowId, stored.Mail, stored.QueuedAt), cancellationToken);
        var current = answer is null ? null : MailQueue.Normalize(answer with { Id = stored.Mail.Id });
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
}
