namespace Actors.Webhooks;

/// <summary>The webhook events of some rows of a feed's log.</summary>
/// <param name="Cursors">The cursors to store together with the events.</param>
/// <param name="Remaining">What is left to read.</param>
public sealed record WebhookFeedBatch(
    WebhookEvent[] Events,
    ImmutableArray<WebhookCursor> Cursors,
    ImmutableArray<UnreadRange> Remaining
);
