using Actors.Notifications;
using Actors.Privacy;

namespace Actors.Meetings;

/// <inheritdoc cref="IMeetingGrain"/>
internal sealed partial class MeetingGrain(
    [PersistentState(MeetingState.Name)] IPersistentState<MeetingState> state,
    IBbbApi bbb,
    BbbServerProvider servers,
    MeetingList list,
    MeetingRecordIndex records,
    RecordingDeletionQueue recordingDeletions,
    RetentionPeriods retention,
    MeetingSecrets secrets,
    InvitationSender invitations,
    MeetingEndedWebhooks events,
    MessageStore messages,
    SkippedItemTracker skipped,
    MeetingInstruments instruments,
    IOptions<MeetingOptions> options,
    IOptions<PublicOptions> organisation,
    TimeProvider time,
    ILogger<MeetingGrain> logger
) : Grain, IMeetingGrain, IRemindable, IMayBeEmpty
{
    private const string UserKeyPurpose = "join-user";
    private const string AgentKeyPurpose = "join-agent";
    private const string AttendeePasswordPurpose = "password-attendee";
    private const string ModeratorPasswordPurpose = "password-moderator";
    private const string EndedCallbackPurpose = "ended";

    private readonly MeetingOptions _options = options.Value;
    private readonly Watchers _watchers = new(time, logger);

    /// <summary>
    /// The meeting as it was last saved. Interleaved calls read this copy, so they never see unsaved changes.
    /// </summary>
    private StoredMeeting? _meeting;

    private Guid Id => Guid.Parse(this.GetId());

    bool IMayBeEmpty.IsEmpty => _meeting is null;

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _meeting = state.State.Meeting;
        _links = [.. state.State.Links];
        _attendance = [.. state.State.Attendance ?? []];
        return Task.CompletedTask;
    }

    public async Task<CreateMeetingOutcome> CreateAsync(CreateMeeting command)
    {
        if (_meeting is { } existing)
        {
            await UpdateMeetingListAsync();
            return (existing.Original ?? existing.Content).ContentEquals(command.Content)
                ? new(MeetingStatus.Done, await ToInfoAsync(existing))
                : new(MeetingStatus.NotUnique);
        }

        if (state.State.ErasedAt is not null)
        {
            // The keys of the shared links depend only on the GUID, so a new meeting would make the old links work.
            return new(MeetingStatus.NotUnique);
        }

        var now = time.GetUtcNow();
        var next = new StoredMeeting(
            command.Content,
            command.Address,
            now,
            now,
            Server: "",
            UsedServers: [],
            CreateAnswer: [],
            LastTimeRunning: null
        );
        var outcome = await EnsureConferenceAsync(next);
        if (outcome is not { Status: MeetingStatus.Done, Conference: { } conference })
        {
            return new(outcome.Status, Problem: outcome.Problem);
        }

        // Register the reminder before writing the state, so that a crash cannot leave a meeting that never expires.
        await this.RegisterOrUpdateReminder(ExpiryReminderName, s_expiryCheckInterval, s_expiryCheckInterval);
        await records.AddAsync([MeetingRecord.ForMeeting(Id, next)], CancellationToken.None);
        await StoreAsync(
            state.State with
            {
                Meeting = next.MoveTo(conference.Server) with { CreateAnswer = conference.CreateResponseValues },
            }
        );
        await UpdateMeetingListAsync();
        LogCreated(Id, conference.Server);
        return new(MeetingStatus.Done, await ToInfoAsync(_meeting!));
    }

    public async Task<MeetingInfo?> GetAsync()
    {
        if (_meeting is not { } meeting)
        {
            return null;
        }

        await RefreshPresenceAsync();
        return await ToInfoAsync(meeting);
    }

    public async Task<JoinOutcome> JoinAsync(JoinMeeting command)
    {
        var purpose = command.Role is MeetingRole.Agent ? AgentKeyPurpose : UserKeyPurpose;
        if (_meeting is not { } meeting || !await IsValidKeyAsync(purpose, command.Key))
        {
            return new(MeetingStatus.Unknown);
        }

        if (meeting.IsCancelled)
        {
            return new(MeetingStatus.Cancelled);
        }

        return RejectIfOutsideJoinWindow(meeting, command.Role, link: null)
            ?? await RejectIfAgentIsAwaitedAsync(meeting, command.Role)
            ?? await CreateJoinUrlAsync(meeting, command);
    }

    public async Task<bool> HandleEndedCallbackAsync(string token)
    {
        if (_meeting is not { } meeting || !await IsValidKeyAsync(EndedCallbackPurpose, token))
        {
            return false;
        }

        // BigBlueButton does not sign the callback, so do not trust it. Poll to find out whether the conference has
        // really ended.
        _conference = null;
        await GrainFactory.GetBbbServerGrain(meeting.Server).PollUnlessRecentAsync();
        return true;
    }

    /// <summary>
    /// Checks that joining is allowed at this time. Returns null if it is, or a TooEarly or TooLate outcome.
    /// </summary>
    /// <remarks>
    /// Agents can join before the meeting's opening time. So can users, if the conference is already running.
    /// </remarks>
    private JoinOutcome? RejectIfOutsideJoinWindow(StoredMeeting meeting, MeetingRole role, LinkDefinition? link)
    {
        if (meeting.Closed is { } closed)
        {
            return new(MeetingStatus.TooLate, At: closed);
        }

        var now = time.GetUtcNow();
        var mustWaitForOpening = role is MeetingRole.User && _presence?.Running is not true;
        var opens = new[] { mustWaitForOpening ? meeting.Content.NotBefore : null, link?.NotBefore }.Max();
        if (now < opens)
        {
            return new(MeetingStatus.TooEarly, At: opens);
        }

        var closes = new[] { meeting.Content.NotAfter, link?.NotAfter }.Min();
        return now > closes ? new(MeetingStatus.TooLate, At: closes) : null;
    }

    /// <summary>Returns a WaitingForAgent outcome if a user may not join yet, otherwise null.</summary>
    private async Task<JoinOutcome?> RejectIfAgentIsAwaitedAsync(StoredMeeting meeting, MeetingRole role)
    {
        if (!meeting.Content.WaitsForAgent || role is MeetingRole.Agent)
        {
            return null;
        }

        await RefreshPresenceAsync();
        return _presence is { Moderators: > 0 } ? null : new JoinOutcome(MeetingStatus.WaitingForAgent);
    }

    /// <summary>Ensures that the conference exists and returns the join URL for an authorized participant.</summary>
    /// <param name="updatedLink">
    /// The new state of the personal link, which is saved if the join succeeds. Null for a shared link.
    /// </param>
    private async Task<JoinOutcome> CreateJoinUrlAsync(
        StoredMeeting meeting,
        JoinMeeting command,
        string? userId = null,
        StoredLink? updatedLink = null
    )
    {
        var outcome = await EnsureConferenceAsync(meeting);
        instruments.Joins.Increment(outcome.Status.ToString());
        if (outcome is not { Status: MeetingStatus.Done, Conference: { } conference })
        {
            return new(outcome.Status, Problem: outcome.Problem);
        }

        var now = time.GetUtcNow();
        var needsUpdate = conference.Server != meeting.Server || now - meeting.Updated > s_lastUsedUpdateInterval;
        var next = needsUpdate ? _meeting!.MoveTo(conference.Server) with { Updated = now } : _meeting!;
        if (next != _meeting || updatedLink is not null)
        {
            // Save the chosen server before returning the join URL, so that later participants go to the same server.
            await StoreAsync(
                state.State with
                {
                    Meeting = next,
                    Links = updatedLink is null ? state.State.Links : GetLinksWithReplacement(updatedLink),
                }
            );
        }

        var password = await secrets.DeriveAsync(
            command.Role is MeetingRole.Agent ? ModeratorPasswordPurpose : AttendeePasswordPurpose,
            Id,
            CancellationToken.None
        );
        var url = bbb.GetJoinUrl(
            conference.Server,
            BbbParameterBuilder.BuildJoinParameters(
                Id,
                command,
                meeting.Content,
                password,
                conference.CreateTime,
                userId
            )
        );
        return new(MeetingStatus.Done, url.IsAbsoluteUri ? url.AbsoluteUri : url.OriginalString);
    }

    private async Task<bool> IsValidKeyAsync(string purpose, string key)
    {
        var expected = await secrets.DeriveAsync(purpose, Id, CancellationToken.None);
        return CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(expected), Encoding.UTF8.GetBytes(key));
    }

    private async Task<MeetingInfo> ToInfoAsync(StoredMeeting meeting) =>
        new(
            Id,
            meeting.Content,
            meeting.Created,
            meeting.Updated,
            _presence?.Running ?? false,
            LastTimeRunning,
            _presence?.Participants ?? 0,
            await secrets.DeriveAsync(UserKeyPurpose, Id, CancellationToken.None),
            await secrets.DeriveAsync(AgentKeyPurpose, Id, CancellationToken.None),
            meeting.CreateAnswer,
            meeting.Server,
            meeting.Closed,
            meeting.IsCancelled,
            meeting.Revision,
            meeting.UsedServers
        );

    /// <summary>
    /// Updates this meeting's row in <see cref="MeetingList"/>. Call it after saving the grain state.
    /// </summary>
    /// <remarks>
    /// If a crash prevents this update, the row is updated by the caller's retry or by the daily expiry check.
    /// </remarks>
    private Task UpdateMeetingListAsync() =>
        list.SaveAsync(Id, _meeting!, organisation.Value.Zone, CancellationToken.None);

    private async Task StoreAsync(MeetingState next)
    {
        await this.StoreAsync(state, next);
        _meeting = next.Meeting;
        _links = [.. next.Links];
        _attendance = [.. next.Attendance ?? []];
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Created meeting {Meeting} on BigBlueButton server {Server}."
    )]
    private partial void LogCreated(Guid meeting, string server);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Moving meeting {Meeting} from unreachable BigBlueButton server {From} to {To}."
    )]
    private partial void LogMoved(Guid meeting, string from, string to);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Request to BigBlueButton server {Server} for meeting {Meeting} failed: {Problem}"
    )]
    private partial void LogUnreachable(string server, Guid meeting, string problem);

    [LoggerMessage(Level = LogLevel.Information, Message = "Deleted expired meeting {Meeting}.")]
    private partial void LogExpired(Guid meeting);
}
