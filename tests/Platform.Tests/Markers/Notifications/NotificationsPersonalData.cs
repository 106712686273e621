using static Actors.ApiKit.StorageKind;

namespace Actors.ApiKit;

internal sealed class NotificationsPersonalData : ModulePersonalData
{
    public override string[] WebhookEvents => [WebhookEventTypes.MessageFailed, WebhookEventTypes.MessageUnreached];

    public override StorageDeclaration[] Tables =>
        [
            new("push_user", Deleted, "User ID and last activity"),
            new("push_subscriber", Deleted, "User ID and push endpoint"),
            new("push_group_member", Deleted, "A user's groups"),
            new("push_message", Deleted, "Text and recipient"),
            new("push_series", NotPlanted, "The text of a repeated message, which only the console writes"),
            new("notification", Deleted, "A user's list of notifications"),
            new("push_delivery", Deleted, "Deliveries to a user's devices"),
            new("push_message_users", Blanked, "The recipients of a message to several users"),
            new("push_topic", NotPersonal, "The names of public topics"),
            new("push_public_device", Pseudonymous, "A browser's push endpoint, which is linked to no person"),
            new("push_topic_device", Pseudonymous, "The topics of such a browser"),
        ];

    public override StorageDeclaration[] GrainStates =>
        [
            new("user", Deleted, "User ID, devices and preferences"),
            new("push-statistics", NotPersonal, "Counts per push service"),
        ];
}
