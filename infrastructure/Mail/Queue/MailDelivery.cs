namespace Actors.Mail;

/// <summary>
/// Makes one attempt to send a claimed email: it reviews it, builds it and hands it to the mail server.
/// </summary>
internal sealed class MailDelivery(MailReviews reviews, MailIdentity identity, TimeProvider time)
{
    /// <summary>Sends an email as it is true now. Returns null if it was recalled instead.</summary>
    public async Task<SmtpResult?> AttemptAsync(
        SmtpSession session,
        MailOptions options,
        QueuedMail row,
        CancellationToken cancellationToken
    )
    {
        MailPayload stored;
        OutgoingMail? current;
        try
        {
            stored = JsonSerializer.Deserialize<MailPayload>(row.Payload)!;
            current = await reviews.ReviewAsync(row.Id, stored, cancellationToken);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The mail server is not at fault, so other emails go on. One that cannot be read fails permanently.
            cancellationToken.ThrowIfCancellationRequested();
            var verdict = Failures.IsCausedByInvalidItem(exception) ? SmtpVerdict.Refused : SmtpVerdict.Later;
            return new SmtpResult(verdict, exception.GetType().Name);
        }

        return current is null ? null : await SendAsync(session, options, current, stored.Recipient, cancellationToken);
    }

    private async Task<SmtpResult> SendAsync(
        SmtpSession session,
        MailOptions options,
        OutgoingMail mail,
        string recipient,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (mail.ExpiresAt <= time.GetUtcNow())
            {
                return new SmtpResult(SmtpVerdict.Refused, "The email expired before it could be sent.");
            }

            using var message = identity.CreateMessage(mail, options, time.GetUtcNow());
            var from = MailAddresses.Parse(options.From!).Address;
            var result = await session.SendAsync(message, from, recipient, cancellationToken);

            // Strangers can request the emails that expire, and these go first. If such a refusal paused sending, a
            // few odd addresses would hold back all other emails.
            return result.MayBeProvoked && mail.ExpiresAt is not null
                ? new SmtpResult(SmtpVerdict.Later, result.Reason)
                : result;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (!session.HasConnectFailed && Failures.IsCausedByInvalidItem(exception))
            {
                // An email that cannot be built fails permanently, so that it does not block the queue.
                return new SmtpResult(SmtpVerdict.Refused, exception.GetType().Name);
            }

            return new SmtpResult(SmtpVerdict.Later, exception.Message)
            {
                Fault = SmtpReplies.Classify(exception),
                MayConcernMail = !session.HasConnectFailed,
            };
        }
    }
}
