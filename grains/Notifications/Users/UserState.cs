namespace Actors.Notifications;

/// <summary>The persisted state of <see cref="UserGrain"/>.</summary>
[GenerateSerializer, Alias("actors.notifications.user-state")]
internal sealed record UserState
{
    /// <summary>The limit of devices per user. It bounds the stored state and the deliveries of a notification.</summary>
    public const int MaxDevices = 10;

    /// <summary>The name under which the state is stored.</summary>
    public const string Name = "user";

    /// <summary>The devices, oldest first. Limited by <see cref="MaxDevices"/>.</summary>
    [Id(0)]
    public List<StoredDevice> Devices { get; set; } = [];

    [Id(1)]
    public PushPreferences? Preferences { get; set; }

    /// <summary>The IDs of recently removed devices whose subscriptions had expired.</summary>
    [Id(2)]
    public List<string>? Expired { get; set; }
}
