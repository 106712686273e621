namespace Actors.Notifications;

/// <summary>The urgency of a message (RFC 8030, section 5.3). The values are persisted: do not renumber.</summary>
[GenerateSerializer, Alias("actors.notifications.urgency")]
public enum Urgency
{
    /// <summary>For devices that are on power and Wi-Fi.</summary>
    VeryLow = 0,

    /// <summary>For devices that are on power or Wi-Fi.</summary>
    Low = 1,

    /// <summary>The default urgency.</summary>
    Normal = 2,

    /// <summary>Delivered immediately, regardless of muted origins and quiet hours.</summary>
    High = 3,
}
