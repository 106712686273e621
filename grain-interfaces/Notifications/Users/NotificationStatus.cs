namespace Actors.Notifications;

/// <summary>The outcome of an operation on a device or a notification.</summary>
[GenerateSerializer, Alias("actors.notifications.status")]
public enum NotificationStatus
{
    /// <summary>The operation succeeded.</summary>
    Done = 0,

    /// <summary>The device or notification does not exist.</summary>
    Unknown = 1,

    /// <summary>The device is switched off.</summary>
    Off = 2,

    /// <summary>The rate limit for test notifications was exceeded.</summary>
    TooOften = 3,
}
