namespace Actors.Api.Notifications;

/// <summary>A browser that is subscribed to the user's notifications.</summary>
/// <param name="Name">The name that the user gave the device, or null.</param>
/// <param name="Label">The browser and operating system, such as <c>Firefox, Linux</c>.</param>
/// <param name="Origin">The origin (scheme and host) of the device's push service.</param>
/// <param name="EndpointHash">
/// The first 16 hexadecimal digits of the SHA-256 hash of the subscription's endpoint URL. A page uses it to recognize
/// its own device in the list.
/// </param>
/// <param name="LastSuccess">When the push service last accepted a message for the device, or null.</param>
/// <param name="Strikes">
/// The number of deliveries that the push service rejected, or 0 if a delivery succeeded after the last rejection.
/// </param>
/// <param name="LastStatus">
/// The HTTP status of the last rejected delivery. Null if none was rejected or a later delivery succeeded.
/// </param>
/// <param name="On">Whether the device receives notifications.</param>
/// <param name="MutedOrigins">
/// The senders muted on this device, each identified by the <c>origin</c> of its notifications.
/// </param>
/// <param name="Quiet">The hours in which only urgent notifications are delivered, or null.</param>
internal sealed record DeviceResponse(
    string Id,
    string? Name,
    string Label,
    string Origin,
    string EndpointHash,
    DateTimeOffset Created,
    DateTimeOffset? LastSuccess,
    int Strikes,
    int? LastStatus,
    bool On,
    IReadOnlyList<string> MutedOrigins,
    QuietHoursJson? Quiet
)
{
    public static DeviceResponse Create(DeviceInfo device) =>
        new(
            device.Id,
            device.Name,
            device.Label,
            device.Origin,
            device.EndpointHash,
            device.Created,
            device.LastSuccess,
            device.Strikes,
            device.LastStatus,
            device.IsOn,
            device.MutedOrigins,
            QuietHoursJson.Create(device.Quiet)
        );
}
