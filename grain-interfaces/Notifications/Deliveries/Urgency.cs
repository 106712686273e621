namespace Actors.Notifications;

/// <summary>The urgency of a message (RFC 8030, section 5.3).</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
[GenerateSerializer, Alias("actors.notifications.urgency")]
public enum Urgency
{
    /// <summary>Delivered only when the device is both charging and on Wi-Fi.</summary>
    VeryLow = 0,

    /// <summary>Delivered only when the device is charging or on Wi-Fi.</summary>
    Low = 1,

    /// <summary>The default urgency.</summary>
    Normal = 2,

    /// <summary>Delivered immediately, even if the sender is muted or during quiet hours.</summary>
    High = 3,
}
