namespace Actors.Api.Notifications;

/// <summary>The preferences that apply to all of a user's devices.</summary>
/// <param name="MutedOrigins">
/// The senders that the user has muted, each identified by the <c>origin</c> of its notifications.
/// </param>
/// <param name="Quiet">The hours in which only urgent notifications are delivered, or null.</param>
internal sealed record NotificationPreferencesResponse(IReadOnlyList<string> MutedOrigins, QuietHoursJson? Quiet)
{
    public static NotificationPreferencesResponse Create(PushPreferences preferences) =>
        new(preferences.MutedOrigins, QuietHoursJson.Create(preferences.Quiet));
}
