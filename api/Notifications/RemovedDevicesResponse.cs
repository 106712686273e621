namespace Actors.Api.Notifications;

/// <summary>The number of devices that were removed.</summary>
internal sealed record RemovedDevicesResponse(int Removed);
