namespace Actors.Meetings;

/// <summary>
/// Tracks since when Actors has been able to see people come, and get in, on one BigBlueButton server.
/// </summary>
/// <remarks>It is kept in memory on purpose: a restart is a break, and so is a restore.</remarks>
internal sealed class Reachability(DateTimeOffset start)
{
    /// <summary>Both signs come every 30 seconds. After a longer silence, something was down or suspended.</summary>
    private static readonly TimeSpan s_maxSilence = TimeSpan.FromSeconds(90);

    private DateTimeOffset? _since;
    private DateTimeOffset? _answeredSince;
    private DateTimeOffset _apiSeenAt = start;
    private DateTimeOffset _polledAt = start;

    /// <summary>Returns since when Actors has been running without a break, or null.</summary>
    /// <remarks>A failed poll is no break. Every link leads through Actors, which still sees who comes.</remarks>
    public DateTimeOffset? GetSince(DateTimeOffset now) =>
        now - _apiSeenAt <= s_maxSilence && now - _polledAt <= s_maxSilence ? _since : null;

    /// <summary>Returns since when the server has answered every poll, or null.</summary>
    public DateTimeOffset? GetAnsweredSince(DateTimeOffset now) =>
        now - _polledAt <= s_maxSilence ? _answeredSince : null;

    public void RecordApiProcess(DateTimeOffset now)
    {
        _since = GetSince(now);
        _apiSeenAt = now;
    }

    public void RecordPoll(DateTimeOffset now, bool hasSucceeded)
    {
        _since = GetSince(now) ?? now;
        _answeredSince = hasSucceeded ? GetAnsweredSince(now) ?? now : null;
        _polledAt = now;
    }
}
