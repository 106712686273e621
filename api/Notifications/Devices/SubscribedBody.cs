namespace Actors.Api.Notifications;

/// <summary>A newly subscribed device and its token.</summary>
/// <param name="Token">
/// The device token. The browser's service worker uses it to renew the subscription and to mark notifications while no
/// page is open. It is valid until the device is removed.
/// </param>
internal sealed record SubscribedBody(DeviceBody Device, string Token);
