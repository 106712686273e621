namespace Actors.Api.Tallying.Mail;

/// <summary>Does for messages what <see cref="OutboxSender"/> does for tickets.</summary>
internal sealed class MessageMailer(
    MessageQueueStore store,
    MailServerProvider mailServer,
    MessageMailSender sender,
    SignalBus signals,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<MessageMailer> logger
) : ClusterJob(TimeSpan.FromSeconds(1), scheduler, time, logger)
{
    private const int BatchSize = 100;

    protected override IEnumerable<Signal> WakeSignals => [signals[TallySignals.Outbox]];

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (!await store.HasUnfinishedAsync(cancellationToken))
        {
            Sleep();
            return;
        }

        await store.RecallWithdrawnAsync(cancellationToken);
        await store.SyncWithQueueAsync(cancellationToken);
        if (mailServer.Current.IsSendingEnabled)
        {
            var requested = await store.ListRequestedAsync(BatchSize, cancellationToken);
            foreach (var batch in requested.GroupBy(mail => mail.Message))
            {
                await sender.EnqueueAsync([.. batch], cancellationToken);
            }
        }
    }
}
