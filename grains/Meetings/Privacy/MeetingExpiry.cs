using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>Decides what has expired in one meeting, by the periods of <see cref="MeetingRetention"/>.</summary>
internal sealed class MeetingExpiry(RetentionPeriods retention, IOptions<PublicOptions> organisation)
{
    public async Task<bool> HasExpiredAsync(StoredMeeting meeting)
    {
        var cutoff = await retention.GetCutoffAsync(MeetingRetention.Meetings, CancellationToken.None);
        if (meeting.Closed is { } closed)
        {
            return closed <= cutoff;
        }

        var lastUsed = new[] { meeting.Updated, meeting.LastTimeRunning }.Max();
        var lastPlanned = new[]
        {
            lastUsed,
            meeting.GetStartTime(organisation.Value.Zone),
            meeting.Content.NotAfter,
        }.Max();
        if (lastPlanned <= cutoff)
        {
            return true;
        }

        // A date such as 9999-12-31 must not keep a meeting forever.
        var unusedCutoff = await retention.GetCutoffAsync(MeetingRetention.UnusedMeetings, CancellationToken.None);
        return lastUsed <= cutoff && lastUsed <= unusedCutoff;
    }

    /// <summary>Returns the state without the earlier occurrences that have expired, or the same instance.</summary>
    public async Task<MeetingState> WithoutExpiredOccurrencesAsync(MeetingState state)
    {
        if (state.Occurrences.Count == 0)
        {
            return state;
        }

        var cutoff = await retention.GetCutoffAsync(MeetingRetention.Meetings, CancellationToken.None);
        var kept = state.Occurrences.SkipWhile(occurrence => occurrence.End <= cutoff).ToList();
        return kept.Count == state.Occurrences.Count ? state : state with { Occurrences = kept };
    }

    /// <summary>Returns whether the meeting was erased so recently that its GUID must not be used again.</summary>
    public async Task<bool> KeepsErasureTimeAsync(MeetingState state) =>
        state.ErasedAt > await retention.GetCutoffAsync(MeetingRetention.Meetings, CancellationToken.None);

    /// <summary>Returns the cutoff of recordings, attendance and visits, or null if none are left to delete.</summary>
    public async Task<DateTimeOffset?> FindRecordingCutoffAsync(MeetingState state)
    {
        var meeting = state.GetMeeting();
        var until = await retention.GetCutoffAsync(MeetingRetention.Recordings, CancellationToken.None);
        if (until <= meeting.Created)
        {
            return null;
        }

        var hasRecordingsLeft =
            meeting.LastTimeRunning is { } lastRunning && !(meeting.RecordingsExpiredUntil > lastRunning);
        var hasTimesLeft =
            state.GetAttendance().Any(entry => entry.LastSeen <= until)
            || state.Evidence.Visits.Any(visit => visit.Until <= until);
        return hasRecordingsLeft || hasTimesLeft ? until : null;
    }
}
