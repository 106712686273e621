namespace Actors.Platform.Tests;

internal sealed class NotificationsFacts : ModuleFacts
{
    public override string AccessRules =>
        """
            push.manage               GET    /api/groups
            push.send                 DELETE /api/groups/{id}/members/
            push.send push.manage     GET    /api/groups/{id}/members/
            push.send                 POST   /api/groups/{id}/members/
            push.send                 PUT    /api/groups/{id}/members/
            push.send                 POST   /api/groups/{id}/members/remove
            push.send                 POST   /api/notification/add/
            push.send                 POST   /api/notifications/
            push.send                 GET    /api/notifications/{id}
            push.send                 PUT    /api/notifications/{id}
            push.send                 POST   /api/notifications/{id}/cancel
            push.manage               GET    /api/push/messages
            push.manage               GET    /api/push/messages/{reference}
            push.manage               GET    /api/push/messages/{reference}/recipients
            push.send                 POST   /api/push/messages/{reference}/stop
            push.send                 POST   /api/push/messages/{reference}/withdraw
            push.send push.manage     GET    /api/push/messages/{reference}/failures
            push.send push.manage     GET    /api/push/everyone
            push.send push.manage     GET    /api/push/topics
            push.send                 POST   /api/push/topics
            push.send                 DELETE /api/push/topics/{topicId}
            push.send push.manage     GET    /api/push/topics/{topicId}
            push.send                 PUT    /api/push/topics/{topicId}
            console.read              GET    /api/push/services
            push.manage               GET    /api/push/upcoming
            push.manage               GET    /api/push/users
            push.manage               GET    /api/push/users/{id}
            push.manage               GET    /api/push/users/{id}/messages
            admin                     POST   /api/settings/secrets/user-token-key
            admin                     POST   /api/settings/tests/push
            push.user                 POST   /api/users/{id}/tokens
            push.manage               GET    /console/notifications
            push.manage               GET    /console/notifications/groups
            push.manage               GET    /console/notifications/groups/group
            push.manage               GET    /console/notifications/messages/{reference}
            push.manage               GET    /console/notifications/people
            push.manage               GET    /console/notifications/people/person
            push.manage               GET    /console/notifications/topics
            push.manage               GET    /console/notifications/upcoming
            console.read              GET    /console/notifications/services
            push.manage+push.send     GET    /console/notifications/write
            anyone                    GET    /sample/device/{key}
            anyone                    POST   /sample/device/{key}/{id}/{verb}
            anyone                    GET    /notifications
            user                      GET    /push/notifications/
            user                      GET    /push/notifications/unread
            user                      POST   /push/notifications/{id}/ack
            user                      GET    /push/notifications/{id}/deliveries
            user                      POST   /push/notifications/{id}/forget
            user                      POST   /push/notifications/{id}/shown
            user                      GET    /push/preferences/
            user                      PATCH  /push/preferences/
            user                      PUT    /push/preferences/
            anyone                    GET    /push/public-key
            user                      DELETE /push/subscriptions/
            user                      GET    /push/subscriptions/
            user                      POST   /push/subscriptions/
            user                      DELETE /push/subscriptions/{id}
            user                      GET    /push/subscriptions/{id}
            user                      PATCH  /push/subscriptions/{id}
            user                      POST   /push/subscriptions/{id}/test
            anyone                    PUT    /push/topic-subscription
            anyone                    POST   /push/topic-subscription/lookup
            anyone                    POST   /push/topic-subscription/remove
            anyone                    GET    /push/topics
            anyone                    GET    /news
            anyone                    GET    /news.webmanifest
            user                      HUB    NotificationsHub.Acknowledge
            user                      HUB    NotificationsHub.Forget
            """;

    public override string[] TemporaryChanges =>
        ["POST /api/settings/secrets/user-token-key", "POST /api/settings/tests/push"];

    public override string[] CacheableRoutes => ["GET /notifications", "GET /news", "GET /news.webmanifest"];

    public override string[] SignedRoutes => ["POST /api/notification/add/"];

    public override (string Path, bool NeedsToken)[] PathsWithGrainKeys => [("/api/notifications/{1}", true)];

    public override (string Name, string Route, string Page)[] Switches =>
        [("notifications", "/api/push/messages", "/notifications")];

    public override (string Name, string Path)[] PageAliases =>
        [("notifications", "/notifications.html"), ("notifications", "/news.html")];

    public override string[] PublicPages => ["/notifications", "/news"];

    public override (string Role, string Entries)[] RoleMenus => [("notifications", "Notifications, System status")];

    public override string[] MenuEntries => ["Notifications"];

    public override string[] SecretSettings => ["Push:PrivateKey"];

    public override string[] AddressSettings => ["Push:Subject"];

    public override (string Name, Type Type, Type Writer)[] JsonColumns =>
        [
            ("notification", typeof(NotificationContent), typeof(NotificationContentCodec)),
            ("notified-device", typeof(NotifiedDevice), typeof(ColumnTypes)),
        ];

    public override string StorageWithoutWithdrawals =>
        """
            notification push_delivery push_message_users push_series push_subscriber push_user state:push-statistics
            """;
}
