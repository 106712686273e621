namespace Actors.Meetings;

/// <summary>Chooses the BigBlueButton server of a conference, by reachability and load.</summary>
internal sealed class BbbServerSelector(IGrainFactory grains, IOptions<MeetingOptions> options, TimeProvider time)
{
    /// <summary>The number of participants assumed for each new conference when estimating load.</summary>
    private const int ParticipantsPerNewConference = 15;

    /// <summary>
    /// Returns whether to choose a BigBlueButton server afresh. This is always true if the meeting's server was
    /// removed. Otherwise the conference must have ended, and the server must have weight 0 or share its pool with
    /// other servers.
    /// </summary>
    public async Task<bool> NeedsNewServerAsync(BbbServerSet pool, Guid id, StoredMeeting meeting, bool isRunning)
    {
        if (!pool.All.TryGetValue(meeting.Server, out var server))
        {
            return true;
        }

        var hasChoice = pool.GetServerNames(meeting.Content.Slug).Any(name => name != meeting.Server);
        return (server.Weight == 0 || (hasChoice && !isRunning))
            && await grains.GetBbbServerGrain(meeting.Server).PollWhetherConferenceEndedAsync(id);
    }

    /// <summary>
    /// Chooses the BigBlueButton server for the conference, or returns null if none can be used. Keeps the current
    /// server unless it has been unreachable for <c>Bbb:MoveAfter</c> and the pool has another one.
    /// </summary>
    public async Task<string?> ChooseServerAsync(BbbServerSet pool, string slug, string current)
    {
        var names = pool.GetServerNames(slug);
        if (pool.All.ContainsKey(current) && (names.Count < 2 || !await ShouldFailOverAsync(current)))
        {
            return current;
        }

        return await ChooseOtherServerAsync(pool, slug, [current]) ?? (pool.All.ContainsKey(current) ? current : null);
    }

    /// <summary>Chooses the best server that is not excluded, or null if none accepts new conferences.</summary>
    public async Task<string?> ChooseOtherServerAsync(BbbServerSet pool, string slug, HashSet<string> excluded)
    {
        var others = pool.GetServerNames(slug).Where(name => !excluded.Contains(name) && pool.All[name].Weight > 0);
        var candidates = await Task.WhenAll(
            others.Select(async name => (Name: name, Status: await TryGetStatusAsync(name)))
        );

        // Prefer reachable servers, then the lowest load relative to the weight.
        return candidates
            .OrderBy(server => server.Status?.Answers is false)
            .ThenBy(server => EstimateLoad(server.Status) / pool.All[server.Name].Weight)
            .Select(server => server.Name)
            .FirstOrDefault();

        static int EstimateLoad(BbbServerStatus? status) =>
            status is null ? 0 : status.Participants + (ParticipantsPerNewConference * status.Placed);
    }

    private async Task<bool> ShouldFailOverAsync(string server) =>
        await TryGetStatusAsync(server) is { Answers: false, SilentSince: { } since }
        && time.GetUtcNow() - since >= options.Value.MoveAfter;

    private async Task<BbbServerStatus?> TryGetStatusAsync(string server)
    {
        try
        {
            return await grains.GetBbbServerGrain(server).GetStatusAsync();
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            // Callers treat a server with an unknown status as reachable and idle.
            return null;
        }
    }
}
