using Microsoft.AspNetCore.Http;

namespace Actors.Notifications.Tests.Api;

/// <summary>Tests the delivery of notifications to browsers through a fake push service.</summary>
[Collection(PushCollection.Name)]
public sealed class DeliveryTests(PushApi api)
{
    [Fact]
    public async Task Notification_IsDeliveredEncryptedForTheBrowser()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        var device = await api.SubscribeDeviceAsync(page, service);

        var id = await api.SendNotificationAsync(
            new
            {
                user,
                origin = "permits",
                summary = "Ready",
                body = "Bring your passport.",
                url = "https://portal.example.org/4711",
                icon = "/icon.png",
                actions = new[] { new { action = "ack", title = "OK" } },
                urgency = "high",
                ttl = 3600,
                locale = "en",
            }
        );

        var message = await api.WaitForPushedMessageAsync(service);
        var timestamp = (long)message.Json["timestamp"]!;
        var expected =
            $$"""{"id":"{{id}}","tag":"{{id}}","timestamp":{{timestamp}},"origin":"permits","summary":"Ready","body":"Bring your passport.","url":"https://portal.example.org/4711","icon":"/icon.png","locale":"en","actions":[{"action":"ack","title":"OK"}]}""";
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(expected), message.Json), message.Text);
        Assert.Equal((device.Browser.Endpoint.AbsolutePath, "high"), (message.Endpoint, message.Headers["urgency"]));
        Assert.InRange(int.Parse(message.Headers["ttl"], CultureInfo.InvariantCulture), 3_500, 3_600);
        Assert.False(message.Headers.ContainsKey("topic"));
        var delivery = await api.WaitForDeliveryAsync(id, "sent");
        Assert.Equal(
            (device.Id, 1, 201),
            ((string?)delivery["deviceId"], (int)delivery["attempts"]!, (int)delivery["lastStatus"]!)
        );
        Assert.Empty(service.RejectionReasons);
    }

    [Fact]
    public async Task Topic_OfAnyLength_IsSentAsBase64Url()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);
        var sent = new List<string>();

        foreach (var topic in (string[])["dossier-12345", "dossier-12345", "a", "ab"])
        {
            await api.SendNotificationAsync(
                new
                {
                    user,
                    origin = "permits",
                    summary = "Ready",
                    topic,
                }
            );
            sent.Add((await api.WaitForPushedMessageAsync(service)).Headers["topic"]);
        }

        Assert.All(sent, topic => Assert.Matches("^[A-Za-z0-9_-]{32}$", topic));
        Assert.Equal([0, 0, 2, 3], sent.Select(topic => sent.IndexOf(topic)));
    }

    [Theory]
    [InlineData(401)]
    [InlineData(403)]
    [InlineData(429)]
    [InlineData(500)]
    [InlineData(502)]
    [InlineData(503)]
    public async Task Delivery_AfterATransientStatus_IsRetried(int status)
    {
        await using var service = await PushServiceDouble.StartAsync();
        var failuresLeft = 2;
        service.OnRequest = (_, response) =>
        {
            response.StatusCode = failuresLeft-- > 0 ? status : 201;
            return Task.CompletedTask;
        };
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);

        var id = await api.SendNotificationAsync(user);

        await api.WaitForPushedMessageAsync(service);
        Assert.Equal(3, (int)(await api.WaitForDeliveryAsync(id, "sent"))["attempts"]!);
    }

    [Theory]
    [InlineData(404)]
    [InlineData(410)]
    public async Task Subscription_ReportedGoneByThePushService_IsRemoved(int status)
    {
        await using var service = await PushServiceDouble.StartAsync();
        service.OnRequest = (_, response) =>
        {
            response.StatusCode = status;
            return Task.CompletedTask;
        };
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        var device = await api.SubscribeDeviceAsync(page, service);

        var id = await api.SendNotificationAsync(user);

        Assert.Equal(status, (int)(await api.WaitForDeliveryAsync(id, "gone"))["lastStatus"]!);
        await api.WaitUntilAsync(page, "/push/subscriptions", body => body["items"]!.AsArray().Count == 0);
        using var expired = await page.GetAsync(
            $"/push/subscriptions/{device.Id}".ToUri(),
            TestContext.Current.CancellationToken
        );
        await expired.ShouldBeProblemAsync(HttpStatusCode.Gone, "device_expired");
        var later = await api.WaitUntilAsync(await api.SendNotificationAsync(user), body => (bool)body["done"]!);
        Assert.Empty(later["deliveries"]!.AsArray());
        Assert.Equal(1, service.RequestCount);
    }

    [Theory]
    [InlineData(401)]
    [InlineData(403)]
    public async Task Delivery_WhenTheVapidKeyIsRejected_KeepsTheDeviceAndRetries(int status)
    {
        await using var service = await PushServiceDouble.StartAsync();
        service.OnRequest = (_, response) =>
        {
            response.StatusCode = status;
            return Task.CompletedTask;
        };
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);

        var id = await api.SendNotificationAsync(user);

        Assert.Equal(status, (int)(await api.WaitForDeliveryAsync(id, "retrying"))["lastStatus"]!);
        var devices = await api.WaitUntilAsync(page, "/push/subscriptions", body =>
            (int?)body["items"]?[0]?["strikes"] >= 1
        );
        Assert.Equal(status, (int)devices["items"]![0]!["lastStatus"]!);
    }

    [Theory]
    [InlineData(400)]
    [InlineData(413)]
    public async Task Delivery_AfterAPermanentRejection_IsNotRetried(int status)
    {
        await using var service = await PushServiceDouble.StartAsync();
        service.OnRequest = (_, response) =>
        {
            response.StatusCode = status;
            return Task.CompletedTask;
        };
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);

        var id = await api.SendNotificationAsync(user);

        Assert.Equal(1, (int)(await api.WaitForDeliveryAsync(id, "failed"))["attempts"]!);
        Assert.Single((await api.GetJsonAsync(page, "/push/subscriptions"))["items"]!.AsArray());
    }

    [Fact]
    public async Task Delivery_WhenThePushServiceRedirects_DoesNotFollowTheRedirect()
    {
        await using var service = await PushServiceDouble.StartAsync();
        await using var inside = await PushServiceDouble.StartAsync();
        var secret = inside.Subscribe();
        service.OnRequest = (_, response) =>
        {
            response.StatusCode = StatusCodes.Status307TemporaryRedirect;
            response.Headers.Location = secret.Endpoint.AbsoluteUri;
            return Task.CompletedTask;
        };
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);

        var id = await api.SendNotificationAsync(user);

        Assert.Equal(307, (int)(await api.WaitForDeliveryAsync(id, "failed"))["lastStatus"]!);
        Assert.Equal(0, inside.RequestCount);
    }

    [Fact]
    public async Task Delivery_AfterAConnectionReset_IsRetried()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var abortsLeft = 2;
        service.OnRequest = (_, response) =>
        {
            if (abortsLeft-- > 0)
            {
                response.HttpContext.Abort();
            }

            return Task.CompletedTask;
        };
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);

        var id = await api.SendNotificationAsync(user);

        Assert.Equal(3, (int)(await api.WaitForDeliveryAsync(id, "sent"))["attempts"]!);
    }

    [Fact]
    public async Task Delivery_AfterAPushServiceOutage_SendsAllPendingMessages()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var users = Enumerable.Range(0, 40).Select(_ => PushApi.NewUserId()).ToList();
        foreach (var user in users)
        {
            using var page = await api.CreateUserClientAsync(user);
            await api.SubscribeDeviceAsync(page, service);
        }

        await service.KillAsync();
        var id = await api.SendNotificationAsync(
            new
            {
                users,
                origin = "permits",
                summary = "Closed on Monday",
            }
        );
        await api.WaitUntilAsync(id, body => (long?)body["counts"]!["retrying"] > 0);
        await service.StartAgainAsync();

        var message = await api.WaitUntilAsync(id, body => (long?)body["counts"]!["sent"] == users.Count);
        Assert.Equal(
            (users.Count, users.Count, true),
            ((int)message["total"]!, (int)message["told"]!, (bool)message["done"]!)
        );
    }

    [Fact]
    public async Task Delivery_AfterARetryAfterHeader_PausesOnlyThatDevice()
    {
        await using var service = await PushServiceDouble.StartAsync();
        service.OnRequest = (_, response) =>
        {
            response.StatusCode = StatusCodes.Status429TooManyRequests;
            response.Headers.RetryAfter = "3600";
            return Task.CompletedTask;
        };
        var one = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(one);
        await api.SubscribeDeviceAsync(page, service);
        var id = await api.SendNotificationAsync(one);
        await api.WaitForDeliveryAsync(id, "retrying");

        // The Retry-After header also delays other messages to the same device.
        var before = service.RequestCount;
        var second = await api.SendNotificationAsync(one);
        await api.WaitUntilAsync(second, body => (bool)body["done"]!);
        await using var quick = await PushServiceDouble.StartAsync();
        await api.SubscribeDeviceAsync(page, quick);
        var third = await api.SendNotificationAsync(one);
        await api.WaitForPushedMessageAsync(quick);
        await api.WaitUntilAsync(third, body =>
            body["deliveries"]!.AsArray().Any(delivery => (string?)delivery!["state"] == "sent")
        );
        Assert.Equal(before, service.RequestCount);
    }

    [Fact]
    public async Task ServiceStatistics_ReportTheResponsesByStatus()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var failuresLeft = 1;
        service.OnRequest = (_, response) =>
        {
            response.StatusCode = failuresLeft-- > 0 ? 503 : 201;
            return Task.CompletedTask;
        };
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);
        await api.WaitForDeliveryAsync(await api.SendNotificationAsync(user), "sent");

        var services = await api.WaitUntilAsync(api.PortalClient, "/api/push/services?hours=1", body =>
            (long?)Find(body)?["sent"] == 1 && (long?)Find(body)?["waiting"] == 0
        );

        var found = Find(services)!;
        Assert.Equal((1, null), ((long)found["failed"]!, (string?)found["oldest"]));
        Assert.Equal(
            [(201, 1), (503, 1)],
            found["answers"]!.AsArray().Select(response => ((int)response!["status"]!, (int)response["count"]!))
        );
        Assert.All(found["answers"]!.AsArray(), response =>
            Assert.True((double)response!["average"]! <= (double)response["longest"]!)
        );
        using var refused = await api.PortalClient.GetAsync(
            "/api/push/services?hours=25".ToUri(),
            TestContext.Current.CancellationToken
        );
        Assert.Equal(System.Net.HttpStatusCode.BadRequest, refused.StatusCode);

        JsonNode? Find(JsonNode body) =>
            body["items"]!.AsArray().FirstOrDefault(item => (string?)item!["service"] == service.Origin);
    }
}
