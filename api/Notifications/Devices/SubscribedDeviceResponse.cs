namespace Actors.Api.Notifications;

/// <summary>A newly subscribed device and its token.</summary>
/// <param name="Token">
/// The device token, which is valid until the device is removed. The browser's service worker uses it while no page is
/// open, for example to renew the subscription or mark a notification as read.
/// </param>
internal sealed record SubscribedDeviceResponse(DeviceResponse Device, string Token);
