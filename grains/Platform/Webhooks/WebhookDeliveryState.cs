namespace Actors.Webhooks;

/// <summary>The state of a webhook delivery. The values are stored, so do not renumber them.</summary>
public enum WebhookDeliveryState
{
    Waiting = 0,
    Delivered = 1,
    Skipped = 2,
}
