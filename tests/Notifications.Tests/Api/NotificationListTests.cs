namespace Actors.Notifications.Tests.Api;

/// <summary>Tests a user's notification list and its synchronisation across pages and devices.</summary>
[Collection(PushCollection.Name)]
public sealed class NotificationListTests(PushApi api)
{
    private static readonly TimeSpan s_eventTimeout = TimeSpan.FromMinutes(2);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Notification_AcknowledgedOnOneDevice_LeavesOpenPagesWithoutAnotherPush()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        var (phone, desk) = (
            await api.SubscribeDeviceAsync(page, service),
            await api.SubscribeDeviceAsync(page, service)
        );
        await using var hub = await ConnectToHubAsync(page);
        Assert.Equal(0, (await WaitForHubMessageAsync(hub, "Unread")).GetInt32());
        var id = await api.SendNotificationAsync(user);
        Assert.Equal(id, (await WaitForHubMessageAsync(hub, "Notification")).GetProperty("id").GetString());
        Assert.Equal(1, (await WaitForHubMessageAsync(hub, "Unread")).GetInt32());
        await api.WaitUntilAsync(id, body => (long?)body["counts"]!["sent"] == 2);
        await api.WaitForPushedMessageAsync(service);
        await api.WaitForPushedMessageAsync(service);
        using var worker = api.CreateClient(phone.Token);

        using (
            var shown = await worker.PostAsync($"/push/notifications/{id}/shown".ToUri(), content: null, Cancellation)
        )
        {
            Assert.Equal(HttpStatusCode.NoContent, shown.StatusCode);
        }

        using (var acked = await worker.PostAsync($"/push/notifications/{id}/ack".ToUri(), content: null, Cancellation))
        {
            Assert.Equal(HttpStatusCode.NoContent, acked.StatusCode);
        }

        Assert.Equal(id, (await WaitForHubMessageAsync(hub, "Removed")).GetString());
        Assert.Equal(0, (await WaitForHubMessageAsync(hub, "Unread")).GetInt32());
        Assert.Empty((await api.GetJsonAsync(page, "/push/notifications?new=true"))["items"]!.AsArray());
        var listed = Assert.Single((await api.GetJsonAsync(page, "/push/notifications"))["items"]!.AsArray())!;
        Assert.Equal((true, false), ((bool)listed["acked"]!, (bool)listed["forgotten"]!));
        var deliveries = (await api.GetJsonAsync(page, $"/push/notifications/{id}/deliveries"))["items"]!.AsArray();
        Assert.NotNull((string?)deliveries.Single(delivery => (string?)delivery!["deviceId"] == phone.Id)!["shown"]);
        Assert.Null((string?)deliveries.Single(delivery => (string?)delivery!["deviceId"] == desk.Id)!["shown"]);
        Assert.False(service.HasUnreadMessages);
    }

    [Fact]
    public async Task Forget_ThroughTheHub_RemovesTheNotificationFromTheList()
    {
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        var id = await api.SendNotificationAsync(user);
        await api.WaitUntilAsync(page, "/push/notifications", body => (int)body["unread"]! == 1);
        await using var hub = await ConnectToHubAsync(page);

        await hub.InvokeAsync("Forget", Cancellation, id);

        Assert.Empty((await api.GetJsonAsync(page, "/push/notifications"))["items"]!.AsArray());
        var problem = await Assert.ThrowsAnyAsync<Exception>(() =>
            hub.InvokeAsync("Acknowledge", Cancellation, "nothing")
        );
        Assert.StartsWith("notification_unknown: ", problem.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Notification_AcknowledgedBeforeDelivery_IsNotSent()
    {
        await using var service = await PushServiceDouble.StartAsync();
        service.OnRequest = (_, response) =>
        {
            response.StatusCode = 503;
            response.Headers.RetryAfter = "3600";
            return Task.CompletedTask;
        };
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);
        var id = await api.SendNotificationAsync(user);
        await api.WaitForDeliveryAsync(id, "retrying");

        using var acked = await page.PostAsync($"/push/notifications/{id}/ack".ToUri(), content: null, Cancellation);

        await api.WaitForDeliveryAsync(id, "read");
    }

    [Fact]
    public async Task List_Paged_IsCompleteAndNewestFirst()
    {
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        var sent = new List<string>();
        for (var i = 0; i < 7; i++)
        {
            sent.Add(await api.SendNotificationAsync(user));
            await api.WaitUntilAsync(page, "/push/notifications", body => (int)body["unread"]! == sent.Count);
        }

        var listed = new List<string>();
        string? cursor = null;
        do
        {
            var part = await api.GetJsonAsync(page, $"/push/notifications?limit=3&cursor={cursor}");
            listed.AddRange(part["items"]!.AsArray().Select(item => (string)item!["id"]!));
            cursor = (string?)part["cursor"];
        } while (cursor is not null);

        sent.Reverse();
        Assert.Equal(sent, listed);
        foreach (
            var query in (string[])["cursor=%21", "cursor=AAAA", "limit=0", "limit=101", "limit=many", "new=perhaps"]
        )
        {
            using var refused = await page.GetAsync($"/push/notifications?{query}".ToUri(), Cancellation);
            Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
            Assert.StartsWith(
                query.Split('=')[0] + " must be ",
                (string?)(await refused.ReadJsonAsync())["detail"],
                StringComparison.Ordinal
            );
        }
    }

    [Fact]
    public async Task Notification_OfAnotherUser_ReturnsNotFound()
    {
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        var id = await api.SendNotificationAsync(user);
        await api.WaitUntilAsync(page, "/push/notifications", body => (int)body["unread"]! == 1);
        using var stranger = await api.CreateUserClientAsync(PushApi.NewUserId());

        foreach (var verb in (string[])["ack", "forget", "shown"])
        {
            using var response = await stranger.PostAsync(
                $"/push/notifications/{id}/{verb}".ToUri(),
                content: null,
                Cancellation
            );
            await response.ShouldBeProblemAsync(HttpStatusCode.NotFound, "notification_unknown");
        }

        Assert.Empty((await api.GetJsonAsync(stranger, $"/push/notifications/{id}/deliveries"))["items"]!.AsArray());
        Assert.Equal(1, (int)(await api.GetJsonAsync(page, "/push/notifications"))["unread"]!);
    }

    private Task<HubClient> ConnectToHubAsync(HttpClient page) =>
        HubClient.ConnectAsync(
            new UriBuilder(api.BaseAddress)
            {
                Scheme = "ws",
                Path = "/hubs/notifications",
                Query = "access_token=" + page.DefaultRequestHeaders.Authorization!.Parameter,
            }.Uri,
            Cancellation
        );

    private static async Task<JsonElement> WaitForHubMessageAsync(HubClient hub, string method)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(s_eventTimeout);
        var hubEvent = await hub.Events.ReadAsync(timeout.Token);

        // The first count is repeated if the periodic renewal runs while the page subscribes.
        while (method is "Notification" && hubEvent.Method is "Unread" && hubEvent.Argument.GetInt32() == 0)
        {
            hubEvent = await hub.Events.ReadAsync(timeout.Token);
        }

        Assert.Equal(method, hubEvent.Method);
        return hubEvent.Argument;
    }
}
