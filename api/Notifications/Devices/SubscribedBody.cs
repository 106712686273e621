namespace Actors.Api.Notifications;

/// <summary>A newly subscribed device and its token.</summary>
/// <param name="Token">
/// Lets the service worker renew the subscription and acknowledge or dismiss notifications while no page is open. It is
/// valid until the device is removed.
/// </param>
internal sealed record SubscribedBody(DeviceBody Device, string Token);
