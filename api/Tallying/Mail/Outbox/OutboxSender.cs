using Actors.Privacy;

namespace Actors.Api.Tallying.Mail;

/// <summary>
/// Composes the requested emails to attendees, and adds them to the mail queue in small batches, so that a large
/// campaign does not delay other email. Overlapping runs are harmless, because the store queues a row only once.
/// </summary>
internal sealed class OutboxSender(
    OutboxStore outbox,
    RequestedMailReader requestedMails,
    IEnumerable<IMailComposer> composers,
    TicketMailStore ticketMails,
    TicketLookup tickets,
    WithheldRecords withheld,
    MailQueue queue,
    MailServerProvider mailServer,
    OrganisationProvider organisations,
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
        if (!await outbox.HasUnfinishedAsync(cancellationToken))
        {
            Sleep();
            return;
        }

        if (mailServer.Current.IsSendingEnabled)
        {
            await AddMissingTemplatesAsync(cancellationToken);
            await EnqueueBatchAsync(cancellationToken);
        }

        await outbox.SyncWithQueueAsync(cancellationToken);
    }

    /// <summary>Gives the default wording to the campaigns that need one for an awaited ticket.</summary>
    private async Task AddMissingTemplatesAsync(CancellationToken cancellationToken)
    {
        var language = organisations.Current.DefaultLanguage;
        foreach (var campaign in await ticketMails.ListWithoutTemplateAsync(cancellationToken))
        {
            var template = DefaultTicketMail.Create(campaign, site: "", language);
            await ticketMails.AddTemplateAsync(template, cancellationToken);
        }
    }

    private async Task EnqueueBatchAsync(CancellationToken cancellationToken)
    {
        var contexts = new Dictionary<string, TicketContext?>();
        foreach (var requested in await requestedMails.ListRequestedAsync(BatchSize, cancellationToken))
        {
            if (requested.IsEmpty)
            {
                await outbox.SkipAsync(requested, cancellationToken);
                continue;
            }

            // The next run composes the email again, for the recipient's other tickets if there are any.
            if (await outbox.TryEraseWithheldAsync(requested, withheld, cancellationToken))
            {
                continue;
            }

            try
            {
                var campaign = requested.Template.Campaign;
                if (!contexts.TryGetValue(campaign, out var context))
                {
                    context = await tickets.FindContextAsync(campaign);
                    contexts.Add(campaign, context);
                }

                await EnqueueAsync(requested, context, cancellationToken);
            }
            catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
            {
                var topic = requested.Tickets is [var first, ..]
                    ? $"ticket {new MaskedUuid(first.Certificate.Id)}"
                    : $"message {requested.Message}";
                skipped.RecordSkippedItem(nameof(OutboxSender), $"an email about {topic}", exception);
                var reason = $"{TicketMailStatus.NotQueuedErrorPrefix} ({exception.GetType().Name}).";
                await outbox.MarkFailedAsync(requested, reason, cancellationToken);
            }
        }
    }

    private async Task EnqueueAsync(
        RequestedMail requested,
        TicketContext? context,
        CancellationToken cancellationToken
    )
    {
        if (context is null)
        {
            await outbox.SkipAsync(requested, cancellationToken);
            return;
        }

        var composer = composers.Single(candidate => candidate.Kind == requested.Kind);
        var mail = await composer.ComposeAsync(requested, context, cancellationToken);
        var prepared = queue.Prepare(requested.IsAwaited ? mail with { Mailing = null } : mail);
        await outbox.EnqueueAsync(requested, prepared[0], context.Rules, cancellationToken);
    }
}
