namespace Actors.Meetings;

/// <summary>Finding the conference, or making it; one caller at a time.</summary>
internal sealed partial class MeetingGrain
{
    /// <summary>Who comes that soon after somebody else needs not ask again; no longer, since a server may die meanwhile.</summary>
    private static readonly TimeSpan Fresh = TimeSpan.FromSeconds(1);

    /// <summary>Who comes that soon after nobody answered is told so at once: those behind him wait, too.</summary>
    private static readonly TimeSpan StillSilent = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(400);

    private Conference? _conference;
    private string? _createTime;
    private long? _silentAt;

    private async Task<ConferenceOutcome> FindConferenceAsync(StoredMeeting meeting)
    {
        if (_conference is { } known && known.Server == meeting.Server && time.GetUtcNow() - known.ConfirmedAt < Fresh)
        {
            return new(MeetingStatus.Done, known);
        }

        if (_silentAt is { } silent && time.GetElapsedTime(silent) < StillSilent)
        {
            return new(MeetingStatus.Unavailable);
        }

        var began = time.GetTimestamp();
        var pool = await servers.ReadOrLastAsync();
        var server = await NeedsNewServerAsync(pool, meeting) ? "" : meeting.Server;
        _conference = null;
        while (await ChooseAsync(pool, meeting.Content.Slug, server) is { } next)
        {
            if (server.Length > 0 && next != server)
            {
                LogMoved(Id, server, next);
            }

            server = next;
            if (await AskAsync(meeting, server) is { } outcome)
            {
                _silentAt = null;
                return outcome;
            }

            if (time.GetElapsedTime(began) + Pause >= _options.Patience)
            {
                _silentAt = time.GetTimestamp();
                return new(MeetingStatus.Unavailable);
            }

            await Task.Delay(Pause, time);
        }

        return pool.ServersOf(meeting.Content.Slug).Count == 0
            ? new(MeetingStatus.NoServer)
            : new(
                MeetingStatus.Unavailable,
                Problem: new("drained", "No BigBlueButton server takes new conferences now: all have the weight 0.")
            );
    }

    /// <summary>A meeting whose conference has ended is placed like a new one.</summary>
    private async Task<bool> NeedsNewServerAsync(BbbServerSet pool, StoredMeeting meeting)
    {
        if (!pool.All.TryGetValue(meeting.Server, out var server))
        {
            return true;
        }

        var isRunning = _conference is not null && _presence is { Running: true };
        var hasChoice = pool.ServersOf(meeting.Content.Slug).Any(name => name != meeting.Server);
        return (server.Weight == 0 || (hasChoice && !isRunning))
            && await GrainFactory.GetBbbServerGrain(meeting.Server).HasEndedAsync(Id);
    }

    /// <summary>The conference, or the server's refusal; null when it did not answer.</summary>
    private async Task<ConferenceOutcome?> AskAsync(StoredMeeting meeting, string server)
    {
        var attendee = await secrets.DeriveAsync(AttendeePurpose, Id, CancellationToken.None);
        var moderator = await secrets.DeriveAsync(ModeratorPurpose, Id, CancellationToken.None);
        var ended =
            $"{meeting.Content.UrlAt(meeting.Address, Id)}ended/{await secrets.DeriveAsync(EndedPurpose, Id, CancellationToken.None)}/";
        try
        {
            var answer = await bbb.CreateAsync(
                server,
                ConferenceCalls.Create(Id, meeting.Content, attendee, moderator, ended),
                CancellationToken.None
            );
            if (answer.Problem is { } problem)
            {
                return new(MeetingStatus.Refused, Problem: problem);
            }

            var conference = new Conference(server, answer.Values, time.GetUtcNow());
            if (conference.CreateTime != _createTime)
            {
                _createTime = conference.CreateTime;
                await GrainFactory.GetBbbServerGrain(server).PlacedAsync();
            }

            _conference = conference;
            return new(MeetingStatus.Done, conference);
        }
        catch (IOException failure)
        {
            LogUnreachable(server, Id, failure.Message);
            await GrainFactory.GetBbbServerGrain(server).DoubtAsync();
            return null;
        }
    }

    /// <summary>The server that the meeting has, unless that is silent for too long and another one answers; null when there is none.</summary>
    private async Task<string?> ChooseAsync(BbbServerSet pool, string slug, string current)
    {
        var names = pool.ServersOf(slug);
        if (pool.All.ContainsKey(current) && (names.Count < 2 || !await IsLostAsync(current)))
        {
            return current;
        }

        // to the server that answers and has the least people for its weight; a conference whose people have not come yet counts as 15
        var others = names.Where(name => name != current && pool.All[name].Weight > 0);
        var known = await Task.WhenAll(others.Select(async name => (Name: name, Status: await StatusOfAsync(name))));
        return known
            .OrderBy(server => server.Status?.Answers is false)
            .ThenBy(server =>
                (server.Status is { } status ? status.Participants + 15 * status.Placed : 0)
                / pool.All[server.Name].Weight
            )
            .Select(server => server.Name)
            .FirstOrDefault()
            ?? (pool.All.ContainsKey(current) ? current : null);
    }

    private async Task<bool> IsLostAsync(string server) =>
        await StatusOfAsync(server) is { Answers: false, SilentSince: { } since }
        && time.GetUtcNow() - since >= _options.MoveAfter;

    private async Task<BbbServerStatus?> StatusOfAsync(string server)
    {
        try
        {
            return await GrainFactory.GetBbbServerGrain(server).GetStatusAsync();
        }
        catch (Exception failure) when (failure is TimeoutException or OrleansException)
        {
            // nothing is known of it
            return null;
        }
    }
}

/// <summary>A conference that was there a moment ago.</summary>
/// <param name="Answer">What create answered.</param>
internal sealed record Conference(string Server, ImmutableArray<MeetingParameter> Answer, DateTimeOffset ConfirmedAt)
{
    /// <summary>When the server made it, as it writes that: what tells it from the next one of the same name.</summary>
    public string? CreateTime => Answer.FirstOrDefault(value => value.Name == "createTime")?.Value;
}

internal sealed record ConferenceOutcome(
    MeetingStatus Status,
    Conference? Conference = null,
    BbbProblem? Problem = null
);

/// <summary>The parameters of our calls; what is ours wins over what the caller gave.</summary>
internal static class ConferenceCalls
{
    /// <summary>What BigBlueButton takes as a name at most.</summary>
    private const int MaxName = 64;

    public static ImmutableArray<MeetingParameter> Create(
        Guid meeting,
        MeetingContent content,
        string attendee,
        string moderator,
        string endedUrl
    )
    {
        ImmutableArray<MeetingParameter> own =
        [
            new("name", Shorten(content.Name)),
            new("meetingID", meeting.ToString("D")),
            // both and always the same: else a second create of the same conference is refused (facts, 1.3)
            new("attendeePW", attendee),
            new("moderatorPW", moderator),
            new("meetingEndedURL", endedUrl),
        ];
        return With(own, content.CreateParameters);
    }

    public static ImmutableArray<MeetingParameter> Join(
        Guid meeting,
        JoinMeeting join,
        MeetingContent content,
        string password,
        string? createTime,
        string? userId
    )
    {
        var isAgent = join.Role is MeetingRole.Agent;
        // who has a link of his own comes in as himself
        var name = userId is not null
            ? join.FullName!
            : (isAgent ? content.AgentFullName : content.UserFullName)
                ?? join.FullName
                ?? (isAgent ? "Agent" : "Usager");
        ImmutableArray<MeetingParameter> own =
        [
            new("fullName", Shorten(name)),
            new("meetingID", meeting.ToString("D")),
            new("role", isAgent ? "MODERATOR" : "VIEWER"),
            // servers before 2.4 know no roles
            new("password", password),
            .. createTime is null ? [] : new MeetingParameter[] { new("createTime", createTime) },
            .. userId is null ? [] : new MeetingParameter[] { new("userID", userId) },
        ];
        return With(own, isAgent ? content.AgentParameters : content.UserParameters);
    }

    private static ImmutableArray<MeetingParameter> With(
        ImmutableArray<MeetingParameter> own,
        ImmutableArray<MeetingParameter> given
    ) =>
        own.AddRange(
            given.Where(parameter =>
                !own.Any(ours => string.Equals(ours.Name, parameter.Name, StringComparison.OrdinalIgnoreCase))
            )
        );

    /// <summary>Never half a character.</summary>
    private static string Shorten(string name) =>
        name.Length <= MaxName ? name : name[..(char.IsHighSurrogate(name[MaxName - 1]) ? MaxName - 1 : MaxName)];
}
