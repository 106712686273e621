using Actors.Webhooks;

namespace Actors.Notifications;

/// <summary>Creates the webhook events that report failed deliveries and unreached users.</summary>
internal static class DeliveryWebhookEvents
{
    public const string TypePrefix = "message.";

    /// <summary>The delivery of a notification to a device failed permanently.</summary>
    public static WebhookEventType<FailedDelivery> Failed { get; } =
        new("message.failed", Translatable("Message failed"));

    /// <summary>A notification reached no device of its user.</summary>
    public static WebhookEventType<UnreachedUsers> Unreached { get; } =
        new("message.unreached", Translatable("Message reached no device"));

    /// <summary>Returns whether a delivery to a user's device failed, expired or lost its subscription.</summary>
    public static bool IsReported(DeliveryResult result) =>
        result.State is DeliveryState.Failed or DeliveryState.Expired or DeliveryState.Gone
        && result.User is not PublicDeviceStore.NoUser
        && !SampleIds.IsSample(result.User);

    public static WebhookEvent[] FromDeliveries(IEnumerable<DeliveryResult> failures) =>
        [
            .. failures.Select(result =>
                FromDelivery(result.Notification, result.User, result.Device, result.State, result.At)
            ),
        ];

    public static WebhookEvent FromDelivery(
        string notification,
        string user,
        string device,
        DeliveryState state,
        DateTimeOffset now
    )
    {
        var message = GetPublishedId(NotificationIds.GetMessageId(notification));
        var data = new FailedDelivery(message, user, device, state.ToString().ToLowerInvariant());
        return Failed.Create($"{notification} {device}", now, data);
    }

    /// <param name="sentAt">Distinguishes the message from a deleted one that had its ID.</param>
    /// <param name="users">From 1 to 1,000 users, none of whom is in another event of this message.</param>
    public static WebhookEvent FromUnreached(
        string message,
        DateTimeOffset sentAt,
        IReadOnlyList<UnreachedUser> users,
        DateTimeOffset now
    ) => Unreached.Create($"{message} {sentAt:O} {users[0].User}", now, new(GetPublishedId(message), users));

    private static string? GetPublishedId(string message) => NotificationIds.IsPrivate(message) ? null : message;
}
