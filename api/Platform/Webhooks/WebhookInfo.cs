using Actors.Webhooks;

namespace Actors.Api.Webhooks;

/// <summary>A webhook's settings and delivery status.</summary>
/// <param name="Id">The webhook's ID.</param>
/// <param name="Name">The unique display name.</param>
/// <param name="Url">The URL that events are posted to. Its path is omitted if the caller's access expires.</param>
/// <param name="Events">The subscribed event types.</param>
/// <param name="Email">The address to notify when the webhook is disabled after a day of failures.</param>
/// <param name="Enabled">Whether events are delivered. A disabled webhook still queues them.</param>
/// <param name="Failures">The number of consecutive failed attempts.</param>
/// <param name="RetryAt">The time of the next retry, or null if none is scheduled.</param>
/// <param name="Waiting">The number of pending deliveries.</param>
/// <param name="Next">The oldest pending delivery, or null if there is none.</param>
/// <param name="Campaigns">The campaigns to which the webhook is limited. Empty means all campaigns.</param>
public sealed record WebhookInfo(
    string Id,
    string Name,
    string Url,
    IReadOnlyList<string> Events,
    string Email,
    bool Enabled,
    int Failures,
    DateTimeOffset? RetryAt,
    long Waiting,
    WebhookDelivery? Next,
    IReadOnlyList<string> Campaigns
);
