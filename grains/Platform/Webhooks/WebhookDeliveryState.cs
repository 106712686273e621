namespace Actors.Webhooks;

/// <summary>The state of a webhook delivery.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum WebhookDeliveryState
{
    Waiting = 0,
    Delivered = 1,
    Skipped = 2,
}
