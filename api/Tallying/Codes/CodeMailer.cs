namespace Actors.Api.Tallying;

/// <summary>
/// Adds requested QR code emails to the mail queue in small batches, so that a large campaign does not delay other
/// email. Adding an email twice is harmless, because the queue deduplicates by ID.
/// </summary>
internal sealed class CodeMailer(
    CodeMailStore mails,
    MailQueue queue,
    CertificateLinks links,
    SkippedItemTracker skipped,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<CodeMailer> logger
) : ClusterJob(TimeSpan.FromSeconds(1), scheduler, time, logger)
{
    private const int BatchSize = 200;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var requested = await mails.ListRequestedAsync(BatchSize, cancellationToken);
        foreach (var mail in requested)
        {
            try
            {
                await EnqueueAsync(mail, cancellationToken);
            }
            catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
            {
                skipped.RecordSkippedItem(
                    nameof(CodeMailer),
                    $"the email of ticket {new MaskedUuid(mail.Holder.Id)}",
                    exception
                );
                var reason = $"{CodeMail.NotQueuedErrorPrefix} ({exception.GetType().Name}).";
                await mails.MarkFailedAsync(mail, reason, cancellationToken);
            }
        }

        await mails.RemoveErasedFromQueueAsync(requested, cancellationToken);
        await mails.SyncWithQueueAsync(requested.Select(mail => mail.Holder.Id), cancellationToken);
    }

    private async Task EnqueueAsync(RequestedMail requested, CancellationToken cancellationToken)
    {
        var (holder, queueId, address, mailTemplate) = requested;
        var recipient = MailAddresses.Parse(address);
        var id = queueId.Split('>')[0];
        if (queueId != $"{id}>{recipient.Address.ToLowerInvariant()}")
        {
            // The mail queue appends the address to the email's ID. The result must equal the stored queueId.
            // Otherwise, the email could not be found in the queue and would appear pending forever.
            throw new FormatException("An earlier version encoded this address differently. Send the email again.");
        }

        // Address an attendee without a name by their email address, so that the template's sentences stay complete.
        var name = Attendee.FindName(holder.Data) ?? address;
        var text = $"{Fill(mailTemplate.Text)}\n\n{name}\n{holder.Code}\n";
        if (mailTemplate.Site.Length > 0)
        {
            var site = new Caller("", "", [], BaseUrl: mailTemplate.Site);
            var link = await links.CreateAsync(site, mailTemplate.Campaign, holder.Id);
            text += $"{link.QrCodeUrl}&label=1\n";
        }

        var mail = new OutgoingMail(id, [recipient], Fill(mailTemplate.Subject), text)
        {
            Attachments = [new("code.png", "image/png", QrImage.ToPng(holder.QrText, holder.Code))],
        };
        await queue.EnqueueAsync(mail, cancellationToken);

        string Fill(string template) =>
            template.Replace("{name}", name, StringComparison.Ordinal).Replace("{nom}", name, StringComparison.Ordinal);
    }
}
