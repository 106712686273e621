namespace Actors.Notifications;

/// <summary>A partial update of a device. Null values leave the corresponding setting unchanged.</summary>
/// <param name="Name">The new name. An empty string removes the name.</param>
/// <param name="KeepsMuted">
/// If true, the muted senders in <paramref name="Preferences"/> are ignored and the current ones are kept.
/// </param>
/// <param name="KeepsQuiet">
/// If true, the quiet hours in <paramref name="Preferences"/> are ignored and the current ones are kept.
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
