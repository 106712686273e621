namespace Actors.Notifications;

/// <summary>The state of a delivery to one device.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
[GenerateSerializer, Alias("actors.notifications.delivery-state")]
public enum DeliveryState
{
    /// <summary>The delivery waits for its first attempt, or for the end of quiet hours.</summary>
    Pending = 0,

    /// <summary>At least one attempt has failed and a retry is scheduled.</summary>
    Retrying = 1,

    /// <summary>The push service accepted the message.</summary>
    Sent = 2,

    /// <summary>The delivery failed permanently and is not retried.</summary>
    Failed = 3,

    /// <summary>The delivery was abandoned, because its time ran out, or it was muted, replaced or stopped.</summary>
    Expired = 4,

    /// <summary>The subscription ended, or the device was removed or switched off.</summary>
    Gone = 5,

    /// <summary>The user read or dismissed the notification before this delivery was made. It is no failure.</summary>
    Read = 6,
}
