namespace Actors.Api.Tallying.Mail;

/// <summary>
/// Adds requested ticket emails to the mail queue in small batches, so that a large campaign does not delay other
/// email. Overlapping runs are harmless, because the store queues a requested ticket only once.
/// </summary>
internal sealed class OutboxSender(
    OutboxStore mails,
    MailServerProvider mailServer,
    TicketLookup tickets,
    TicketMailComposer sender,
    SkippedItemTracker skipped,
    SignalBus signals,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<OutboxSender> logger
) : ClusterJob(TimeSpan.FromSeconds(1), scheduler, time, logger)
{
    private const int BatchSize = 100;

    /// <remarks>Unblocking a certificate releases its requested email.</remarks>
    protected override IEnumerable<Signal> WakeSignals =>
        [signals[TallySignals.Outbox], signals[TallySignals.Certificates]];

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (!await mails.HasUnfinishedAsync(cancellationToken))
        {
            Sleep();
            return;
        }

        await mails.RecallWithdrawnAsync(cancellationToken);
        if (!mailServer.Current.IsSendingEnabled)
        {
            return;
        }

        await sender.AddMissingTemplatesAsync(cancellationToken);
        var requested = await mails.ListRequestedAsync(BatchSize, cancellationToken);
        var contexts = new Dictionary<string, TicketContext>();
        foreach (var mail in requested)
        {
            try
            {
                await sender.EnqueueAsync(
                    mail,
                    await GetContextAsync(mail.Template.Campaign, contexts),
                    cancellationToken
                );
            }
            catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
            {
                skipped.RecordSkippedItem(
                    nameof(OutboxSender),
                    $"the email of ticket {new MaskedUuid(mail.Tickets[0].Holder.Id)}",
                    exception
                );
                var reason = $"{TicketMailStatus.NotQueuedErrorPrefix} ({exception.GetType().Name}).";
                await mails.MarkFailedAsync(mail, reason, cancellationToken);
            }
        }

        await mails.SyncWithQueueAsync(cancellationToken);
    }

    private async Task<TicketContext> GetContextAsync(string campaign, Dictionary<string, TicketContext> loaded)
    {
        if (!loaded.TryGetValue(campaign, out var context))
        {
            context = await tickets.FindContextAsync(campaign)
                ?? throw new InvalidOperationException($"The campaign {campaign} does not exist.");
            loaded.Add(campaign, context);
        }

        return context;
    }
}
