namespace Actors.Api.Tallying.Mail;

/// <summary>Composes the emails of a message and adds them to the mail queue.</summary>
internal sealed class MessageMailSender(
    MailQueue queue,
    MessageQueueStore store,
    TicketLookup tickets,
    EventMail eventMail,
    OrganisationProvider organisations,
    SkippedItemTracker skipped
)
{
    /// <param name="batch">Emails of one message.</param>
    public async Task EnqueueAsync(ImmutableArray<RequestedMessage> batch, CancellationToken cancellationToken)
    {
        var context = batch.IsEmpty ? null : await tickets.FindContextAsync(batch[0].Template.Campaign);
        foreach (var requested in batch)
        {
            if (context is null || requested.Holders.IsEmpty)
            {
                await store.DropAsync(requested, error: null, cancellationToken);
                continue;
            }

            try
            {
                var bundle = TicketBundle.Create(
                    context,
                    requested.Holders,
                    requested.Template.GetSite(organisations.Current)
                );
                var mail = eventMail.CreateMessage($"attendees-{Guid.NewGuid():N}", requested.Template, bundle) with
                {
                    Mailing = requested.IsAwaited ? null : $"messages/{requested.Template.Campaign}",
                };
                await store.EnqueueAsync(requested, queue.Prepare(mail)[0], cancellationToken);
            }
            catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
            {
                skipped.RecordSkippedItem(nameof(MessageMailer), $"an email of message {requested.Message}", exception);
                var reason = $"{TicketMailStatus.NotQueuedErrorPrefix} ({exception.GetType().Name}).";
                await store.DropAsync(requested, reason, cancellationToken);
            }
        }
    }
}
