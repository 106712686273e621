namespace Actors.Notifications;

/// <summary>Identifies the notifications module, for code that asks whether it is switched on.</summary>
public static class NotificationsModule
{
    public static ProductModule Product { get; } = new("notifications");
}
