namespace Actors.Notifications;

/// <summary>The outcome of a notification on one device.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum PushFate
{
    /// <summary>The outcome cannot be determined, because the delivery records are too old.</summary>
    Unknown = 0,

    /// <summary>The user had no devices.</summary>
    NoDevice = 1,
    DeviceOff = 2,

    /// <summary>The user had muted the sender.</summary>
    Muted = 3,

    /// <summary>The delivery is deferred until the quiet hours end.</summary>
    QuietHours = 4,
    Waiting = 5,
    Retrying = 6,

    /// <summary>The push service accepted the message, but the device has not confirmed displaying it.</summary>
    Sent = 7,

    /// <summary>The device confirmed that it displayed the notification.</summary>
    Shown = 8,

    /// <summary>The delivery failed permanently, for example because the push service found it invalid.</summary>
    Refused = 9,

    /// <summary>The push service rejected the VAPID keys with which Actors authenticates.</summary>
    KeysRefused = 10,
    Expired = 11,
    ExpiredInQuietHours = 12,

    /// <summary>The user acknowledged or dismissed the notification before it was sent.</summary>
    AlreadyRead = 13,
    Unsubscribed = 14,

    /// <summary>The message was stopped before it reached the device.</summary>
    Stopped = 15,

    /// <summary>A newer notification took its place before it was sent.</summary>
    Replaced = 16,
}
