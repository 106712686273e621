using Actors.Privacy;

namespace Actors.Notifications;

/// <summary>The retention rules for notifications. <see cref="NotificationCleanUp"/> applies them.</summary>
public static class NotificationRetention
{
    public static RetentionRule Notifications { get; } =
        new(
            "notifications",
            Translatable("Notifications"),
            Translatable(
                "Messages are deleted with their lists of recipients. The period starts when a message is sent."
            ),
            TimeSpan.FromDays(90)
        )
        {
            Setting = "Push:KeepNotifications",
        };

    public static RetentionRule Deliveries { get; } =
        new(
            "push-deliveries",
            Translatable("Deliveries to devices"),
            Translatable(
                "The record of a notification's delivery to a device is deleted. The period starts when it is queued."
            ),
            TimeSpan.FromDays(30)
        )
        {
            Setting = "Push:KeepDeliveries",
        };

    public static RetentionRule Users { get; } =
        new(
            "notification-users",
            Translatable("Devices and notification preferences"),
            Translatable(
                "A user's devices and preferences are deleted. The period starts when the user or a device was last active."
            ),
            TimeSpan.FromDays(730)
        )
        {
            Minimum = TimeSpan.FromDays(30),
        };

    public static RetentionRule GroupMembers { get; } =
        new(
            "notification-group-members",
            Translatable("Members of notification groups"),
            Translatable(
                "A member is removed from the group. The period starts when they were last added to it or last active."
            ),
            TimeSpan.FromDays(730)
        )
        {
            Minimum = TimeSpan.FromDays(30),
        };

    /// <summary>A stored time of activity is renewed only when it is this old, which saves most writes.</summary>
    internal static TimeSpan ActivityPrecision { get; } = TimeSpan.FromDays(1);
}
