namespace Actors.Notifications;

/// <summary>The purpose of a delivery. The values are persisted: do not renumber.</summary>
public enum DeliveryKind
{
    Show = 0,

    /// <summary>Removes a displayed notification that the user acknowledged or dismissed elsewhere.</summary>
    Remove = 1,
}
