namespace Actors.Notifications;

/// <summary>What has become of a message as a whole.</summary>
public enum PushMessageStatus
{
    Scheduled,

    /// <summary>Deliveries are still being queued, attempted or held for quiet hours.</summary>
    Sending,

    /// <summary>The message is finished, and the push service of at least one device accepted it.</summary>
    Sent,

    /// <summary>The message is finished and reached no device.</summary>
    NotDelivered,

    Stopped,

    /// <summary>The delivery records are no longer kept.</summary>
    Unknown,

    /// <summary>The message needed no push, because it was read in the list while its deliveries were waiting.</summary>
    Read,
}
