using Actors.Operations;
using Actors.Webhooks;

namespace Actors.Meetings;

/// <inheritdoc cref="IMeetingGrain"/>
internal sealed partial class MeetingGrain(
    [PersistentState("meeting")] IPersistentState<MeetingState> state,
    IBbbApi bbb,
    BbbServers servers,
    MeetingList list,
    MeetingSecrets secrets,
    Invitations invitations,
    MeetingEvents events,
    SkippedItems skipped,
    MeetingInstruments instruments,
    IOptions<MeetingOptions> options,
    IOptions<PublicOptions> organisation,
    TimeProvider time,
    ILogger<MeetingGrain> log
) : Grain, IMeetingGrain, IRemindable, IMayBeEmpty
{
    private const string UserPurpose = "join-user";
    private const string AgentPurpose = "join-agent";
    private const string AttendeePurpose = "password-attendee";
    private const string ModeratorPurpose = "password-moderator";
    private const string EndedPurpose = "ended";

    private readonly MeetingOptions _options = options.Value;
    private readonly Watchers _watchers = new(time, log);

    /// <summary>What is known to be stored: interleaved readers never see a write that is under way.</summary>
    private StoredMeeting? _meeting;

    private Guid Id => Guid.Parse(this.GetId());

    bool IMayBeEmpty.IsEmpty => _meeting is null;

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        (_meeting, _links) = (state.State.Meeting, [.. state.State.Links]);
        return Task.CompletedTask;
    }

    public async Task<CreateMeetingOutcome> CreateAsync(CreateMeeting command)
    {
        if (_meeting is { } present)
        {
            await UpdateListAsync();
            return present.Content.IsSame(command.Content)
                ? new(MeetingStatus.Done, await DescribeAsync(present))
                : new(MeetingStatus.NotUnique);
        }

        var now = time.GetUtcNow();
        var next = new StoredMeeting(
            command.Content,
            command.Address,
            now,
            now,
            Server: "",
            CreateAnswer: [],
            LastTimeRunning: null
        );
        var outcome = await FindConferenceAsync(next);
        if (outcome is not { Status: MeetingStatus.Done, Conference: { } conference })
        {
            return new(outcome.Status, Problem: outcome.Problem);
        }

        // first what ends it, so that nothing stays for ever
        await this.RegisterOrUpdateReminder(Expiry, ExpiryCheck, ExpiryCheck);
        await StoreAsync(
            state.State with
            {
                Meeting = next with { Server = conference.Server, CreateAnswer = conference.Answer },
            }
        );
        await UpdateListAsync();
        LogCreated(Id, conference.Server);
        return new(MeetingStatus.Done, await DescribeAsync(_meeting!));
    }

    public async Task<MeetingInfo?> GetAsync()
    {
        if (_meeting is not { } meeting)
        {
            return null;
        }

        await LookAsync();
        return await DescribeAsync(meeting);
    }

    public async Task<JoinOutcome> JoinAsync(JoinMeeting command)
    {
        if (
            _meeting is not { } meeting
            || !await IsKeyAsync(command.Role is MeetingRole.Agent ? AgentPurpose : UserPurpose, command.Key)
        )
        {
            return new(MeetingStatus.Unknown);
        }

        return CheckWindow(meeting, command.Role, link: null) ?? await EnterAsync(meeting, command);
    }

    public async Task<bool> EndedAsync(string token)
    {
        if (_meeting is not { } meeting || !await IsKeyAsync(EndedPurpose, token))
        {
            return false;
        }

        // the callback is not signed: it is a reason to ask, and the server's list is the answer
        _conference = null;
        await GrainFactory.GetBbbServerGrain(meeting.Server).DoubtAsync();
        return true;
    }

    /// <summary>Why nobody comes in at this time, or null. Agents are not bound by the meeting's opening: somebody has to open the door.</summary>
    private JoinOutcome? CheckWindow(StoredMeeting meeting, MeetingRole role, LinkContent? link)
    {
        var now = time.GetUtcNow();
        var opens = new[]
        {
            role is MeetingRole.User && _presence?.Running is not true ? meeting.Content.NotBefore : null,
            link?.NotBefore,
        }.Max();
        var closes = new[] { meeting.Content.NotAfter, link?.NotAfter }.Min();
        return meeting.Closed is { } closed ? new(MeetingStatus.TooLate, At: closed)
            : now < opens ? new(MeetingStatus.TooEarly, At: opens)
            : now > closes ? new(MeetingStatus.TooLate, At: closes)
            : null;
    }

    /// <summary>Leads somebody in who may: finds or makes the conference, and stores what has to be known before he is there.</summary>
    /// <param name="used">The personal link by which he comes, as it is from now on; or null.</param>
    private async Task<JoinOutcome> EnterAsync(
        StoredMeeting meeting,
        JoinMeeting command,
        string? userId = null,
        StoredLink? used = null
    )
    {
        var outcome = await FindConferenceAsync(meeting);
        instruments.Joins.Count(outcome.Status.ToString());
        if (outcome is not { Status: MeetingStatus.Done, Conference: { } conference })
        {
            return new(outcome.Status, Problem: outcome.Problem);
        }

        var now = time.GetUtcNow();
        var isTouched = conference.Server != meeting.Server || now - meeting.Updated > BetweenTouches;
        var next = isTouched ? _meeting! with { Server = conference.Server, Updated = now } : _meeting!;
        if (next != _meeting || used is not null)
        {
            // before anybody is sent there: who comes later must find the same server
            await StoreAsync(
                state.State with
                {
                    Meeting = next,
                    Links = used is null ? state.State.Links : With(used),
                }
            );
        }

        var password = await secrets.DeriveAsync(
            command.Role is MeetingRole.Agent ? ModeratorPurpose : AttendeePurpose,
            Id,
            CancellationToken.None
        );
        var url = bbb.JoinUrl(
            conference.Server,
            ConferenceCalls.Join(Id, command, meeting.Content, password, conference.CreateTime, userId)
        );
        return new(MeetingStatus.Done, url.IsAbsoluteUri ? url.AbsoluteUri : url.OriginalString);
    }

    private async Task<bool> IsKeyAsync(string purpose, string key)
    {
        var right = await secrets.DeriveAsync(purpose, Id, CancellationToken.None);
        return CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(right), Encoding.UTF8.GetBytes(key));
    }

    private async Task<MeetingInfo> DescribeAsync(StoredMeeting meeting) =>
        new(
            Id,
            meeting.Content,
            meeting.Created,
            meeting.Updated,
            _presence?.Running ?? false,
            LastTimeRunning,
            _presence?.Participants ?? 0,
            await secrets.DeriveAsync(UserPurpose, Id, CancellationToken.None),
            await secrets.DeriveAsync(AgentPurpose, Id, CancellationToken.None),
            meeting.CreateAnswer,
            meeting.Server,
            meeting.Closed
        );

    /// <summary>Follows the write of the state; a repeated request or the daily reminder makes up for a crash in between.</summary>
    private Task UpdateListAsync() => list.PutAsync([(Id, _meeting!)], organisation.Value.Zone, CancellationToken.None);

    private async Task StoreAsync(MeetingState next)
    {
        await this.StoreAsync(state, next);
        (_meeting, _links) = (next.Meeting, [.. next.Links]);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Meeting {Meeting} was made on server {Server}.")]
    private partial void LogCreated(Guid meeting, string server);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Meeting {Meeting} moves from server {From}, which does not answer, to {To}."
    )]
    private partial void LogMoved(Guid meeting, string from, string to);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Server {Server} could not be asked for meeting {Meeting}: {Problem}"
    )]
    private partial void LogUnreachable(string server, Guid meeting, string problem);

    [LoggerMessage(Level = LogLevel.Information, Message = "Meeting {Meeting} was forgotten: its time is over.")]
    private partial void LogForgotten(Guid meeting);
}

/// <summary>A meeting's row.</summary>
[GenerateSerializer, Alias("actors.meetings.state")]
internal sealed record MeetingState
{
    [Id(0)]
    public StoredMeeting? Meeting { get; set; }

    /// <summary>Its personal links, the oldest first; bounded by the settings.</summary>
    [Id(1)]
    public List<StoredLink> Links { get; set; } = [];

    /// <summary>How many links were ever made: the number of the newest.</summary>
    [Id(2)]
    public int LastLink { get; set; }
}

/// <summary>A personal link, as stored. Its key is derived from its number and stored nowhere.</summary>
/// <param name="Number">Its number in the meeting, from 1; never used again.</param>
/// <param name="UsedBy">A hash of the browser that it led in, for a link of one use; or null.</param>
/// <param name="Invited">When an invitation was last put into the mail, or null.</param>
/// <param name="Sequence">How often what the invitation says has changed (RFC 5545, section 3.8.7.4).</param>
/// <param name="Address">The beginning of our addresses in its invitation, or null.</param>
/// <param name="Mailed">One more than the last sequence that is known to be in the mail; 0 before the first.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.stored-link")]
internal sealed record StoredLink(
    int Number,
    LinkContent Content,
    DateTimeOffset Created,
    DateTimeOffset? FirstUsed,
    string? UsedBy,
    DateTimeOffset? Revoked,
    DateTimeOffset? Invited,
    int Sequence,
    string? Address,
    int Mailed,
    int Joined,
    bool IsReminded
)
{
    /// <summary>Whether its person has to be told something that may not be in the mail yet.</summary>
    public bool HasToNotify => Invited is not null && Mailed <= Sequence;

    public StoredLink RevokedAt(DateTimeOffset now) =>
        this with
        {
            Revoked = now,
            Sequence = Invited is null ? Sequence : Sequence + 1,
        };
}

/// <summary>A meeting, as stored.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.stored")]
internal sealed record StoredMeeting(
    MeetingContent Content,
    string Address,
    DateTimeOffset Created,
    DateTimeOffset Updated,
    string Server,
    ImmutableArray<MeetingParameter> CreateAnswer,
    DateTimeOffset? LastTimeRunning,
    DateTimeOffset? Closed = null
);
