namespace Actors.Meetings;

// Selects a BigBlueButton server and creates the conference on it. This code never runs concurrently within a grain.
internal sealed partial class MeetingGrain
{
    /// <summary>The number of participants assumed for each new conference when estimating load.</summary>
    private const int ParticipantsPerNewConference = 15;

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

    private Conference? _conference;
    private string? _lastConferenceCreateTime;
    private long? _gaveUpTimestamp;

    /// <summary>
    /// Finds or creates the conference. If the BigBlueButton server is unreachable, keeps retrying for up to
    /// <see cref="MeetingOptions.RetryTimeout"/>, and may switch to another server in the pool.
    /// </summary>
    private async Task<ConferenceOutcome> EnsureConferenceAsync(StoredMeeting meeting)
    {
        if (
            _conference is { } known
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

        var started = time.GetTimestamp();
        var pool = await servers.ReadOrUseCacheAsync();
        var server = await NeedsNewServerAsync(pool, meeting) ? "" : meeting.Server;
        _conference = null;
        while (await ChooseServerAsync(pool, meeting.Content.Slug, server) is { } next)
        {
            if (server.Length > 0 && next != server)
            {
                LogMoved(Id, server, next);
            }

            server = next;
            if (await TryCreateConferenceAsync(meeting, server) is { } outcome)
            {
                _gaveUpTimestamp = null;
                return outcome;
            }

            if (time.GetElapsedTime(started) + s_retryDelay >= _options.RetryTimeout)
            {
                _gaveUpTimestamp = time.GetTimestamp();
                return new(MeetingStatus.Unavailable);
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

    /// <summary>
    /// Returns whether to choose a BigBlueButton server afresh. This is always true if the meeting's server was
    /// removed. Otherwise the conference must have ended, and the server must have weight 0 or share its pool with
    /// other servers.
    /// </summary>
    private async Task<bool> NeedsNewServerAsync(BbbServerSet pool, StoredMeeting meeting)
    {
        if (!pool.All.TryGetValue(meeting.Server, out var server))
        {
            return true;
        }

        var isRunning = _conference is not null && _presence is { Running: true };
        var hasChoice = pool.GetServerNames(meeting.Content.Slug).Any(name => name != meeting.Server);
        return (server.Weight == 0 || (hasChoice && !isRunning))
            && await GrainFactory.GetBbbServerGrain(meeting.Server).PollWhetherConferenceEndedAsync(Id);
    }

    /// <summary>Calls BigBlueButton's idempotent <c>create</c>. Returns null if the server is unreachable.</summary>
    private async Task<ConferenceOutcome?> TryCreateConferenceAsync(StoredMeeting meeting, string server)
    {
        var attendee = await secrets.DeriveAsync(AttendeePasswordPurpose, Id, CancellationToken.None);
        var moderator = await secrets.DeriveAsync(ModeratorPasswordPurpose, Id, CancellationToken.None);
        var endedToken = await secrets.DeriveAsync(EndedCallbackPurpose, Id, CancellationToken.None);
        var endedUrl = $"{meeting.Content.GetUrl(meeting.Address, Id)}ended/{endedToken}/";
        try
        {
            var response = await bbb.CreateAsync(
                server,
                BbbParameterBuilder.BuildCreateParameters(Id, meeting.Content, attendee, moderator, endedUrl),
                CancellationToken.None
            );
            if (response.Problem is { } problem)
            {
                return new(MeetingStatus.Refused, Problem: problem);
            }

            var conference = new Conference(server, response.Values, time.GetUtcNow());
            if (conference.CreateTime != _lastConferenceCreateTime)
            {
                _lastConferenceCreateTime = conference.CreateTime;
                await GrainFactory.GetBbbServerGrain(server).RecordNewConferenceAsync();
            }

            _conference = conference;
            return new(MeetingStatus.Done, conference);
        }
        catch (IOException exception)
        {
            LogUnreachable(server, Id, exception.Message);
            await GrainFactory.GetBbbServerGrain(server).PollUnlessRecentAsync();
            return null;
        }
    }

    /// <summary>
    /// Chooses the BigBlueButton server for the conference, or returns null if none can be used. Keeps the current
    /// server unless it has been unreachable for <c>Bbb:MoveAfter</c> and the pool has another one.
    /// </summary>
    private async Task<string?> ChooseServerAsync(BbbServerSet pool, string slug, string current)
    {
        var names = pool.GetServerNames(slug);
        if (pool.All.ContainsKey(current) && (names.Count < 2 || !await ShouldFailOverAsync(current)))
        {
            return current;
        }

        var others = names.Where(name => name != current && pool.All[name].Weight > 0);
        var candidates = await Task.WhenAll(
            others.Select(async name => (Name: name, Status: await TryGetStatusAsync(name)))
        );

        // Prefer reachable servers, then the lowest load relative to the weight.
        var best = candidates
            .OrderBy(server => server.Status?.Answers is false)
            .ThenBy(server => EstimateLoad(server.Status) / pool.All[server.Name].Weight)
            .Select(server => server.Name)
            .FirstOrDefault();
        return best ?? (pool.All.ContainsKey(current) ? current : null);

        static int EstimateLoad(BbbServerStatus? status) =>
            status is null ? 0 : status.Participants + (ParticipantsPerNewConference * status.Placed);
    }

    private async Task<bool> ShouldFailOverAsync(string server) =>
        await TryGetStatusAsync(server) is { Answers: false, SilentSince: { } since }
        && time.GetUtcNow() - since >= _options.MoveAfter;

    private async Task<BbbServerStatus?> TryGetStatusAsync(string server)
    {
        try
        {
            return await GrainFactory.GetBbbServerGrain(server).GetStatusAsync();
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            // Callers treat a server with an unknown status as reachable and idle.
            return null;
        }
    }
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
