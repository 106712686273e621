using Actors.SystemTests.Faults;

namespace Actors.SystemTests.Portal;

/// <summary>A process of Actors, three clerks who work in it at the same time, and a portal that listens.</summary>
internal sealed class PortalTown(BbbDouble bbb, ApiProcess api, string[] settings, int seed) : IAsyncDisposable
{
    private readonly Random _random = new(seed);
    private readonly JsonClient _staff = new(api.BaseAddress, ApiProcess.AdminToken);

    /// <summary>Every record that has been seen, because a list leaves out some, such as replaced tickets.</summary>
    private readonly List<string> _paths = [];

    private List<PortalRecord> _records = [];
    private string _webhook = "";

    /// <summary>How long background work, such as an erasure, may keep the portal behind without any event.</summary>
    private TimeSpan _settleTimeout = TimeSpan.FromSeconds(20);

    public CitizenPortal Portal { get; private set; } = null!;

    public ImmutableArray<Clerk> Clerks { get; private set; }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<PortalTown> StartAsync(int seed)
    {
        var bbb = await BbbDouble.StartAsync();
        string[] settings =
        [
            $"--Bbb:Servers:{MeetingClerk.Server}:Url={bbb.Address}",
            $"--Bbb:Servers:{MeetingClerk.Server}:Secret={bbb.Secret}",
            "--Bbb:Timeout=00:00:20",
            "--Webhooks:InternalHosts=127.0.0.1",
        ];
        return new(bbb, await ApiProcess.StartAsync(Cancellation, settings), settings, seed);
    }

    public async Task SetUpAsync()
    {
        await _staff.WaitUntilAvailableAsync("/api/tokens");
        string[] scopes = ["meetings.read", "tally.read", "permits.read"];
        var key = await _staff.PostAsync("/api/tokens", new { name = "Portal", scopes });
        Portal = new(new(api.BaseAddress, (string)key["token"]!));
        await Portal.StartAsync();
        var request = new Api.Webhooks.WebhookBody("Portal", Portal.Url, CitizenPortal.EventTypes, "it@example.org");
        var webhook = await _staff.PostAsync("/api/webhooks", request);
        Portal.Secret = (string)webhook["secret"]!;
        _webhook = $"/api/webhooks/{webhook["id"]}";

        Clerks =
        [
            new MeetingClerk(_staff, _random.Next()),
            new PassClerk(_staff, _random.Next()),
            new PermitClerk(_staff, _random.Next()),
        ];
        await Task.WhenAll(Clerks.Select(clerk => clerk.SetUpAsync()));
    }

    public Task WorkAsync() => Task.WhenAll(Clerks.Select(clerk => clerk.WorkAsync(_records)));

    /// <summary>Kills the process while the clerks' requests are under way, and starts it again.</summary>
    public Task WorkUntilKilledAsync()
    {
        var fatalTask = Clerks.Sum(clerk => clerk.BegunCount) + _random.Next(10, 45);
        return KillDuringAsync(Clerks.Select(clerk => clerk.WorkAsync(_records)), () =>
            Clerks.Sum(clerk => clerk.BegunCount) >= fatalTask
        );
    }

    /// <summary>Replaces all cards again and again, so that a kill finds some between their two writes.</summary>
    public Task ReplaceCardsUntilKilledAsync()
    {
        var tickets = PortalRecord.GetTicketsPath("pool");
        var cards = _records.FindAll(record => record.Path.StartsWith(tickets, StringComparison.Ordinal));
        var replacedCount = 0;
        return KillDuringAsync(cards.Select(ReplaceForeverAsync), () => replacedCount >= cards.Count);

        async Task ReplaceForeverAsync(PortalRecord card, int index)
        {
            // Requests that start together would share their writes.
            await Task.Delay(TimeSpan.FromMilliseconds(20 * index), TimeProvider.System, Cancellation);
            var id = card.Id;
            while (true)
            {
                id = (string)(await _staff.PostAsync($"{tickets}/{id}/replace"))["id"]!;
                Interlocked.Increment(ref replacedCount);
            }
        }
    }

    /// <summary>Waits until the portal has the same records as Actors, and fails with those that differ.</summary>
    public async Task AssertPortalCatchesUpAsync(string round)
    {
        await Poll.UntilAsync(IsDeliveredAsync, Cancellation);
        var start = TimeProvider.System.GetTimestamp();
        var differences = await CompareAsync();
        while (differences.Count > 0 && TimeProvider.System.GetElapsedTime(start) < _settleTimeout)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(500), TimeProvider.System, Cancellation);
            await Poll.UntilAsync(IsDeliveredAsync, Cancellation);
            differences = await CompareAsync();
        }

        Assert.True(differences.Count == 0, $"After {round} of seed {seed}:\n{string.Join('\n', differences)}");
    }

    public async ValueTask DisposeAsync()
    {
        if (Portal is not null)
        {
            await Portal.DisposeAsync();
        }

        _staff.Dispose();
        await api.DisposeAsync();
        await bbb.DisposeAsync();
    }

    private async Task KillDuringAsync(IEnumerable<Task> jobs, Func<bool> isDue)
    {
        var work = Task.WhenAll(jobs.Select(RunUntilUnansweredAsync));
        await Poll.UntilAsync(
            () => Task.FromResult(work.IsCompleted || isDue()),
            () => "the work has reached the point at which the process dies",
            maxPause: TimeSpan.FromMilliseconds(5),
            Cancellation
        );
        await api.KillAsync();
        await work;
        await api.RestartAsync(Cancellation, settings);
        await _staff.WaitUntilAvailableAsync(_webhook);

        // Interrupted work, such as a replacement, is reported when its reminder has finished it, within a minute.
        _settleTimeout = Poll.Timeout;

        static async Task RunUntilUnansweredAsync(Task job)
        {
            try
            {
                await job;
            }
            catch (HttpRequestException error) when (error.StatusCode is null)
            {
                // Staff do not repeat the request, so its event must not depend on that.
            }
        }
    }

    private async Task<bool> IsDeliveredAsync()
    {
        Assert.True(Portal.Faults.IsEmpty, string.Join('\n', Portal.Faults));
        var webhook = await _staff.GetAsync(_webhook);
        if ((int)webhook["failures"]! > 1)
        {
            // Only the first retry follows within seconds. An administrator need not wait for the later ones.
            await _staff.PostAsync($"{_webhook}/enable");
        }

        return (long)webhook["waiting"]! == 0 && Portal.IsIdle;
    }

    private async Task<List<string>> CompareAsync()
    {
        var paths = await ListPathsAsync();
        _paths.AddRange([.. paths.Union(Portal.Records.Keys).Except(_paths)]);
        var stored = new PortalRecord?[_paths.Count];
        await Parallel.ForAsync(0, stored.Length, Cancellation, async (index, _) =>
            stored[index] = await PortalRecord.FetchAsync(Portal.Client, _paths[index])
        );
        _records = [.. stored.OfType<PortalRecord>()];
        return [.. _paths.Zip(stored, FindDifference).OfType<string>()];
    }

    private string? FindDifference(string path, PortalRecord? stored)
    {
        var copy = Portal.Records.GetValueOrDefault(path);
        if (JsonNode.DeepEquals(stored?.Json, copy?.Json))
        {
            return null;
        }

        var id = path.Split('/')[^1];
        var heard = Portal.Events.Where(received => received.Body.Contains(id, StringComparison.Ordinal));
        return $"{path} ({string.Join(", ", heard.Select(received => received.Type))})"
            + $"\n  Actors: {stored}\n  portal: {copy}";
    }

    /// <summary>Lists the records by their invented names, so that a seed chooses the same ones in each run.</summary>
    private async Task<List<string>> ListPathsAsync()
    {
        var paths = (await ListAsync(PortalRecord.Meetings, "name")).Select(PortalRecord.GetMeetingPath).ToList();
        var permits = await ListAsync(PortalRecord.Permits, "lastName");
        paths.AddRange(permits.Select(permit => $"{PortalRecord.Permits}/{permit["id"]}"));
        foreach (var campaign in await ListAsync("/api/campaigns", "name"))
        {
            var tickets = PortalRecord.GetTicketsPath((string?)campaign["slug"]);
            paths.AddRange((await ListAsync(tickets, "name")).Select(ticket => $"{tickets}/{ticket["id"]}"));
        }

        return paths;
    }

    /// <returns>No items if the campaign has been deleted meanwhile.</returns>
    private async Task<IEnumerable<JsonNode>> ListAsync(string path, string sort)
    {
        try
        {
            return (await _staff.GetAsync($"{path}?limit=1000&sort={sort}"))["items"]!.AsArray().OfType<JsonNode>();
        }
        catch (HttpRequestException error) when (error.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.Gone)
        {
            return [];
        }
    }
}
