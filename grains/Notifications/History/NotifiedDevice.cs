namespace Actors.Notifications;

/// <summary>A device that a user had when a notification was created. It is stored for the message history.</summary>
/// <param name="Hold">Why the delivery was skipped or deferred, or null if it was due immediately.</param>
internal sealed record NotifiedDevice(string Id, string Name, PushFate? Hold = null);
