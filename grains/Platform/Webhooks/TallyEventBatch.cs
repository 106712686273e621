using Actors.Outbox;
using Actors.Tallying;

namespace Actors.Webhooks;

/// <summary>The webhook events of some rows of the scan log.</summary>
/// <param name="Cursors">The cursors to store together with the events.</param>
/// <param name="Remaining">What is left to read.</param>
internal sealed record TallyEventBatch(
    WebhookEvent[] Events,
    ImmutableArray<LogCursor> Cursors,
    ImmutableArray<UnreadScans> Remaining
);
