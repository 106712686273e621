namespace Actors.Notifications;

/// <summary>A snapshot of a device at the time its user was notified.</summary>
/// <param name="Hold">Why the delivery was skipped or deferred, or null if it was due immediately.</param>
internal sealed record NotifiedDevice(string Id, string Name, PushFate? Hold = null);
