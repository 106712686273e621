using Actors.Api.Notifications;
using Actors.Api.Problems;

namespace Actors.Notifications.Tests.Api;

[Collection(PushCollection.Name)]
public sealed class PublicTopicTests(PushApi api) : IDisposable
{
    private const string SubscriptionPath = "/push/topic-subscription";

    private readonly HttpClient _visitor = new(new ContractHandler()) { BaseAddress = api.BaseAddress };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _visitor.Dispose();

    [Theory]
    [InlineData(201, "sent", 1)]
    [InlineData(400, "notDelivered", 1)]
    [InlineData(410, "notDelivered", 0)]
    public async Task Message_ToATopic_ReportsItsTrueOutcome(int answer, string status, int devicesLeft)
    {
        await using var service = await PushServiceDouble.StartAsync();
        service.OnRequest = (_, response) => Task.FromResult(response.StatusCode = answer);
        using var device = service.Subscribe();
        var topicId = await CreateTopicAsync($"Floods {answer}");
        Assert.Equal(HttpStatusCode.OK, await SubscribeAsync(device.ToJson(), topicId));
        var message = new
        {
            id = $"flood-{answer}",
            topicId,
            origin = "town",
            summary = "High water",
        };

        await api.SendNotificationAsync(message);
        await api.SendNotificationAsync(message);

        var outcome = await api.WaitUntilAsync(message.id, body => (string?)body["status"] != "sending");
        Assert.Equal(status, (string?)outcome["status"]);
        Assert.Equal(1, service.RequestCount);
        var topic = await api.GetJsonAsync(api.PortalClient, $"/api/push/topics/{topicId}");
        Assert.Equal(devicesLeft, (int?)topic["devices"]);
        var failures = await api.GetJsonAsync(api.PortalClient, $"/api/push/messages/{outcome["reference"]}/failures");
        Assert.Equal(status is "sent" ? 0 : 1, (int?)failures["total"]);
        using var stop = await api.PortalClient.PostAsync(
            $"/api/push/messages/{outcome["reference"]}/stop".ToUri(),
            content: null,
            Cancellation
        );
        Assert.Equal(HttpStatusCode.Conflict, stop.StatusCode);
        using var withdrawal = await api.PortalClient.PostAsync(
            $"/api/push/messages/{outcome["reference"]}/withdraw".ToUri(),
            content: null,
            Cancellation
        );
        Assert.Equal(HttpStatusCode.NoContent, withdrawal.StatusCode);
    }

    [Fact]
    public async Task Subscription_IsReadAndRemoved_OnlyWithItsSecret()
    {
        using var device = api.PushService.Subscribe();
        await SubscribeAsync(device.ToJson(), await CreateTopicAsync("Markets"));

        Assert.Equal(HttpStatusCode.NotFound, await PostAsync("lookup", new byte[16]));
        Assert.Equal(HttpStatusCode.NotFound, await PostAsync("remove", new byte[16]));
        Assert.Equal(HttpStatusCode.OK, await PostAsync("lookup", device.Auth));
        Assert.Equal(HttpStatusCode.NoContent, await PostAsync("remove", device.Auth));
        Assert.Equal(HttpStatusCode.NotFound, await PostAsync("lookup", device.Auth));

        async Task<HttpStatusCode> PostAsync(string action, byte[] auth)
        {
            using var response = await _visitor.PostAsJsonAsync(
                $"{SubscriptionPath}/{action}",
                new { endpoint = device.Endpoint, auth },
                Cancellation
            );
            return response.StatusCode;
        }
    }

    [Fact]
    public async Task Subscribe_ToAPrivateGroupOrWithInvalidKeys_IsRefused()
    {
        using var device = api.PushService.Subscribe();
        using var group = await api.PortalClient.PutAsJsonAsync(
            "/api/groups/council/members",
            new { users = new[] { "mayor" } },
            Cancellation
        );
        var invalid = new { endpoint = device.Endpoint, keys = new { p256dh = "AAAA", auth = "AAAA" } };

        Assert.Equal(HttpStatusCode.BadRequest, await SubscribeAsync(device.ToJson(), "council"));
        Assert.Equal(HttpStatusCode.BadRequest, await SubscribeAsync(invalid, await CreateTopicAsync("Sports")));
    }

    [Fact]
    public async Task Subscribe_AtTheLimitOfDevices_AcceptsOnlyKnownDevices()
    {
        var tables = TestStorage.CreateStore<Tables>();
        var topics = new TopicStore(tables);
        await topics.TryAddAsync(new("roads", "Roads"), Cancellation);
        var rules = new PushEndpointRules(Options.Create(new PushOptions()));
        var totals = new NotificationTotals(tables, new(tables.JsonRowsSql, new()), TimeProvider.System);
        var devices = new PublicDeviceStore(tables, totals);
        var service = new TopicSubscriptionService(topics, devices, rules, TimeProvider.System) { MaxDevices = 1 };

        await SaveAsync("first");
        await SaveAsync("first");
        var refusal = await Assert.ThrowsAsync<ProblemException>(() => SaveAsync("second"));

        Assert.Equal("too_many_subscribers", refusal.Problem.Code);

        Task SaveAsync(string name) =>
            service.SaveAsync(
                new(new($"https://fcm.googleapis.com/{name}", new("AAAA", "AAAA")), ["roads"]),
                network: name,
                Cancellation
            );
    }

    [Fact]
    public async Task Subscribe_FromANetworkThatHasItsShare_IsRefusedWhileOthersAreAccepted()
    {
        await using var own = await ApiServer.StartAsync(services =>
            services.AddSingleton(provider => new TopicSubscriptionService(
                provider.GetRequiredService<TopicStore>(),
                provider.GetRequiredService<PublicDeviceStore>(),
                provider.GetRequiredService<PushEndpointRules>(),
                TimeProvider.System
            )
            {
                MaxDevices = 200,
            })
        );
        await own.Services.GetRequiredService<TopicStore>().TryAddAsync(new("roads", "Roads"), Cancellation);
        using var device = api.PushService.Subscribe();

        Assert.Equal(HttpStatusCode.OK, await SaveAsync("first", "2001:db8:1:100::1"));
        Assert.Equal(HttpStatusCode.OK, await SaveAsync("second", "2001:db8:1:200::1"));
        Assert.Equal(HttpStatusCode.Conflict, await SaveAsync("third", "2001:db8:1:300::1"));
        Assert.Equal(HttpStatusCode.OK, await SaveAsync("third", "2001:db8:2::1"));

        // Saving a device again from elsewhere must not free its place.
        Assert.Equal(HttpStatusCode.OK, await SaveAsync("first", "192.0.2.1"));
        Assert.Equal(HttpStatusCode.OK, await SaveAsync("second", "2001:db8:1:200::1"));
        Assert.Equal(HttpStatusCode.Conflict, await SaveAsync("fourth", "2001:db8:1:400::1"));

        async Task<HttpStatusCode> SaveAsync(string name, string address)
        {
            var subscription = JsonSerializer.SerializeToNode(device.ToJson())!;
            subscription["endpoint"] = $"https://fcm.googleapis.com/{name}";
            using var client = own.CreateClientFromIpAddress(address);
            using var response = await client.PutAsJsonAsync(
                SubscriptionPath,
                new { subscription, topicIds = (string[])["roads"] },
                Cancellation
            );
            return response.StatusCode;
        }
    }

    private async Task<string> CreateTopicAsync(string name)
    {
        using var response = await api.PortalClient.PostAsJsonAsync("/api/push/topics", new { name }, Cancellation);
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        return (string)(await response.ReadJsonAsync())["id"]!;
    }

    private async Task<HttpStatusCode> SubscribeAsync(object subscription, params string[] topicIds)
    {
        using var response = await _visitor.PutAsJsonAsync(
            SubscriptionPath,
            new { subscription, topicIds },
            Cancellation
        );
        return response.StatusCode;
    }
}
