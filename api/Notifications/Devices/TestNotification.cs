namespace Actors.Api.Notifications;

/// <summary>The notification with which users and administrators test a device.</summary>
internal static class TestNotification
{
    public static NotificationContent Create(Language language, DateTimeOffset now, int lifetimeSeconds) =>
        new(
            "test",
            language.L("Test notification"),
            language.L("Notifications work on this device."),
            Url: null,
            Icon: null,
            Image: null,
            language.Code,
            Actions: [],
            lifetimeSeconds,
            Urgency.High,
            Topic: null,
            ValidFrom: null,
            now.AddSeconds(lifetimeSeconds)
        );
}
