using Actors.Api.StaffConsole.Administration;

namespace Actors.Api.Notifications;

/// <summary>The phrases in which the console shows the audited actions for notifications.</summary>
internal static class NotificationsAuditPhrases
{
    public static IReadOnlyList<AuditPhrase> All { get; } =
    [
        new(Translatable("Wrote a notification"), "Send", "POST /api/notifications", "POST /api/notification/add"),
        new(Translatable("Scheduled a series of notifications"), "RepeatNotification", "ExtendNotificationSeries"),
        new(Translatable("Edited a scheduled notification"), "EditNotification"),
        new(Translatable("Skipped a scheduled notification"), "SkipNotification"),
        new(Translatable("Restored a skipped notification"), "UnskipNotification"),
        new(Translatable("Ended a series of notifications"), "EndNotificationSeries"),
        new(Translatable("Stopped a notification"), "StopNotification", "POST /api/push/messages/*/stop"),
        new(Translatable("Withdrew a notification"), "WithdrawNotification", "POST /api/push/messages/*/withdraw"),
        new(Translatable("Created a public topic"), "CreateTopic", "POST /api/push/topics"),
        new(Translatable("Renamed a public topic"), "RenameTopic", "PUT /api/push/topics/*"),
        new(Translatable("Removed a public topic"), "RemoveTopic", "DELETE /api/push/topics/*"),
        new(
            Translatable("Viewed notifications"),
            "ListMessages",
            "GetMessage",
            "ListReceived",
            "ListUpcomingMessages",
            "ListSeriesMessages",
            "GetSeries",
            "GET /api/push/upcoming",
            "GET /api/push/messages",
            "GET /api/push/messages/*",
            "GET /api/push/users/*/messages"
        ),
        new(
            Translatable("Viewed notification recipients"),
            "ListRecipients",
            "ListUsers",
            "GetUser",
            "ListMembers",
            "ListGroup",
            "GET /api/push/messages/*/recipients",
            "GET /api/push/users",
            "GET /api/push/users/*",
            "GET /api/push/groups/*",
            "GET /api/groups/*/members"
        ),
        new(
            Translatable("Changed a notification group"),
            "ReplaceGroup",
            "DeleteGroup",
            "AddToGroup",
            "RemoveFromGroup",
            "POST /api/groups/*/members",
            "POST /api/groups/*/members/remove",
            "PUT /api/groups/*/members",
            "DELETE /api/groups/*/members"
        ),
        new(Translatable("Gave a user access to notifications"), "CreateUserToken", "POST /api/users/*/tokens"),
        new(Translatable("Tested notifications"), "TestPush", "CreateTestLink", "POST /api/settings/tests/push"),
        new(Translatable("Replaced a signing key"), "RotateUserTokenKey", "POST /api/settings/secrets/user-token-key"),
    ];

    public static IReadOnlyList<AuditTerm> Terms { get; } =
    [
        new($"{AuditTerm.Number} users$", count => TranslatablePlural("{count} user", "{count} users", count)),
        new("^everyone$", _ => TranslatableIn("audience of a notification", "Everyone")),
        new("^user(?= )", _ => TranslatableIn("audit subject", "user")),
        new("^topic(?= )", _ => TranslatableIn("audit subject", "topic")),
        new("^group(?= )", _ => TranslatableIn("audit subject", "group")),
    ];
}
