namespace Actors.Notifications;

/// <summary>The priority of a delivery. Lower values go first. The values are persisted: do not renumber.</summary>
public enum DeliveryPriority
{
    Direct = 0,
    Bulk = 1,
}
