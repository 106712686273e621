namespace Actors.Notifications;

/// <summary>The purpose of a delivery. The values are persisted: do not renumber.</summary>
public enum DeliveryKind
{
    /// <summary>Tells the device to display a notification.</summary>
    Show = 0,

    /// <summary>
    /// Tells the device to hide a notification, because the user read or dismissed it elsewhere.
    /// </summary>
    Remove = 1,
}
