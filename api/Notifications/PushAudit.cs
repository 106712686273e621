namespace Actors.Api.Notifications;

/// <summary>The actions that the audit log records for notifications.</summary>
internal static class PushAudit
{
    public static readonly AuditAction SendNotification = new(
        "push.send_notification",
        Translatable("Wrote a notification"),
        consoleName: "Send"
    );
    public static readonly AuditAction RepeatNotification = new(
        "push.repeat_notification",
        Translatable("Scheduled a series of notifications")
    );
    public static readonly AuditAction ExtendNotificationSeries = new(
        "push.extend_notification_series",
        Translatable("Extended a series of notifications")
    );
    public static readonly AuditAction EditNotification = new(
        "push.edit_notification",
        Translatable("Edited a scheduled notification")
    );
    public static readonly AuditAction SkipNotification = new(
        "push.skip_notification",
        Translatable("Skipped a scheduled notification")
    );
    public static readonly AuditAction UnskipNotification = new(
        "push.unskip_notification",
        Translatable("Restored a skipped notification")
    );
    public static readonly AuditAction EndNotificationSeries = new(
        "push.end_notification_series",
        Translatable("Ended a series of notifications")
    );
    public static readonly AuditAction StopNotification = new(
        "push.stop_notification",
        Translatable("Stopped a notification")
    );
    public static readonly AuditAction WithdrawNotification = new(
        "push.withdraw_notification",
        Translatable("Withdrew a notification")
    );
    public static readonly AuditAction CreateTopic = new("push.create_topic", Translatable("Created a public topic"));
    public static readonly AuditAction RenameTopic = new("push.rename_topic", Translatable("Renamed a public topic"));
    public static readonly AuditAction RemoveTopic = new("push.remove_topic", Translatable("Removed a public topic"));
    public static readonly AuditAction ViewNotifications = new(
        "push.view_notifications",
        Translatable("Viewed notifications"),
        consoleName: "ListMessages"
    );
    public static readonly AuditAction ViewRecipients = new(
        "push.view_recipients",
        Translatable("Viewed notification recipients"),
        consoleName: "GetUser"
    );
    public static readonly AuditAction ChangeGroup = new(
        "push.change_group",
        Translatable("Changed a notification group"),
        consoleName: "ReplaceGroup"
    );
    public static readonly AuditAction CreateUserToken = new(
        "push.create_user_token",
        Translatable("Gave a user access to notifications")
    );
    public static readonly AuditAction TestPush = new("push.test_push", Translatable("Tested notifications"));
    public static readonly AuditAction RotateUserTokenKey = new(
        "push.rotate_user_token_key",
        Translatable("Replaced a signing key")
    );

    // These have the code of an action above. Only the published text of a console event differs.
    public static readonly AuditAction ListUpcomingMessages = ViewNotifications.WithConsoleName("ListUpcomingMessages");
    public static readonly AuditAction ListSeriesMessages = ViewNotifications.WithConsoleName("ListSeriesMessages");
    public static readonly AuditAction GetMessage = ViewNotifications.WithConsoleName("GetMessage");
    public static readonly AuditAction ListReceived = ViewNotifications.WithConsoleName("ListReceived");
    public static readonly AuditAction ListRecipients = ViewRecipients.WithConsoleName("ListRecipients");
    public static readonly AuditAction ListUsers = ViewRecipients.WithConsoleName("ListUsers");
    public static readonly AuditAction ListGroup = ViewRecipients.WithConsoleName("ListGroup");
    public static readonly AuditAction AddToGroup = ChangeGroup.WithConsoleName("AddToGroup");
    public static readonly AuditAction RemoveFromGroup = ChangeGroup.WithConsoleName("RemoveFromGroup");
    public static readonly AuditAction CreateTestLink = TestPush.WithConsoleName("CreateTestLink");
}
