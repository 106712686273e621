namespace Actors.Notifications;

/// <summary>The names of the module's totals. They are stored, so they must never change.</summary>
public static class NotificationMeasures
{
    /// <summary>The messages whose sending has begun. Each date of a series is one.</summary>
    public const string Messages = "notifications.messages";

    /// <summary>One for each recipient of a message: a portal user, or a browser that subscribed to topics.</summary>
    public const string Notifications = "notifications.notifications";

    public const string SentPushes = "notifications.pushes-sent";
    public const string FailedPushes = "notifications.pushes-failed";
    public const string ExpiredPushes = "notifications.pushes-expired";
    public const string GonePushes = "notifications.pushes-gone";

    /// <summary>The measure of a delivery that has ended, by its column <c>state</c>.</summary>
    internal static string OfStateSql { get; } =
        $"""
            CASE state WHEN {(int)DeliveryState.Sent} THEN '{SentPushes}'
              WHEN {(int)DeliveryState.Failed} THEN '{FailedPushes}'
              WHEN {(int)DeliveryState.Expired} THEN '{ExpiredPushes}' ELSE '{GonePushes}' END
            """;
}
