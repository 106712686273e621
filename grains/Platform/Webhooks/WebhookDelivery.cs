namespace Actors.Webhooks;

/// <summary>The delivery of one event to one webhook.</summary>
/// <param name="Id">The event's ID, which is sent in the webhook-id header.</param>
/// <param name="Type">The event type, such as tally.first_entry.</param>
/// <param name="Time">When the event was recorded.</param>
/// <param name="Body">The JSON request body.</param>
/// <param name="State">Whether the event is waiting, delivered or skipped.</param>
/// <param name="Attempts">The number of delivery attempts so far.</param>
/// <param name="AttemptedAt">The time of the last attempt, or null if there was none.</param>
/// <param name="Answer">
/// The HTTP status code of the last attempt. If there was no response, one of <c>address</c> (host unknown or not
/// allowed), <c>connection</c>, <c>tls</c>, <c>timeout</c>, <c>proxy_unreachable</c>, <c>proxy_authentication</c>,
/// <c>proxy_refused</c> or <c>proxy_gateway</c>.
/// </param>
public sealed record WebhookDelivery(
    string Id,
    string Type,
    DateTimeOffset Time,
    string Body,
    WebhookDeliveryState State,
    int Attempts,
    DateTimeOffset? AttemptedAt,
    string? Answer
);
