namespace Actors.Api.Notifications;

/// <summary>A user's devices, oldest first.</summary>
/// <param name="Expired">The ids of devices whose subscriptions expired. Their browsers should resubscribe.</param>
internal sealed record DeviceList(IReadOnlyList<DeviceResponse> Items, IReadOnlyList<string> Expired);
