namespace Actors.Api.Tallying.Doors;

/// <summary>Decides how long a phone can link to other phones without reaching the API.</summary>
internal static class PeerCredentialLifetime
{
    private static readonly TimeSpan s_min = TimeSpan.FromHours(12);

    /// <summary>Offline phones accept the scans of a lost phone for as long as its credential lasts.</summary>
    private static readonly TimeSpan s_max = TimeSpan.FromDays(7);

    /// <summary>Returns a lifetime that covers a festival without a network, if one is near or under way.</summary>
    public static TimeSpan GetDefault(EntryRules rules, DateTimeOffset now)
    {
        var calendar = new EventCalendar(rules);
        if (calendar.IsOngoing || calendar.Span.From - now > s_max)
        {
            return s_min;
        }

        var remaining = calendar.Span.Until - now;
        return TimeSpan.FromTicks(Math.Clamp(remaining.Ticks, s_min.Ticks, s_max.Ticks));
    }
}
