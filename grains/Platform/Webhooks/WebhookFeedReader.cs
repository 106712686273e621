namespace Actors.Webhooks;

/// <summary>Copies new events from the feed to one webhook's queue. Each activation has its own instance.</summary>
internal sealed class WebhookFeedReader(
    WebhookQueue queue,
    SkippedItemTracker skipped,
    SignalBus signals,
    IWebhookFeed? feed = null
)
{
    private const int BatchSize = 200;

    /// <summary>The version of the feed's log when all its rows were last queued.</summary>
    private string? _queuedLogVersion;

    /// <summary>The signals that announce new events, in the outbox or in the feed.</summary>
    public Signal[] GetSignals() =>
        feed is null
            ? [signals[WebhookOutbox.SignalName]]
            : [signals[WebhookOutbox.SignalName], signals[feed.SignalName]];

    public async Task QueueNewEventsAsync(Webhook hook, CancellationToken cancellationToken)
    {
        if (feed is not null && hook.Events.Contains(feed.TypePrefix, StringComparison.Ordinal))
        {
            await skipped.RunOrSkipAsync(nameof(WebhookGrain), $"the {feed.ItemName} for webhook {hook.Id}", () =>
                QueueFeedEventsAsync(feed, hook, cancellationToken)
            );
        }
    }

    private async Task QueueFeedEventsAsync(IWebhookFeed source, Webhook hook, CancellationToken cancellationToken)
    {
        var logVersion = await source.GetLogVersionAsync(cancellationToken);
        if (logVersion == _queuedLogVersion)
        {
            return;
        }

        var unread = await source.ListUnreadAsync(hook.Id, cancellationToken);
        while (!unread.IsEmpty)
        {
            var batch = await source.ReadAsync(unread, BatchSize, hook.GetCampaigns(), cancellationToken);
            if (!await queue.AddFromFeedAsync(hook.Id, hook.Version, batch, cancellationToken))
            {
                // Staff changed the webhook, or a person was erased. The next poll reads these rows again.
                return;
            }

            unread = batch.Remaining;
        }

        _queuedLogVersion = logVersion;
    }
}
