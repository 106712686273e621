namespace Actors.Notifications;

/// <summary>Applies a form to a user's preferences, which another device may have changed while it was open.</summary>
internal static class PreferenceRules
{
    public static PushPreferences Merge(PushPreferences shown, PushPreferences entered, PushPreferences current)
    {
        var muted = entered.MutedOrigins.Except(shown.MutedOrigins, StringComparer.Ordinal);
        var unmuted = shown.MutedOrigins.Except(entered.MutedOrigins, StringComparer.Ordinal);
        var kept = current.MutedOrigins.Except(unmuted, StringComparer.Ordinal);
        return new([.. kept.Union(muted, StringComparer.Ordinal)], Merge(shown.Quiet, entered.Quiet, current.Quiet));
    }

    private static QuietHours? Merge(QuietHours? shown, QuietHours? entered, QuietHours? current)
    {
        if (entered == shown)
        {
            return current;
        }

        // Times of day in different zones cannot be combined.
        if (shown is null || entered is null || current is null || entered.TimeZone != current.TimeZone)
        {
            return entered;
        }

        return current with
        {
            From = entered.From == shown.From ? current.From : entered.From,
            To = entered.To == shown.To ? current.To : entered.To,
        };
    }
}
