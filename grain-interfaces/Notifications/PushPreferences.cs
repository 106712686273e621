namespace Actors.Notifications;

/// <summary>The muted senders and quiet hours of a user or of a single device.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.preferences")]
public sealed record PushPreferences(ImmutableArray<string> MutedOrigins, QuietHours? Quiet);
