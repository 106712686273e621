namespace Actors.Meetings;

/// <summary>Tracks since when people could reach both Actors and one BigBlueButton server without a break.</summary>
/// <remarks>It is kept in memory on purpose: a restart is a break, and so is a restore.</remarks>
internal sealed class Reachability(DateTimeOffset start)
{
    /// <summary>Both signs come every 30 seconds. After a longer silence, something was down or suspended.</summary>
    private static readonly TimeSpan s_maxSilence = TimeSpan.FromSeconds(90);

    private DateTimeOffset? _since;
    private DateTimeOffset _apiSeenAt = start;
    private DateTimeOffset _serverSeenAt = start;

    /// <summary>Returns the start of the unbroken period that includes this moment, or null.</summary>
    public DateTimeOffset? GetSince(DateTimeOffset now) =>
        now - _apiSeenAt <= s_maxSilence && now - _serverSeenAt <= s_maxSilence ? _since : null;

    public void RecordApiProcess(DateTimeOffset now)
    {
        _since = GetSince(now);
        _apiSeenAt = now;
    }

    public void RecordPoll(DateTimeOffset now, bool hasSucceeded)
    {
        _since = hasSucceeded ? GetSince(now) ?? now : null;
        _serverSeenAt = now;
    }
}
