namespace Actors.Notifications;

/// <summary>The priority of a delivery. Lower values go first.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum DeliveryPriority
{
    /// <summary>For a message to a single user.</summary>
    Direct = 0,

    /// <summary>For a message to a list of users or a group.</summary>
    Bulk = 1,

    /// <summary>For a message to a public topic or to everyone.</summary>
    Broadcast = 2,
}
