using Microsoft.AspNetCore.Http;

namespace Actors.Notifications.Tests.Api;

/// <summary>Tests what portals, staff and browsers see when a push service or a subscription is unusable.</summary>
[Collection(PushCollection.Name)]
public sealed class PushRefusalTests(PushApi api)
{
    [Fact]
    public async Task Delivery_RefusedByThePushService_ShowsTheReasonToSendersAndStaffOnly()
    {
        await using var service = await PushServiceDouble.StartAsync();
        service.OnRequest = (_, response) =>
        {
            response.StatusCode = StatusCodes.Status400BadRequest;
            return response.WriteAsync("""{"reason":"BadWebPushTopic"}""", response.HttpContext.RequestAborted);
        };
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);

        var id = await api.SendNotificationAsync(user);

        Assert.Equal("BadWebPushTopic", (string?)(await api.WaitForDeliveryAsync(id, "failed"))["reason"]);
        var history = await api.GetJsonAsync(api.PortalClient, $"/api/push/users/{user}/messages");
        Assert.Equal("BadWebPushTopic", (string?)history["items"]![0]!["devices"]![0]!["reason"]);
        var own = await api.GetJsonAsync(page, $"/push/notifications/{id}/deliveries");
        Assert.DoesNotContain("BadWebPushTopic", own.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Delivery_ThrottledWith406_IsSentLater()
    {
        await using var service = await PushServiceDouble.StartAsync();
        service.OnRequest = (_, response) =>
        {
            response.StatusCode = service.RequestCount == 1 ? 406 : 201;
            return Task.CompletedTask;
        };
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);

        var id = await api.SendNotificationAsync(user);

        Assert.Equal(2, (int)(await api.WaitForDeliveryAsync(id, "sent"))["attempts"]!);
    }

    [Fact]
    public async Task Subscribe_RemovedSubscription_IsRefused()
    {
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());
        var subscription = JsonSerializer.SerializeToNode(api.PushService.Subscribe().ToJson())!;
        subscription["endpoint"] = "https://permanently-removed.invalid/fcm/send/abc";

        using var response = await page.PostAsJsonAsync(
            "/push/subscriptions".ToUri(),
            subscription,
            TestContext.Current.CancellationToken
        );

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
    }
}
