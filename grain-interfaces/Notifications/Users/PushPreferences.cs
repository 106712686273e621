namespace Actors.Notifications;

/// <summary>The muted senders and quiet hours of a user or of a single device.</summary>
/// <param name="MutedOrigins">The names of the muted senders (<see cref="NotificationContent.Origin"/>).</param>
/// <param name="Quiet">The quiet hours, or null for none.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.preferences")]
public sealed record PushPreferences(ImmutableArray<string> MutedOrigins, QuietHours? Quiet)
{
    public const int MaxMutedOrigins = 50;
}
