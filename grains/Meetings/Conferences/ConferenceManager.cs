namespace Actors.Meetings;

/// <summary>Creates and ends a meeting's conference on a BigBlueButton server.</summary>
/// <remarks>
/// Each activation of a meeting has its own instance, which remembers BigBlueButton's latest answer. Interleaved grain
/// calls may use only <see cref="ForgetConfirmation"/>, so that requests never run concurrently.
/// </remarks>
internal sealed partial class ConferenceManager(
    BbbServerSelector selector,
    MeetingSecrets secrets,
    BbbApiProvider bbb,
    BbbServerProvider servers,
    OrganisationProvider organisations,
    MeetingInstruments instruments,
    IGrainFactory grains,
    IOptions<MeetingOptions> options,
    TimeProvider time,
    ILogger<MeetingGrain> logger
)
{
    /// <summary>
    /// For this long after BigBlueButton confirms that the conference exists, joins do not check again. The time is
    /// short because the server can fail at any moment.
    /// </summary>
    private static readonly TimeSpan s_conferenceCacheDuration = TimeSpan.FromSeconds(1);

    /// <summary>
    /// After one call has given up on reaching BigBlueButton, other calls fail immediately for this long. Otherwise
    /// each call queued behind it would spend as long retrying.
    /// </summary>
    private static readonly TimeSpan s_failFastDuration = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(400);

    /// <summary>The conference that BigBlueButton last confirmed, or null if the next join must ask again.</summary>
    private Conference? _confirmed;

    private string? _lastConferenceCreateTime;
    private long? _gaveUpTimestamp;

    /// <summary>Finds or creates the conference for a participant, and counts the join.</summary>
    public async Task<ConferenceOutcome> PrepareJoinAsync(Guid meetingId, StoredMeeting meeting, bool isRunning)
    {
        var outcome = await FindOrCreateAsync(meetingId, meeting, isRunning);
        instruments.Joins.Increment(outcome.Status.ToString());
        return outcome;
    }

    /// <summary>
    /// Finds or creates the conference. If the BigBlueButton server is unreachable, keeps retrying for up to
    /// <see cref="MeetingOptions.RetryTimeout"/>, and may switch to another server in the pool.
    /// </summary>
    private async Task<ConferenceOutcome> FindOrCreateAsync(Guid meetingId, StoredMeeting meeting, bool isRunning)
    {
        if (
            _confirmed is { } known
            && known.Server == meeting.Server
            && time.GetUtcNow() - known.ConfirmedAt < s_conferenceCacheDuration
        )
        {
            return new(MeetingStatus.Done, known);
        }

        if (_gaveUpTimestamp is { } unavailableAt && time.GetElapsedTime(unavailableAt) < s_failFastDuration)
        {
            return new(MeetingStatus.Unavailable);
        }

        if (meeting.IsSample)
        {
            return await TryCreateConferenceAsync(meetingId, meeting, server: meeting.Content.Slug);
        }

        var started = time.GetTimestamp();
        var pool = await servers.ReadOrUseCacheAsync();
        var isKnownToRun = _confirmed is not null && isRunning;
        var canUseAnyServer = await selector.NeedsNewServerAsync(pool, meetingId, meeting, isKnownToRun);
        var server = canUseAnyServer ? "" : meeting.Server;
        var refusingServers = new HashSet<string>(StringComparer.Ordinal);
        _confirmed = null;
        while (await selector.ChooseServerAsync(pool, meeting.Content.Slug, server) is { } next)
        {
            if (server.Length > 0 && next != server)
            {
                LogMoved(meetingId, server, next);
            }

            server = next;
            var outcome = await TryCreateConferenceAsync(meetingId, meeting, server);
            if (outcome.Status is not MeetingStatus.Unavailable)
            {
                _gaveUpTimestamp = null;
                return outcome;
            }

            // A load balancer without a working back end still answers polls, so it never counts as unreachable.
            var isFirstRefusal = outcome.Problem is not null && refusingServers.Add(server);
            if (
                isFirstRefusal
                && canUseAnyServer
                && await selector.ChooseOtherServerAsync(pool, meeting.Content.Slug, refusingServers) is { } other
            )
            {
                server = other;
                continue;
            }

            if (time.GetElapsedTime(started) + s_retryDelay >= options.Value.RetryTimeout)
            {
                _gaveUpTimestamp = time.GetTimestamp();
                return outcome;
            }

            await Task.Delay(s_retryDelay, time);
        }

        if (pool.GetServerNames(meeting.Content.Slug).Count == 0)
        {
            return new(MeetingStatus.NoServer);
        }

        return new(
            MeetingStatus.Unavailable,
            Problem: new("drained", "No BigBlueButton server accepts new conferences, because all have weight 0.")
        );
    }

    /// <summary>Creates the conference of a new meeting, and returns its server, or null if it has none.</summary>
    /// <param name="canWait">Whether to choose a server without creating the conference if none is available.</param>
    public async Task<(string? Server, ConferenceOutcome Outcome)> PlaceAsync(
        Guid meetingId,
        StoredMeeting meeting,
        bool canWait
    )
    {
        var outcome = await FindOrCreateAsync(meetingId, meeting, isRunning: false);
        if (outcome.Status is MeetingStatus.Unavailable && canWait)
        {
            var pool = await servers.ReadOrUseCacheAsync();
            return (await selector.ChooseServerAsync(pool, meeting.Content.Slug, current: ""), outcome);
        }

        return (outcome.Conference?.Server, outcome);
    }

    /// <param name="link">The participant's personal link, or null for a shared link.</param>
    public async Task<string> GetJoinUrlAsync(
        Guid meetingId,
        StoredMeeting meeting,
        Conference conference,
        JoinMeeting command,
        StoredLink? link
    )
    {
        var keys = new MeetingKeys(meetingId, secrets);
        var organisation = organisations.Current;
        var site = link?.GetSite(meeting, organisation) ?? organisation.PublicUrl ?? meeting.Address;
        var parameters = BbbParameterBuilder.BuildJoinParameters(
            meetingId,
            command,
            meeting.Content,
            await keys.DerivePasswordAsync(command.Role),
            conference.CreateTime,
            link is null ? null : await keys.DeriveUserIdAsync(link),
            site + JoinRefusals.GetPath(meetingId)
        );
        var url = bbb.For(conference.Server).GetJoinUrl(conference.Server, parameters);
        return url.IsAbsoluteUri ? url.AbsoluteUri : url.OriginalString;
    }

    /// <summary>Makes the next join ask BigBlueButton whether the conference exists.</summary>
    public void ForgetConfirmation() => _confirmed = null;

    /// <param name="mayHaveParticipants">False saves a poll, which reads all conferences of the server.</param>
    public async Task<MeetingStatus> EndAsync(Guid meetingId, StoredMeeting meeting, bool mayHaveParticipants = true)
    {
        _confirmed = null;
        if (!await servers.ExistsAsync(meeting.Server))
        {
            return MeetingStatus.Done;
        }

        var password = await new MeetingKeys(meetingId, secrets).DerivePasswordAsync(MeetingRole.Agent);
        try
        {
            await bbb.For(meeting.Server).EndAsync(meeting.Server, $"{meetingId:D}", password, CancellationToken.None);
        }
        catch (IOException exception)
        {
            LogUnreachable(meeting.Server, meetingId, exception.Message);
            return MeetingStatus.Unavailable;
        }

        if (mayHaveParticipants)
        {
            // Ignore the result. The call only triggers a poll, which updates this meeting's participant counts.
            await grains.GetBbbServerGrain(meeting.Server).PollWhetherConferenceEndedAsync(meetingId);
        }

        return MeetingStatus.Done;
    }

    /// <summary>Calls BigBlueButton's idempotent <c>create</c>.</summary>
    /// <returns>Unavailable if a retry may succeed. It has a problem only if the server answered.</returns>
    private async Task<ConferenceOutcome> TryCreateConferenceAsync(Guid meetingId, StoredMeeting meeting, string server)
    {
        var keys = new MeetingKeys(meetingId, secrets);
        var attendee = await keys.DerivePasswordAsync(MeetingRole.User);
        var moderator = await keys.DerivePasswordAsync(MeetingRole.Agent);
        var endedToken = await keys.DeriveEndedTokenAsync();
        var endedUrl = $"{meeting.Content.GetUrl(meeting.Address, meetingId)}ended/{endedToken}/";
        try
        {
            var response = await bbb.For(server)
                .CreateAsync(
                    server,
                    BbbParameterBuilder.BuildCreateParameters(
                        meetingId,
                        meeting.Content,
                        attendee,
                        moderator,
                        endedUrl
                    ),
                    CancellationToken.None
                );
            if (response.Problem is { } problem)
            {
                if (BbbRefusals.IsPermanent(problem.Key))
                {
                    return new(MeetingStatus.Refused, Problem: problem);
                }

                LogUnreachable(server, meetingId, problem.Key);
                return new(MeetingStatus.Unavailable, Problem: problem);
            }

            var conference = new Conference(server, response.Values, time.GetUtcNow());
            if (conference.CreateTime != _lastConferenceCreateTime)
            {
                _lastConferenceCreateTime = conference.CreateTime;
                await grains.GetBbbServerGrain(server).RecordNewConferenceAsync();
            }

            await grains.GetBbbServerGrain(server).ExpectConferenceAsync(meetingId);
            _confirmed = conference;
            return new(MeetingStatus.Done, conference);
        }
        catch (IOException exception)
        {
            LogUnreachable(server, meetingId, exception.Message);
            await grains.GetBbbServerGrain(server).PollUnlessRecentAsync();
            return new(MeetingStatus.Unavailable);
        }
    }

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
}

/// <summary>A conference that BigBlueButton recently confirmed to exist.</summary>
/// <param name="CreateResponseValues">The values returned by <c>create</c>.</param>
internal sealed record Conference(
    string Server,
    ImmutableArray<MeetingParameter> CreateResponseValues,
    DateTimeOffset ConfirmedAt
)
{
    /// <summary>Gets BigBlueButton's creation timestamp, which distinguishes conferences with the same ID.</summary>
    public string? CreateTime => CreateResponseValues.FirstOrDefault(value => value.Name == "createTime")?.Value;
}

/// <summary>The result of finding or creating a conference.</summary>
internal sealed record ConferenceOutcome(
    MeetingStatus Status,
    Conference? Conference = null,
    BbbProblem? Problem = null
);
