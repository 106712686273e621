namespace Actors.Notifications;

/// <summary>A device in the persisted user state.</summary>
/// <param name="Id">A random id that is never reused.</param>
/// <param name="Strikes">The number of rejected deliveries recorded since the device last subscribed.</param>
/// <param name="LastStatus">The HTTP status of the last rejection, or null.</param>
/// <param name="LastStrike">The time of the last rejection, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.stored-device")]
internal sealed record StoredDevice(
    string Id,
    PushSubscription Subscription,
    string Label,
    string? Name,
    DateTimeOffset Created,
    bool IsOff,
    PushPreferences? Preferences,
    int Strikes,
    int? LastStatus,
    DateTimeOffset? LastStrike
)
{
    /// <summary>The senders that are muted on this device.</summary>
    public ImmutableArray<string> MutedOrigins => Preferences?.MutedOrigins ?? [];
}
