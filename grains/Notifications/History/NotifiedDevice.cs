namespace Actors.Notifications;

/// <summary>A device that a user had when a notification was created. It is stored for the message history.</summary>
/// <param name="Hold">Why the device got no delivery. It has no meaning for a device that got one.</param>
internal sealed record NotifiedDevice(string Id, string Name, PushFate? Hold = null);
