namespace Actors.Platform.Tests.Stores;

internal sealed class StoredNotificationSecrets : ModuleSecrets
{
    public override SecretSetting[] Keys => [NotificationSecrets.UserTokenKeys, NotificationSecrets.VapidKey];
}
