namespace Actors.Meetings;

/// <inheritdoc cref="IBbbServerGrain"/>
internal sealed partial class BbbServerGrain(
    IBbbApi bbb,
    BbbServers servers,
    MeetingInstruments instruments,
    IOptions<MeetingOptions> options,
    TimeProvider time,
    ILogger<BbbServerGrain> log
) : Grain, IBbbServerGrain
{
    /// <summary>How long somebody who looked, or a conference that was put there, makes the server be asked often.</summary>
    private static readonly TimeSpan Interest = TimeSpan.FromMinutes(2);

    /// <summary>How long the people of a new conference are on their way.</summary>
    private static readonly TimeSpan OnTheirWay = TimeSpan.FromMinutes(15);

    private static readonly TimeSpan BetweenDoubts = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan NotifyTimeout = TimeSpan.FromSeconds(2);

    private readonly MeetingOptions _options = options.Value;
    private readonly List<DateTimeOffset> _placed = [];

    /// <summary>What each meeting was told; those that could not be told are told again.</summary>
    private readonly Dictionary<Guid, MeetingPresence> _notified = [];

    private Dictionary<Guid, MeetingPresence> _present = [];
    private ImmutableArray<BbbMeeting> _meetings = [];
    private BbbServerStatus _status = new(Answers: true, 0, SilentSince: null, Problem: null, 0, 0, 0, AskedAt: null);
    private DateTimeOffset _interestUntil;
    private DateTimeOffset _nextPoll;
    private DateTimeOffset _polledAt;
    private Task _polling = Task.CompletedTask;

    private string Name => this.GetId();

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _interestUntil = time.GetUtcNow() + Interest;
        this.RegisterGrainTimer(TickAsync, TimeSpan.Zero, _options.PollInterval);
        return Task.CompletedTask;
    }

    public Task<BbbServerStatus> GetStatusAsync()
    {
        _placed.RemoveAll(at => time.GetUtcNow() - at > OnTheirWay);
        return Task.FromResult(_status with { Placed = _placed.Count });
    }

    public Task<MeetingPresence?> LookAsync(Guid meeting)
    {
        _interestUntil = time.GetUtcNow() + Interest;
        return Task.FromResult(
            _present.TryGetValue(meeting, out var presence) ? presence
            : _status.AskedAt is { } asked ? MeetingPresence.Nobody(asked)
            : null
        );
    }

    public Task<ImmutableArray<RunningConference>> GetRunningAsync() =>
        Task.FromResult<ImmutableArray<RunningConference>>([
            .. _present
                .Where(meeting => meeting.Value.Running)
                .Select(meeting => new RunningConference(meeting.Key, meeting.Value.Participants)),
        ]);

    public Task<ImmutableArray<MeetingAttendee>> GetAttendeesAsync(Guid meeting)
    {
        _interestUntil = time.GetUtcNow() + Interest;
        var id = $"{meeting:D}";
        return Task.FromResult(
            _meetings
                .Where(conference => conference.Id == id)
                .SelectMany(conference => conference.Attendees)
                .ToImmutableArray()
        );
    }

    public async Task<bool> HasEndedAsync(Guid meeting)
    {
        // a list that is under way may be older than the conference: then the next one counts
        for (var polls = _polling.IsCompleted ? 1 : 2; polls > 0 && _status.Answers; polls--)
        {
            await PollAsync();
        }

        return _status.Answers && !_present.ContainsKey(meeting);
    }

    public Task PlacedAsync()
    {
        _interestUntil = time.GetUtcNow() + Interest;
        _placed.Add(time.GetUtcNow());
        return Task.CompletedTask;
    }

    public async Task<BbbServerStatus> DoubtAsync()
    {
        _interestUntil = time.GetUtcNow() + Interest;
        if (!_polling.IsCompleted || time.GetUtcNow() - _polledAt >= BetweenDoubts)
        {
            await PollAsync();
        }

        return await GetStatusAsync();
    }

    public async Task RefreshAsync()
    {
        _interestUntil = time.GetUtcNow() + Interest;
        if (!_polling.IsCompleted)
        {
            // the question under way may have used the former address or secret
            await PollAsync();
        }

        await PollAsync();
    }

    private async Task TickAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (now < _interestUntil || now >= _nextPoll || _present.Values.Any(presence => presence.Running))
        {
            await PollAsync();
            _nextPoll = time.GetUtcNow() + _options.IdlePollInterval;
        }
    }

    /// <summary>One question at a time; who wants another one waits for this one's answer.</summary>
    private Task PollAsync() => _polling.IsCompleted ? _polling = PollNowAsync() : _polling;

    private async Task PollNowAsync()
    {
        var asked = time.GetUtcNow();
        ImmutableArray<BbbMeeting> meetings;
        try
        {
            // a server that was removed has no conferences of ours
            meetings = (await servers.ReadOrLastAsync()).All.ContainsKey(Name)
                ? await bbb.GetMeetingsAsync(Name, CancellationToken.None)
                : [];
            instruments.Polls.Count("Done");
        }
        catch (IOException failure)
        {
            instruments.Polls.Count("Failed");
            if (_status.Answers)
            {
                LogSilent(Name, failure.Message);
            }

            _status = _status with
            {
                Answers = false,
                Failures = _status.Failures + 1,
                SilentSince = _status.SilentSince ?? asked,
                Problem = failure.Message,
            };
            return;
        }
        finally
        {
            _polledAt = time.GetUtcNow();
        }

        if (!_status.Answers)
        {
            LogAnswers(Name);
        }

        _meetings = meetings;
        _present = meetings
            .Where(meeting => Guid.TryParseExact(meeting.Id, "D", out _))
            .GroupBy(meeting => Guid.ParseExact(meeting.Id, "D"))
            // two of one name were seen: https://github.com/bigbluebutton/bigbluebutton/issues/9980
            .ToDictionary(
                same => same.Key,
                same => new MeetingPresence(
                    same.Any(meeting => meeting.Running),
                    same.Sum(meeting => meeting.Participants),
                    same.Sum(meeting => meeting.Moderators),
                    asked
                )
            );
        _status = new(
            Answers: true,
            0,
            SilentSince: null,
            Problem: null,
            meetings.Length,
            meetings.Sum(meeting => meeting.Participants),
            0,
            asked
        );
        await NotifyAsync(asked);
    }

    /// <summary>Tells the meetings of which something changed.</summary>
    private async Task NotifyAsync(DateTimeOffset asked)
    {
        var changes = _present
            .Where(now =>
                !_notified.TryGetValue(now.Key, out var before) || before with { At = now.Value.At } != now.Value
            )
            .Concat(
                _notified
                    .Keys.Where(meeting => !_present.ContainsKey(meeting))
                    .Select(gone => KeyValuePair.Create(gone, MeetingPresence.Nobody(asked)))
            )
            .ToList();
        foreach (var some in changes.Chunk(16))
        {
            await Task.WhenAll(some.Select(change => NotifyAsync(change.Key, change.Value)));
        }
    }

    private async Task NotifyAsync(Guid meeting, MeetingPresence presence)
    {
        try
        {
            await GrainFactory.GetMeetingGrain(meeting).SeenAsync(Name, presence).WaitAsync(NotifyTimeout, time);
        }
        catch (Exception failure) when (failure is TimeoutException or OrleansException or IOException)
        {
            // told again with the next answer
            return;
        }

        if (_present.ContainsKey(meeting))
        {
            _notified[meeting] = presence;
        }
        else
        {
            _notified.Remove(meeting);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Server {Server} does not answer: {Problem}")]
    private partial void LogSilent(string server, string problem);

    [LoggerMessage(Level = LogLevel.Information, Message = "Server {Server} answers again.")]
    private partial void LogAnswers(string server);
}

/// <summary>Keeps the grains of the servers in memory, so that each is asked whether or not somebody looks.</summary>
internal sealed class ServerWatch(IGrainFactory grains, BbbServers servers, TimeProvider time, ILogger<ServerWatch> log)
    : PeriodicService(TimeSpan.FromSeconds(30), time, log)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken) =>
        await Task.WhenAll(
            (await servers.ReadOrLastAsync()).All.Keys.Select(name => grains.GetBbbServerGrain(name).GetStatusAsync())
        );
}
