namespace Actors.Meetings;

/// <summary>Creates and ends a meeting's conference on a BigBlueButton server.</summary>
/// <remarks>Interleaved grain calls must not use this class, so that it never runs concurrently.</remarks>
internal sealed partial class ConferenceManager(
    BbbServerSelector selector,
    ConferenceTracker tracker,
    SavedMeeting saved,
    BbbApiProvider bbb,
    BbbServerProvider servers,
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

    private string? _lastConferenceCreateTime;
    private long? _gaveUpTimestamp;

    /// <summary>
    /// Finds or creates the conference. If the BigBlueButton server is unreachable, keeps retrying for up to
    /// <see cref="MeetingOptions.RetryTimeout"/>, and may switch to another server in the pool.
    /// </summary>
    public async Task<ConferenceOutcome> FindOrCreateAsync(StoredMeeting meeting)
    {
        if (
            tracker.Confirmed is { } known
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

        if (SampleIds.IsSample(meeting.Content.Slug))
        {
            return await TryCreateConferenceAsync(meeting, server: meeting.Content.Slug);
        }

        var started = time.GetTimestamp();
        var pool = await servers.ReadOrUseCacheAsync();
        var isRunning = tracker.Confirmed is not null && tracker.IsRunning;
        var canUseAnyServer = await selector.NeedsNewServerAsync(pool, saved.Id, meeting, isRunning);
        var server = canUseAnyServer ? "" : meeting.Server;
        var refusingServers = new HashSet<string>(StringComparer.Ordinal);
        tracker.Confirmed = null;
        while (await selector.ChooseServerAsync(pool, meeting.Content.Slug, server) is { } next)
        {
            if (server.Length > 0 && next != server)
            {
                LogMoved(saved.Id, server, next);
            }

            server = next;
            var outcome = await TryCreateConferenceAsync(meeting, server);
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

    /// <summary>Chooses a server without creating a conference. Returns null if none accepts new ones.</summary>
    public async Task<string?> ChooseServerAsync(string slug) =>
        await selector.ChooseServerAsync(await servers.ReadOrUseCacheAsync(), slug, current: "");

    public async Task<MeetingStatus> EndAsync(StoredMeeting meeting)
    {
        tracker.Confirmed = null;
        if (!await servers.ExistsAsync(meeting.Server))
        {
            return MeetingStatus.Done;
        }

        var password = await saved.Keys.DerivePasswordAsync(MeetingRole.Agent);
        try
        {
            await bbb.For(meeting.Server).EndAsync(meeting.Server, $"{saved.Id:D}", password, CancellationToken.None);
        }
        catch (IOException exception)
        {
            LogUnreachable(meeting.Server, saved.Id, exception.Message);
            return MeetingStatus.Unavailable;
        }

        // Ignore the result. The call only triggers a poll, which updates this meeting's participant counts.
        await grains.GetBbbServerGrain(meeting.Server).PollWhetherConferenceEndedAsync(saved.Id);
        return MeetingStatus.Done;
    }

    /// <summary>Calls BigBlueButton's idempotent <c>create</c>.</summary>
    /// <returns>Unavailable if a retry may succeed. It has a problem only if the server answered.</returns>
    private async Task<ConferenceOutcome> TryCreateConferenceAsync(StoredMeeting meeting, string server)
    {
        var attendee = await saved.Keys.DerivePasswordAsync(MeetingRole.User);
        var moderator = await saved.Keys.DerivePasswordAsync(MeetingRole.Agent);
        var endedToken = await saved.Keys.DeriveEndedTokenAsync();
        var endedUrl = $"{meeting.Content.GetUrl(meeting.Address, saved.Id)}ended/{endedToken}/";
        try
        {
            var response = await bbb.For(server)
                .CreateAsync(
                    server,
                    BbbParameterBuilder.BuildCreateParameters(saved.Id, meeting.Content, attendee, moderator, endedUrl),
                    CancellationToken.None
                );
            if (response.Problem is { } problem)
            {
                if (BbbRefusals.IsPermanent(problem.Key))
                {
                    return new(MeetingStatus.Refused, Problem: problem);
                }

                LogUnreachable(server, saved.Id, problem.Key);
                return new(MeetingStatus.Unavailable, Problem: problem);
            }

            var conference = new Conference(server, response.Values, time.GetUtcNow());
            if (conference.CreateTime != _lastConferenceCreateTime)
            {
                _lastConferenceCreateTime = conference.CreateTime;
                await grains.GetBbbServerGrain(server).RecordNewConferenceAsync();
            }

            await grains.GetBbbServerGrain(server).ExpectConferenceAsync(saved.Id);
            tracker.Confirmed = conference;
            return new(MeetingStatus.Done, conference);
        }
        catch (IOException exception)
        {
            LogUnreachable(server, saved.Id, exception.Message);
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
