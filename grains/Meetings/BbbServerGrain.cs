namespace Actors.Meetings;

/// <inheritdoc cref="IBbbServerGrain"/>
internal sealed partial class BbbServerGrain(
    BbbApiProvider bbb,
    BbbServerProvider servers,
    MeetingInstruments instruments,
    IOptions<MeetingOptions> options,
    TimeProvider time,
    ILogger<BbbServerGrain> logger
) : Grain, IBbbServerGrain
{
    private const int NotifyBatchSize = 16;

    /// <summary>How often an idle server is polled. Only its health and the first arrival depend on it.</summary>
    private static readonly TimeSpan s_idlePollInterval = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long the grain keeps polling at the fast rate (<c>Bbb:PollInterval</c>) after a caller asks about a meeting
    /// or creates a conference.
    /// </summary>
    private static readonly TimeSpan s_fastPollingDuration = TimeSpan.FromMinutes(2);

    /// <summary>How long a new conference counts as extra load while its participants arrive.</summary>
    private static readonly TimeSpan s_newConferenceLoadDuration = TimeSpan.FromMinutes(15);

    private static readonly TimeSpan s_minProbeInterval = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan s_notifyTimeout = TimeSpan.FromSeconds(2);

    private readonly MeetingOptions _options = options.Value;
    private readonly List<DateTimeOffset> _conferenceCreationTimes = [];
    private readonly Reachability _reachability = new(time.GetUtcNow());

    /// <summary>
    /// The participant counts that each meeting grain last received. After each poll, counts that differ from these are
    /// sent. A failed send is therefore retried after the next poll.
    /// </summary>
    private readonly Dictionary<Guid, MeetingPresence> _lastSentPresence = [];

    private Dictionary<Guid, MeetingPresence> _presenceByMeeting = [];
    private ImmutableArray<BbbConferenceInfo> _conferences = [];
    private BbbServerStatus _status = new(Answers: true, 0, SilentSince: null, Problem: null, 0, 0, 0, AskedAt: null);
    private DateTimeOffset _fastPollingUntil;
    private DateTimeOffset _idlePolledAt;
    private DateTimeOffset _lastPollFinishedAt;
    private Task _currentPoll = Task.CompletedTask;

    private string Name => this.GetId();

    private ConferenceFinder Finder => field ??= new(Name, bbb.For(Name), servers, _options, time);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _fastPollingUntil = time.GetUtcNow() + s_fastPollingDuration;
        this.RegisterGrainTimer(PollIfDueAsync, TimeSpan.Zero, _options.PollInterval);
        return Task.CompletedTask;
    }

    public Task<BbbServerStatus> GetStatusAsync()
    {
        _conferenceCreationTimes.RemoveAll(at => time.GetUtcNow() - at > s_newConferenceLoadDuration);
        return Task.FromResult(
            _status with
            {
                Placed = _conferenceCreationTimes.Count,
                ReachableSince = _reachability.GetSince(time.GetUtcNow()),
                AnsweredSince = _reachability.GetAnsweredSince(time.GetUtcNow()),
            }
        );
    }

    public Task KeepWatchingAsync()
    {
        _reachability.RecordApiProcess(time.GetUtcNow());
        return Task.CompletedTask;
    }

    public Task<MeetingPresence?> GetPresenceAsync(Guid meeting)
    {
        _fastPollingUntil = time.GetUtcNow() + s_fastPollingDuration;
        if (_presenceByMeeting.TryGetValue(meeting, out var presence))
        {
            return Task.FromResult<MeetingPresence?>(presence);
        }

        if (Finder.IsAbsent(meeting) && _status.AskedAt is { } polledAt)
        {
            return Task.FromResult<MeetingPresence?>(MeetingPresence.Empty(polledAt));
        }

        Finder.Expect(meeting);
        return Task.FromResult<MeetingPresence?>(null);
    }

    public Task<ImmutableArray<RunningConference>> GetRunningConferencesAsync() =>
        Task.FromResult<ImmutableArray<RunningConference>>([
            .. _presenceByMeeting
                .Where(meeting => meeting.Value.Running)
                .Select(meeting => new RunningConference(meeting.Key, meeting.Value.Participants)),
        ]);

    public Task<ImmutableArray<MeetingAttendee>> GetAttendeesAsync(Guid meeting)
    {
        _fastPollingUntil = time.GetUtcNow() + s_fastPollingDuration;
        var id = $"{meeting:D}";
        return Task.FromResult(
            _conferences
                .Where(conference => conference.Id == id)
                .SelectMany(conference => conference.Attendees)
                .ToImmutableArray()
        );
    }

    public async Task<bool> PollWhetherConferenceEndedAsync(Guid meeting)
    {
        // A poll in progress may have started before the conference was created, so wait for it and poll again.
        for (var polls = _currentPoll.IsCompleted ? 1 : 2; polls > 0 && _status.Answers; polls--)
        {
            Finder.Expect(meeting);
            await StartOrJoinPollAsync();
        }

        return _status.Answers && !_presenceByMeeting.ContainsKey(meeting) && Finder.IsAbsent(meeting);
    }

    public Task ExpectConferenceAsync(Guid meeting)
    {
        // Someone is about to join, and a short stay could fall between two polls of an idle server.
        _fastPollingUntil = time.GetUtcNow() + s_fastPollingDuration;
        Finder.Expect(meeting);
        return Task.CompletedTask;
    }

    public Task RecordNewConferenceAsync()
    {
        _fastPollingUntil = time.GetUtcNow() + s_fastPollingDuration;
        _conferenceCreationTimes.Add(time.GetUtcNow());

        // The server has just answered, so its meetings must not be called unavailable until the next poll.
        _status = _status with { SilentSince = null };
        return Task.CompletedTask;
    }

    public async Task<BbbServerStatus> PollUnlessRecentAsync()
    {
        _fastPollingUntil = time.GetUtcNow() + s_fastPollingDuration;
        if (!_currentPoll.IsCompleted || (time.GetUtcNow() - _lastPollFinishedAt).Duration() >= s_minProbeInterval)
        {
            await StartOrJoinPollAsync();
        }

        return await GetStatusAsync();
    }

    public async Task ForcePollAsync()
    {
        _fastPollingUntil = time.GetUtcNow() + s_fastPollingDuration;
        if (!_currentPoll.IsCompleted)
        {
            // A poll is in progress and may be using the old URL or secret. Wait for it to finish, then poll again.
            await StartOrJoinPollAsync();
        }

        await StartOrJoinPollAsync();
    }

    private async Task PollIfDueAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (
            now < _fastPollingUntil
            || (now - _idlePolledAt).Duration() >= s_idlePollInterval
            || _presenceByMeeting.Values.Any(presence => presence.Running)
        )
        {
            await StartOrJoinPollAsync();
            _idlePolledAt = time.GetUtcNow();
        }
    }

    /// <summary>Starts a poll, or returns the one in progress so that concurrent callers share it.</summary>
    private Task StartOrJoinPollAsync()
    {
        if (_currentPoll.IsCompleted)
        {
            _currentPoll = PollNowAsync();
        }

        return _currentPoll;
    }

    private async Task PollNowAsync()
    {
        var polledAt = time.GetUtcNow();
        ImmutableArray<BbbConferenceInfo> meetings;
        try
        {
            meetings = await Finder.PollAsync(_presenceByMeeting.Keys);
            instruments.Polls.Increment("Done");
            _reachability.RecordPoll(polledAt, hasSucceeded: true);
        }
        catch (IOException exception)
        {
            instruments.Polls.Increment("Failed");
            _reachability.RecordPoll(polledAt, hasSucceeded: false);
            if (_status.Answers)
            {
                LogUnreachable(Name, exception.Message);
            }

            _status = _status with
            {
                Answers = false,
                Failures = _status.Failures + 1,
                SilentSince = _status.SilentSince
                    ?? (_conferenceCreationTimes.Exists(at => at > polledAt) ? null : polledAt),
                Problem = exception.Message,
            };
            return;
        }
        finally
        {
            _lastPollFinishedAt = time.GetUtcNow();
        }

        if (!_status.Answers)
        {
            LogReachable(Name);
        }

        // A conference about which the server did not answer keeps its last known state, with the time of that state.
        var unanswered = _presenceByMeeting.Where(known => Finder.Unanswered.Contains(known.Key)).ToList();
        var unansweredIds = unanswered.Select(known => $"{known.Key:D}").ToHashSet(StringComparer.Ordinal);
        _conferences = meetings.AddRange(_conferences.Where(conference => unansweredIds.Contains(conference.Id)));
        _presenceByMeeting = meetings
            .Where(meeting => Guid.TryParseExact(meeting.Id, "D", out _))
            .GroupBy(meeting => Guid.ParseExact(meeting.Id, "D"))
            // BigBlueButton can list an ID twice: https://github.com/bigbluebutton/bigbluebutton/issues/9980
            .ToDictionary(
                group => group.Key,
                group => new MeetingPresence(
                    group.Any(meeting => meeting.Running),
                    group.Sum(meeting => meeting.Participants),
                    group.Sum(meeting => meeting.Moderators),
                    polledAt,
                    HashAttendees(group.SelectMany(meeting => meeting.Attendees))
                )
            );
        foreach (var (meeting, presence) in unanswered)
        {
            _presenceByMeeting[meeting] = presence;
        }

        _status = new(
            Answers: true,
            0,
            SilentSince: null,
            Problem: null,
            _conferences.Length,
            _conferences.Sum(meeting => meeting.Participants),
            0,
            polledAt
        );
        await SendPresenceAsync(polledAt);
    }

    /// <summary>Returns a hash that does not depend on the order. It is compared only within this activation.</summary>
    private static int HashAttendees(IEnumerable<MeetingAttendee> attendees) =>
        attendees.Aggregate(0, (hash, attendee) => hash ^ attendee.GetHashCode());

    /// <summary>
    /// Sends the new participant counts to each meeting grain whose attendees changed or whose conference ended. A
    /// running conference is also reported regularly, so that little attendance is lost in a crash.
    /// </summary>
    private async Task SendPresenceAsync(DateTimeOffset polledAt)
    {
        var changed = _presenceByMeeting.Where(current =>
            !_lastSentPresence.TryGetValue(current.Key, out var previous)
            || previous with { At = current.Value.At } != current.Value
            || (current.Value.Running && current.Value.At - previous.At >= AttendanceLog.ReportInterval)
        );
        var ended = _lastSentPresence
            .Keys.Where(meeting => !_presenceByMeeting.ContainsKey(meeting))
            .Select(meeting => KeyValuePair.Create(meeting, MeetingPresence.Empty(polledAt)));
        var changes = changed.Concat(ended).ToList();
        foreach (var batch in changes.Chunk(NotifyBatchSize))
        {
            await Task.WhenAll(batch.Select(change => SendPresenceAsync(change.Key, change.Value)));
        }
    }

    private async Task SendPresenceAsync(Guid meeting, MeetingPresence presence)
    {
        try
        {
            await GrainFactory
                .GetMeetingGrain(meeting)
                .UpdatePresenceAsync(Name, presence)
                .WaitAsync(s_notifyTimeout, time);
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException or IOException)
        {
            // The meeting grain did not get the counts. They are sent again after the next successful poll.
            return;
        }

        if (_presenceByMeeting.ContainsKey(meeting))
        {
            _lastSentPresence[meeting] = presence;
        }
        else
        {
            _lastSentPresence.Remove(meeting);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "BigBlueButton server {Server} is unreachable: {Problem}")]
    private partial void LogUnreachable(string server, string problem);

    [LoggerMessage(Level = LogLevel.Information, Message = "BigBlueButton server {Server} is reachable again.")]
    private partial void LogReachable(string server);
}
