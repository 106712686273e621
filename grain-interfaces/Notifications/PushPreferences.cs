namespace Actors.Notifications;

/// <summary>The muted origins and quiet hours of a user or of a single device.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.preferences")]
public sealed record PushPreferences(ImmutableArray<string> MutedOrigins, QuietHours? Quiet);
