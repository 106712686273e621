using Actors.Api.StaffConsole.Administration;

namespace Actors.Api.Notifications;

/// <summary>The labels and explanations of the settings for notifications.</summary>
internal static class NotificationsSettingTexts
{
    public static IReadOnlyList<SettingTopic> Topics { get; } =
    [
        new(
            Translatable("Notifications"),
            Translatable("Delivery to phones and browsers."),
            [
                new(
                    "Push:Subject",
                    Translatable("Contact for push services"),
                    Translatable("Apple refuses notifications unless this is a public address.")
                ),
                new("Push:KeepNotifications", Translatable("Keep notifications for"), SettingExplanations.Retention),
                new("Push:KeepDeliveries", Translatable("Keep delivery records for"), SettingExplanations.Retention),
                new(
                    "Push:UserTokenLifetime",
                    Translatable("A link from your portal works for"),
                    Translatable("Users open this link to turn on notifications.")
                ),
                new(
                    "Push:AllowedHosts",
                    Translatable("Allowed push services"),
                    Translatable("Without it, any public service is allowed.")
                ),
                new(
                    "Push:PublicKey",
                    Translatable("Public signing key"),
                    Translatable("Without it, a key pair is generated.")
                ),
                new(
                    "Push:PrivateKey",
                    Translatable("Private signing key"),
                    Translatable("If it changes, every user must turn notifications on again.")
                ),
                new(
                    "Push:AllowPrivateEndpoints",
                    Translatable("Allow push services on a private network"),
                    Translatable("For tests only.")
                ),
                new("Push:Http2Cleartext", Translatable("Allow unencrypted HTTP/2"), Translatable("For tests only.")),
            ]
        ),
    ];
}
