namespace Actors.Notifications;

/// <summary>A request to register a browser as one of the user's devices.</summary>
/// <param name="Label">The browser and operating system from the User-Agent header, at most 200 characters.</param>
/// <param name="Replaces">The id of the device whose subscription is being renewed, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.subscribe")]
public sealed record SubscribeDevice(PushSubscription Subscription, string Label, string? Replaces);
