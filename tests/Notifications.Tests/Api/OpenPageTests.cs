namespace Actors.Notifications.Tests.Api;

/// <summary>
/// Tests what a user's open page and devices learn of changes made elsewhere. The API is not shared, because a message
/// to everyone would reach the users of other tests.
/// </summary>
public sealed class OpenPageTests(PushApi api) : IClassFixture<PushApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("withdraw")]
    [InlineData("stop")]
    public async Task MessageToEveryone_WithdrawnOrStopped_LeavesTheListTheCountAndTheOpenPage(string verb)
    {
        await using var service = await StartBusyServiceAsync();
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        using var worker = api.CreateClient((await api.SubscribeDeviceAsync(page, service)).Token);
        var kept = await api.SendNotificationAsync(user);
        var message = await api.SendNotificationAsync(
            new
            {
                everyone = true,
                origin = "town",
                summary = "Wrong date",
            }
        );
        await api.WaitUntilAsync(page, "/push/notifications", body => (int)body["unread"]! == 2);
        await using var hub = await ConnectToHubAsync(page);
        var reference = (await api.WaitUntilAsync(message, body => (bool)body["done"]!))["reference"];

        await PostAsync(api.PortalClient, $"/api/push/messages/{reference}/{verb}");

        Assert.Equal(NotificationIds.ForRecipient(message, user), (await ReadNextAsync(hub, "Removed")).GetString());
        Assert.Equal(1, (await ReadNextAsync(hub, "Unread")).GetInt32());
        var list = await api.GetJsonAsync(page, "/push/notifications");
        Assert.Equal(kept, (string?)Assert.Single(list["items"]!.AsArray())!["id"]);
        Assert.Equal(1, (int)list["unread"]!);
        var unread = await api.GetJsonAsync(worker, "/push/notifications/unread");
        Assert.Equal(kept, (string?)Assert.Single(unread["items"]!.AsArray()));
    }

    [Fact]
    public async Task Device_RemovedByItsUserOrByThePushService_IsReportedToTheOpenPage()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        var phone = await api.SubscribeDeviceAsync(page, service);
        var laptop = await api.SubscribeDeviceAsync(page, service);
        await using var hub = await ConnectToHubAsync(page);

        using var removed = await page.DeleteAsync($"/push/subscriptions/{phone.Id}".ToUri(), Cancellation);
        Assert.Equal(1, (await ReadNextAsync(hub, "Devices")).GetInt32());

        service.Unsubscribe(laptop.Browser);
        await api.SendNotificationAsync(user);
        Assert.Equal(0, (await ReadNextAsync(hub, "Devices")).GetInt32());
    }

    [Theory]
    [InlineData("ack", true, "sent")]
    [InlineData("forget", true, "sent")]
    [InlineData("ack", false, "read")]
    public async Task Message_ReadWhileAPushWaits_IsNoFailure(string verb, bool hasPhone, string status)
    {
        await using var phoneService = await PushServiceDouble.StartAsync();
        await using var laptopService = await StartBusyServiceAsync();
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, laptopService);
        if (hasPhone)
        {
            await api.SubscribeDeviceAsync(page, phoneService);
        }

        var id = await api.SendNotificationAsync(user);
        await api.WaitUntilAsync(id, body =>
            (bool)body["done"]! && (int)body["counts"]!["pending"]! == 0 && (int)body["counts"]!["retrying"]! == 1
        );

        await PostAsync(page, $"/push/notifications/{id}/{verb}");

        var progress = await api.GetJsonAsync(api.PortalClient, $"/api/notifications/{id}");
        Assert.Equal(status, (string?)progress["status"]);
        Assert.Equal((1, 0), ((int)progress["counts"]!["read"]!, (int)progress["counts"]!["expired"]!));
        var report = await api.GetJsonAsync(api.PortalClient, $"/api/push/messages/{progress["reference"]}");
        Assert.Equal(0, (int)report["undelivered"]!);
        Assert.Empty((await api.GetJsonAsync(page, "/push/notifications/unread"))["items"]!.AsArray());
    }

    /// <summary>Starts a push service that keeps every delivery waiting.</summary>
    private static async Task<PushServiceDouble> StartBusyServiceAsync()
    {
        var service = await PushServiceDouble.StartAsync();
        service.OnRequest = (_, response) =>
        {
            response.StatusCode = 503;
            response.Headers.RetryAfter = "3600";
            return Task.CompletedTask;
        };
        return service;
    }

    private static async Task PostAsync(HttpClient client, string path)
    {
        using var response = await client.PostAsync(path.ToUri(), content: null, Cancellation);
        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
    }

    /// <summary>Skips the hub's other messages.</summary>
    private static async Task<JsonElement> ReadNextAsync(HubClient hub, string method)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(Poll.Timeout);
        var hubEvent = await hub.Events.ReadAsync(timeout.Token);
        while (hubEvent.Method != method)
        {
            hubEvent = await hub.Events.ReadAsync(timeout.Token);
        }

        return hubEvent.Argument;
    }

    /// <summary>Connects, and waits for the first count, which shows that the page is subscribed.</summary>
    private async Task<HubClient> ConnectToHubAsync(HttpClient page)
    {
        var address = new UriBuilder(api.BaseAddress)
        {
            Scheme = "ws",
            Path = "/hubs/notifications",
            Query = "access_token=" + page.DefaultRequestHeaders.Authorization!.Parameter,
        };
        var hub = await HubClient.ConnectAsync(address.Uri, Cancellation);
        await ReadNextAsync(hub, "Unread");
        return hub;
    }
}
