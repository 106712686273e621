namespace Actors.Notifications;

/// <summary>A partial update of a device. Null values leave the corresponding setting unchanged.</summary>
/// <param name="Name">The new name. An empty string removes the name.</param>
/// <param name="KeepsMuted">
/// Whether to keep the device's muted senders, ignoring those in <paramref name="Preferences"/>.
/// </param>
/// <param name="KeepsQuiet">
/// Whether to keep the device's quiet hours, ignoring those in <paramref name="Preferences"/>.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.notifications.change-device")]
public sealed record ChangeDevice(
    string Id,
    string? Name,
    bool? IsOn,
    PushPreferences? Preferences,
    bool KeepsMuted = false,
    bool KeepsQuiet = false
);
