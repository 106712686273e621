namespace Actors.Webhooks;

/// <summary>
/// A log from which each webhook's grain derives events, because its writes are too frequent to also fill the outbox.
/// </summary>
/// <remarks>A host has at most one feed, because a webhook has one cursor per campaign.</remarks>
public interface IWebhookFeed
{
    /// <summary>What the log holds, as a plural noun for error messages.</summary>
    string ItemName { get; }

    /// <summary>The signal that is published after each commit to the log.</summary>
    string SignalName { get; }

    /// <summary>The prefix of the feed's event types, including its dot.</summary>
    string TypePrefix { get; }

    /// <summary>SQL that selects each <c>campaign</c> that has rows, and the <c>place</c> of its last row.</summary>
    string SelectEndsSql { get; }

    /// <summary>Returns a text that changes with every commit to the log.</summary>
    ValueTask<string?> GetLogVersionAsync(CancellationToken cancellationToken);

    /// <summary>Lists the campaigns that have rows after a webhook's cursor.</summary>
    ValueTask<ImmutableArray<UnreadRange>> ListUnreadAsync(string hook, CancellationToken cancellationToken);

    /// <summary>Converts the oldest unread rows to webhook events, in the order of their positions.</summary>
    /// <param name="limit">
    /// The number of log rows to convert, plus those of other campaigns at the last position. One row can produce
    /// several events.
    /// </param>
    /// <param name="campaigns">The campaigns to convert. Empty means all. The cursors also pass the others.</param>
    Task<WebhookFeedBatch> ReadAsync(
        ImmutableArray<UnreadRange> unread,
        int limit,
        IReadOnlyList<string> campaigns,
        CancellationToken cancellationToken
    );
}
