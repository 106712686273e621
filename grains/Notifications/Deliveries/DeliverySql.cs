namespace Actors.Notifications;

/// <summary>SQL for the table <c>push_delivery</c>, whose rows are identified by notification and device.</summary>
/// <remarks>
/// No index starts with the notification, because a message to many users would then change most of its pages. A query
/// for a notification must also name its message or its user.
/// </remarks>
internal static class DeliverySql
{
    /// <summary>Pending or retrying, written as in the partial index. A table's alias can precede it.</summary>
    public static readonly string IsWaiting = $"state < {(int)DeliveryState.Sent}";
}
