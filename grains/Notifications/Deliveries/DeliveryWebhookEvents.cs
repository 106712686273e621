using Actors.Webhooks;

namespace Actors.Notifications;

/// <summary>Creates the webhook events that report failed deliveries.</summary>
internal static class DeliveryWebhookEvents
{
    /// <summary>The delivery of a notification to a device failed permanently.</summary>
    public const string EventType = "message.failed";

    /// <summary>
    /// Creates an event for each delivery that failed, expired, or whose subscription has ended. Ignores deliveries to
    /// public devices.
    /// </summary>
    public static WebhookEvent[] FromDeliveries(IEnumerable<DeliveryResult> results) =>
        [
            .. from result in results
            where !SampleIds.IsSample(result.User)
            where result.User is not PublicDeviceStore.NoUser
            where result.State is DeliveryState.Failed or DeliveryState.Expired or DeliveryState.Gone
            select FromDelivery(result.Notification, result.User, result.Device, result.State, result.At),
        ];

    public static WebhookEvent FromDelivery(
        string notification,
        string user,
        string device,
        DeliveryState state,
        DateTimeOffset now
    )
    {
        // Omit the message ID of a meeting reminder. The ID could be used to look up the message, which contains a
        // personal join link.
        var isReminder = notification.Length == 40 && notification.StartsWith("meeting-", StringComparison.Ordinal);
        var message = isReminder ? null : NotificationIds.GetMessageId(notification);
        var data = new
        {
            message,
            user,
            device,
            state = state.ToString().ToLowerInvariant(),
        };
        return WebhookEvent.Create(EventType, $"{notification} {device}", now, data);
    }
}
