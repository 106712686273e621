namespace Actors.Mail;

/// <summary>The mail outbox. It stores one row per recipient, so that each recipient is retried separately.</summary>
/// <remarks>An email that can become untrue while it waits needs an <see cref="IMailReviewer"/>.</remarks>
public sealed class MailQueue(MailStore store, SignalBus signals, TimeProvider time)
{
    /// <summary>Wakes the processes that send mail.</summary>
    public const string SignalName = "mail";

    /// <summary>Queues an email durably. Idempotent: an id that was queued before is ignored.</summary>
    /// <exception cref="ArgumentException">The id or the recipients are missing, or an address is invalid.</exception>
    public async ValueTask EnqueueAsync(OutgoingMail mail, CancellationToken cancellationToken)
    {
        foreach (var row in Prepare(mail))
        {
            await store.EnqueueAsync(row, time.GetUtcNow(), cancellationToken);
        }

        signals.Publish(SignalName);
    }

    /// <summary>Returns an email's rows, one for each recipient, without storing them.</summary>
    /// <exception cref="ArgumentException">The id or the recipients are missing, or an address is invalid.</exception>
    public IReadOnlyList<PreparedMail> Prepare(OutgoingMail mail)
    {
        if (mail.Id.Length == 0)
        {
            throw new ArgumentException("The email must have an id.", nameof(mail));
        }

        var now = time.GetUtcNow();
        var normalized = Normalize(mail);
        var recipients = ListRecipients(normalized);
        if (recipients.Length == 0)
        {
            throw new ArgumentException("The email must have at least one recipient.", nameof(mail));
        }

        return Array.ConvertAll(recipients, recipient => new PreparedMail(
            $"{mail.Id}>{recipient.ToLowerInvariant()}",
            JsonSerializer.SerializeToUtf8Bytes(new MailPayload(normalized, recipient, now))
        )
        {
            Mailing = mail.Mailing ?? "",
            ExpiresAt = mail.ExpiresAt,
        });
    }

    internal static OutgoingMail Normalize(OutgoingMail mail) =>
        mail with
        {
            To = [.. mail.To.Select(MailAddresses.Normalize)],
            Cc = [.. mail.Cc.Select(MailAddresses.Normalize)],
            ReplyTo = mail.ReplyTo is null ? null : MailAddresses.Normalize(mail.ReplyTo),
        };

    internal static string[] ListRecipients(OutgoingMail mail) =>
        [.. mail.To.Concat(mail.Cc).Select(party => party.Address).Distinct(StringComparer.OrdinalIgnoreCase)];
}
