namespace Actors.Meetings;

/// <summary>What one activation of a meeting knows about its conference, and the lobby pages that follow it.</summary>
/// <remarks>It is kept in memory and never writes the meeting's state, so interleaved grain calls may use it.</remarks>
internal sealed class ConferenceWatch(
    ConferenceMonitor monitor,
    IOptions<PublicOptions> organisation,
    TimeProvider time,
    ILogger<MeetingGrain> logger
)
{
    /// <summary>How old the participant counts can be before they are reloaded.</summary>
    private static readonly TimeSpan s_presenceMaxAge = TimeSpan.FromMinutes(1);

    /// <summary>Keeps a full lobby from calling the server's grain for every request.</summary>
    private static readonly TimeSpan s_outageCheckInterval = TimeSpan.FromSeconds(1);

    private readonly Watchers _pages = new(time, logger);

    /// <summary>The waits and joins that have not been stored yet, oldest first.</summary>
    private readonly List<Visit> _sightings = [];

    /// <summary>Whether <see cref="Presence"/> has yet to be applied to the attendance.</summary>
    private bool _isPresenceNew;

    /// <summary>The value of <see cref="OutageStart"/> that the open lobby pages last received.</summary>
    private DateTimeOffset? _pushedOutageStart;

    private long? _outageCheckTimestamp;

    /// <summary>The latest participant counts, or null if this activation has not received any.</summary>
    public MeetingPresence? Presence { get; private set; }

    /// <summary>When this activation last saw the conference running. The grain stores it a moment later.</summary>
    public DateTimeOffset? LastSeenRunning { get; private set; }

    /// <summary>Since when BigBlueButton has not responded for this meeting, or null.</summary>
    public DateTimeOffset? OutageStart { get; private set; }

    public bool IsRunning => Presence is { Running: true };

    /// <summary>The participant counts as pages show them: zero if they are unknown, and with the outage.</summary>
    public MeetingPresence Current =>
        (Presence ?? MeetingPresence.Empty(time.GetUtcNow())) with
        {
            UnavailableSince = OutageStart,
        };

    public Guid ActivationId => _pages.ActivationId;

    /// <summary>Returns newer participant counts if the known ones are missing or stale, and otherwise null.</summary>
    public async Task<MeetingPresence?> FindNewerPresenceAsync(Guid meetingId, StoredMeeting meeting)
    {
        var isFresh = Presence is { } cached && (time.GetUtcNow() - cached.At).Duration() < s_presenceMaxAge;
        if (isFresh || meeting.Server.Length == 0)
        {
            return null;
        }

        var seen = await monitor.TryGetPresenceAsync(meetingId, meeting.Server);
        return Presence is null || seen?.At > Presence.At ? seen : null;
    }

    public void SetPresence(MeetingPresence presence)
    {
        Presence = presence;
        _isPresenceNew = true;
        if (presence.Running)
        {
            LastSeenRunning = presence.At;
        }
    }

    public async Task CheckForOutageAsync(StoredMeeting meeting)
    {
        var isFresh = _outageCheckTimestamp is { } last && time.GetElapsedTime(last) < s_outageCheckInterval;
        if (!isFresh && meeting.Server.Length > 0)
        {
            OutageStart = await monitor.FindOutageStartAsync(meeting);
            _outageCheckTimestamp = time.GetTimestamp();
        }
    }

    /// <summary>Notes what a person is doing now.</summary>
    public void AddSighting(StoredLink? link, MeetingRole role, VisitKind kind)
    {
        var now = time.GetUtcNow();
        var seen = kind is VisitKind.Waited && OutageStart is not null ? VisitKind.WaitedInOutage : kind;
        var sighting = new Visit(link?.Number ?? MeetingRecord.NoLink, role, seen, now, now);

        // Keep only each person's latest, so that the list stays short while the grain is too busy to store it.
        _sightings.RemoveAll(known => known.IsBySamePerson(sighting) && known.Kind == seen);
        _sightings.Add(sighting);
    }

    /// <summary>Returns the state with the latest poll and sightings, or the same instance if nothing is new.</summary>
    public async Task<MeetingState> ApplyToAsync(Guid meetingId, MeetingState state)
    {
        if (state.Meeting is not { } meeting)
        {
            return state;
        }

        var presence = _isPresenceNew ? Presence : null;
        _isPresenceNew = false;
        var evidence = TakeSightings(state, presence);
        var attendance = presence is null
            ? state.GetAttendance()
            : await monitor.ObserveAttendanceAsync(meetingId, state, presence);
        var seen = meeting with { LastTimeRunning = LastSeenRunning ?? meeting.LastTimeRunning };
        var isKnown = seen == meeting && evidence == state.Evidence && attendance.SequenceEqual(state.GetAttendance());
        var next = isKnown ? state : state with { Meeting = seen, Attendance = [.. attendance], Evidence = evidence };
        return await monitor.CheckJoinsAsync(next);
    }

    /// <summary>Returns the stored attendance, without claiming presence during a gap in the polls.</summary>
    public ImmutableArray<AttendanceEntry> GetAttendance(MeetingState state) =>
        AttendanceLog.AsOf(state.GetAttendance(), time.GetUtcNow(), monitor.MaxObservationGap);

    /// <summary>Reports new participant counts to the lobby pages, the webhooks and the waiting room.</summary>
    public async Task PublishAsync(Guid meetingId, StoredMeeting meeting, MeetingPresence presence)
    {
        await NotifyPagesAsync();
        await monitor.PublishAsync(meetingId, meeting, presence);
    }

    public async Task AddPageAsync(PageSubscription subscription, Guid knownActivationId)
    {
        // A server that is down reports nothing, so the regular renewal of a subscription announces its outage.
        if (OutageStart != _pushedOutageStart)
        {
            await NotifyPagesAsync();
        }

        _pages.Add(subscription);
        if (knownActivationId != ActivationId)
        {
            await subscription.SendAsync(new PresencePush(Current));
        }
    }

    public void RemovePage(PageSubscription subscription) => _pages.Remove(subscription);

    public Task NotifyPagesAsync()
    {
        _pushedOutageStart = OutageStart;
        return _pages.NotifyAsync(new PresencePush(Current));
    }

    /// <summary>Forgets the conference of a deleted meeting.</summary>
    public void Forget()
    {
        Presence = null;
        LastSeenRunning = null;
        _sightings.Clear();
    }

    private MeetingEvidence TakeSightings(MeetingState state, MeetingPresence? presence)
    {
        List<Visit> sightings = [.. _sightings];
        _sightings.Clear();
        var rules = new OutcomeRules(state, organisation.Value.Zone);
        var evidence = state.Evidence;
        if (
            presence is { Moderators: > 0 }
            && presence.Participants > presence.Moderators
            && !(presence.At > rules.Hours.LatestCall)
            && !(presence.At < evidence.Since)
        )
        {
            evidence = evidence with { LastMet = presence.At };
        }

        // A link can have been erased since its holder was seen.
        return sightings
            .Where(visit => visit.Link == MeetingRecord.NoLink || state.Links.Exists(link => link.Number == visit.Link))
            .Where(visit => rules.Hours.IsNear(visit.From))
            .Aggregate(evidence, (known, visit) => known.Add(visit));
    }
}
