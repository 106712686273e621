namespace Actors.Notifications;

/// <summary>A live update for the user's open pages: a device was added, changed or removed.</summary>
/// <param name="Count">The number of devices that the user now has.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.devices-push")]
public sealed record DevicesChangedPush(int Count) : Push;
