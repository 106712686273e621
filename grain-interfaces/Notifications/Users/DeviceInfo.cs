namespace Actors.Notifications;

/// <summary>A browser that is subscribed to a user's notifications.</summary>
/// <param name="Name">The name that the user gave the device, or null.</param>
/// <param name="Label">The browser and operating system, such as <c>Firefox, Linux</c>.</param>
/// <param name="Origin">The origin (scheme and host) of the device's push service.</param>
/// <param name="EndpointHash">
/// The first 16 hexadecimal digits of the SHA-256 hash of the subscription's endpoint URL.
/// </param>
/// <param name="LastSuccess">When the push service last accepted a message for the device, or null.</param>
/// <param name="Strikes">
/// The number of deliveries that the push service rejected, or 0 if a delivery succeeded after the last rejection.
/// </param>
/// <param name="LastStatus">The HTTP status of the last rejection, or null if a later delivery succeeded.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.device")]
public sealed record DeviceInfo(
    string Id,
    string? Name,
    string Label,
    string Origin,
    string EndpointHash,
    DateTimeOffset Created,
    DateTimeOffset? LastSuccess,
    int Strikes,
    int? LastStatus,
    bool IsOn,
    ImmutableArray<string> MutedOrigins,
    QuietHours? Quiet
);
