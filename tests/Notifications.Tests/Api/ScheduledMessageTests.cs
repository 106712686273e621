namespace Actors.Notifications.Tests.Api;

/// <summary>Tests the routes through which a portal cancels or replaces a scheduled message.</summary>
[Collection(PushCollection.Name)]
public sealed class ScheduledMessageTests(PushApi api)
{
    private readonly string _user = PushApi.NewUserId();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Id => $"for-{_user}";

    [Fact]
    public async Task Replace_WithoutATime_SendsTheNewVersionOnce_WhateverIsRepeated()
    {
        await using var service = await PushServiceDouble.StartAsync();
        using var page = await api.CreateUserClientAsync(_user);
        await api.SubscribeDeviceAsync(page, service);
        await api.SendNotificationAsync(CreateScheduled());
        var replacement = new
        {
            users = new[] { _user },
            origin = "permits",
            summary = "Ready today",
        };

        using var replaced = await ReplaceAsync(Id, replacement);
        var push = await api.WaitForPushedMessageAsync(service);
        using var repeated = await ReplaceAsync(Id, replacement);
        await api.SendNotificationAsync(CreateScheduled());
        using var late = await ReplaceAsync(Id, CreateScheduled());
        using var cancelled = await CancelAsync(Id);

        Assert.Equal((HttpStatusCode.Accepted, HttpStatusCode.Accepted), (replaced.StatusCode, repeated.StatusCode));
        Assert.Equal((string?)(await replaced.ReadJsonAsync())["ids"]![0], (string?)push.Json["id"]);
        Assert.Equal(("Ready today", Id), ((string?)push.Json["summary"], (string?)push.Json["tag"]));
        await late.ShouldBeProblemAsync(HttpStatusCode.Conflict, "notification_not_scheduled");
        await cancelled.ShouldBeProblemAsync(HttpStatusCode.Conflict, "notification_not_scheduled");
        Assert.Equal(1, (int)(await api.GetJsonAsync(page, "/push/notifications"))["unread"]!);
    }

    [Fact]
    public async Task Cancel_Repeated_Succeeds_AndNoRequestRevivesTheMessage()
    {
        await api.SendNotificationAsync(CreateScheduled());

        using var cancelled = await CancelAsync(Id);
        using var repeated = await CancelAsync(Id);
        await api.SendNotificationAsync(CreateScheduled());
        using var replaced = await ReplaceAsync(Id, CreateScheduled());

        Assert.Equal((HttpStatusCode.NoContent, HttpStatusCode.NoContent), (cancelled.StatusCode, repeated.StatusCode));
        await replaced.ShouldBeProblemAsync(HttpStatusCode.Conflict, "notification_not_scheduled");
        var status = await api.GetJsonAsync(api.PortalClient, $"/api/notifications/{Id}");
        Assert.Equal("stopped", (string?)status["status"]);
    }

    [Fact]
    public async Task Change_WithAnUnknownOrAnotherId_IsRefused()
    {
        using var cancelled = await CancelAsync(Id);
        using var replaced = await ReplaceAsync(Id, CreateScheduled());
        using var mismatched = await ReplaceAsync("another", CreateScheduled());

        await cancelled.ShouldBeProblemAsync(HttpStatusCode.NotFound, "notification_unknown");
        await replaced.ShouldBeProblemAsync(HttpStatusCode.NotFound, "notification_unknown");
        await mismatched.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
    }

    private JsonObject CreateScheduled() =>
        new()
        {
            ["id"] = Id,
            ["user"] = _user,
            ["origin"] = "permits",
            ["summary"] = "Ready",
            ["validFrom"] = "2099-07-14T08:30:00Z",
        };

    private Task<HttpResponseMessage> ReplaceAsync(string id, object message) =>
        api.PortalClient.PutAsJsonAsync($"/api/notifications/{id}".ToUri(), message, Cancellation);

    private Task<HttpResponseMessage> CancelAsync(string id) =>
        api.PortalClient.PostAsync($"/api/notifications/{id}/cancel".ToUri(), content: null, Cancellation);
}
