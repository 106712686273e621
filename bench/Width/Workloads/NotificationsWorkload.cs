using Actors.Bench.Notifications;

namespace Actors.Bench.Width.Workloads;

/// <summary>A portal notifies its users, who have one device each, and visitors follow a topic.</summary>
internal sealed class NotificationsWorkload : IWorkload, IAsyncDisposable
{
    private const string MessagesPath = "/api/notifications";

    /// <summary>Half of the subscriptions that one network may save in ten minutes.</summary>
    private const int VisitorsPerNetwork = 50;

    private readonly PushSink _sink = new();

    public string Name => "notifications";

    public string[] Settings => ["--Push:AllowPrivateEndpoints=true", "--Push:Http2Cleartext=true"];

    public async Task RunAsync(Installation site)
    {
        await _sink.StartAsync();
        var users = Enumerable.Range(0, 2_000 * site.Scale).Select(PushAudience.GetUserId).ToArray();
        using (var audience = new PushAudience(site.Api, _sink))
        {
            await site.MeasureAsync(new("get a token and subscribe", Floor.Commit), users.Length, () =>
                audience.SubscribeAsync(users.Length)
            );
        }

        // A warning is usually the first large message after a start, when no user is in memory.
        await site.RestartAsync();
        await MeasurePushAsync(site, "push to a list of users, after a start", users.Length, "users", users);
        await MeasurePushAsync(site, "push to a list of users, warm", users.Length, "users", users);
        await MeasurePushAsync(site, "push to everyone", users.Length, "everyone", true);

        var some = users[..(30 * site.Scale)];
        await site.MeasureAsync(new("push to one user", Floor.Commit), some.Length, () =>
            DeliverAsync(site, some.Length, some.Select(user => CreateMessage("user", user)))
        );
        await FollowTopicAsync(site, 100 * site.Scale);
        await NotifyOpenPagesAsync(site, users[^(10 * site.Scale)..]);
        await ScheduleAsync(site, users);
        await ReadAsync(site, users);
    }

    public ValueTask DisposeAsync() => _sink.DisposeAsync();

    private static Dictionary<string, object> CreateMessage(string audienceKind, object audience) =>
        new()
        {
            [audienceKind] = audience,
            ["origin"] = "counter",
            ["summary"] = "Closed on Monday",
            ["body"] = "The counter is closed on Monday. It opens again on Tuesday at nine.",
        };

    private Task MeasurePushAsync(Installation site, string name, int devices, string audienceKind, object audience) =>
        site.MeasureAsync(new(name, Peers.WebPush), devices, () =>
            DeliverAsync(site, devices, [CreateMessage(audienceKind, audience)])
        );

    /// <summary>Sends messages, and waits until each of the first devices has one push.</summary>
    private async Task DeliverAsync(Installation site, int devices, IEnumerable<object> messages)
    {
        _sink.ResetCounters(devices);
        foreach (var message in messages)
        {
            await site.PostAsync(MessagesPath, message);
        }

        // The timeout applies to a standstill, and not to the whole delivery.
        while (_sink.ReachedDeviceCount is var reached && reached < devices)
        {
            await Poll.UntilAsync(() => _sink.ReachedDeviceCount > reached, CancellationToken.None);
        }

        if (_sink.DuplicateCount > 0)
        {
            throw new InvalidDataException($"{_sink.DuplicateCount} pushes arrived twice.");
        }
    }

    private async Task FollowTopicAsync(Installation site, int visitors)
    {
        var topic = (await site.PostAsync("/api/push/topics", new { name = "Road works" })).GetProperty("id");
        var keys = PushAudience.CreateSubscriptionKeys();
        await site.MeasureAsync(new("follow a topic", Floor.Commit), visitors, async () =>
        {
            foreach (var (network, devices) in Enumerable.Range(0, visitors).Chunk(VisitorsPerNetwork).Index())
            {
                using var browser = site.Api.CreateClientFrom($"127.1.0.{network + 1}");
                foreach (var device in devices)
                {
                    // The query makes the endpoint differ from that of the user with this number.
                    var subscription = new { endpoint = $"{_sink.GetEndpoint(device)}?news", keys };
                    var choice = new { topicIds = new[] { topic }, subscription };
                    using var saved = await browser.PutAsJsonAsync("/push/topic-subscription", choice);
                    saved.EnsureSuccessStatusCode();
                }
            }
        });
        await MeasurePushAsync(site, "push to a topic", visitors, "topicId", topic);
    }

    private static async Task NotifyOpenPagesAsync(Installation site, string[] users)
    {
        var step = new Step("open a page, get a notification and read it", Floor.Commit, Interface.Hub);
        await site.MeasureEachAsync(step, users, async user =>
        {
            var token = await GetTokenAsync(site, user);
            await using var hub = await site.ConnectAsync($"/hubs/notifications?access_token={token}");
            await hub.ReceiveAsync("Unread");
            await site.PostAsync(MessagesPath, CreateMessage("user", user));
            var notification = await hub.ReceiveAsync("Notification");
            await hub.InvokeAsync("Acknowledge", CancellationToken.None, notification.GetProperty("id"));
        });
    }

    private static async Task ScheduleAsync(Installation site, string[] users)
    {
        await site.MeasureAsync(new("fill a group", Floor.RowWritten), users.Length, () =>
            site.PutAsync("/api/groups/residents/members", new { users })
        );

        var message = CreateMessage("group", "residents");
        message["validFrom"] = TimeProvider.System.GetUtcNow().AddDays(30);
        var paths = new List<string>();
        await site.MeasureEachAsync(new("schedule a message to that group", Floor.Commit), new int[10], async _ =>
            paths.Add($"{MessagesPath}/{(await site.PostAsync(MessagesPath, message)).GetProperty("id")}")
        );
        await site.MeasureListAsync("list scheduled messages", "/api/push/upcoming", paths.Count);
        await site.MeasureEachAsync(new("replace a scheduled message", Floor.Commit), paths, path =>
            site.PutAsync(path, message)
        );
        await site.MeasureEachAsync(new("cancel a scheduled message", Floor.Commit), paths, path =>
            site.PostAsync($"{path}/cancel")
        );
    }

    private static async Task ReadAsync(Installation site, string[] users)
    {
        var token = await GetTokenAsync(site, users[0]);
        await site.MeasureReadAsync(new("list a user's notifications", Floor.Request), async () =>
            Installation.Expect(
                await site.SendAsVisitorAsync(HttpMethod.Get, "/push/notifications", token: token),
                "unread",
                4
            )
        );
        await site.MeasureListAsync("list a group's members", "/api/groups/residents/members", users.Length);
        await site.MeasureGetAsync("list users", "/api/push/users");
        await site.MeasureListAsync("search users", $"/api/push/users?search={users[^1]}", 1);
        await site.MeasureGetAsync("count everyone", "/api/push/everyone");
        await site.MeasureGetAsync("list messages", "/api/push/messages");
        await site.MeasureGetAsync("list push services", "/api/push/services");

        var received = (await site.GetAsync($"/api/push/users/{users[users.Length / 2]}/messages")).GetProperty(
            "items"
        );
        var reference = received.EnumerateArray().Last().GetProperty("message").GetProperty("reference");
        await site.MeasureGetAsync("read a large message", $"/api/push/messages/{reference}");
        await site.MeasureListAsync("list its recipients", $"/api/push/messages/{reference}/recipients", users.Length);
        await ConsolePages.MeasureWithTabsAsync(
            site,
            "/console/notifications",
            "/console/notifications/write",
            $"/console/notifications/messages/{reference}"
        );
    }

    private static async Task<string> GetTokenAsync(Installation site, string user) =>
        (await site.PostAsync($"/api/users/{user}/tokens")).GetProperty("token").GetString()!;
}
