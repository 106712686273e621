namespace Actors.Notifications;

/// <summary>The stored keys that sign user tokens and Web Push requests.</summary>
public static class NotificationSecrets
{
    public static SecretSetting UserTokenKeys { get; } = new("push-token-key");

    public static SecretSetting VapidKey { get; } = new("vapid-key");
}
