namespace Actors.Notifications;

/// <summary>The purpose of a delivery. The values are persisted: do not renumber.</summary>
public enum DeliveryKind
{
    Show = 0,

    /// <summary>
    /// A push that tells the device to hide a notification, because the user read or dismissed it elsewhere.
    /// </summary>
    Remove = 1,
}
