namespace Actors.Api.Notifications;

/// <summary>The preferences that apply to all of a user's devices.</summary>
/// <param name="MutedOrigins">
/// The senders that the user has muted, each identified by the <c>origin</c> of its notifications.
/// </param>
/// <param name="Quiet">The hours in which only urgent notifications are delivered, or null.</param>
internal sealed record PreferencesBody(IReadOnlyList<string> MutedOrigins, QuietBody? Quiet)
{
    public static PreferencesBody Create(PushPreferences preferences) =>
        new(preferences.MutedOrigins, QuietBody.Create(preferences.Quiet));
}
