using Actors.Webhooks;

namespace Actors.Notifications.Tests.Stores;

public abstract class UnreachedConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private MessageStore Messages => Storage.GetService<MessageStore>();
    private NotificationStore Notifications => Storage.GetService<NotificationStore>();

    [Theory]
    [InlineData(DeliveryState.Failed, DeliveryState.Gone, true)]
    [InlineData(DeliveryState.Expired, DeliveryState.Expired, true)]
    [InlineData(DeliveryState.Failed, DeliveryState.Sent, false)]
    [InlineData(DeliveryState.Sent, DeliveryState.Gone, false)]
    public async Task Run_AfterTheLastDelivery_ReportsOnceIfNoneWasSent(
        DeliveryState first,
        DeliveryState second,
        bool isReported
    )
    {
        await SubscribeAsync();
        await AddAsync("permit-42", "phone", "laptop");

        await EndAsync("permit-42", "phone", first);
        Assert.Empty(await RunAsync());
        await EndAsync("permit-42", "laptop", second);
        await RunAsync();

        string[] expected = isReported
            ? ["""{"message":"permit-42","items":[{"user":"ada","reason":"undelivered"}]}"""]
            : [];
        Assert.Equal(expected, (await RunAsync()).Select(data => data.ToJsonString()));
        Assert.Equal(0, await CountAwaitingAsync());
    }

    [Theory]
    [InlineData(null, "noDevice")]
    [InlineData(PushFate.DeviceOff, "noDevice")]
    [InlineData(PushFate.Muted, "muted")]
    public async Task Run_WithoutDeliveries_GivesTheReason(PushFate? hold, string reason)
    {
        await SubscribeAsync();
        await Messages.AddAsync(Sample.CreateMessage("m", done: true), [], Cancellation);
        NotifiedDevice[] devices = hold is null ? [] : [new("phone", "Phone", hold)];
        var notification = Sample.CreateNotification("ada", "m") with { Devices = devices, AwaitsOutcome = true };
        await Notifications.AddAsync(notification, [], Cancellation);

        Assert.Equal(reason, (string?)Assert.Single(await RunAsync())["items"]![0]!["reason"]);
    }

    [Fact]
    public async Task Run_NotificationWasReadStoppedOrDeleted_ReportsNothing()
    {
        await SubscribeAsync();
        await AddAsync("read");
        await AddAsync("stopped", "phone");
        await AddAsync("deleted");

        await Notifications.MarkAsync("ada", "read", NotificationMark.Acknowledged, Sample.Noon, Cancellation);
        await Messages.StopAsync(PushHistory.GetMessageReference("stopped"), Sample.Noon, Cancellation);
        await EndAsync("stopped", "phone", DeliveryState.Expired);
        await Messages.DeleteAsync(["deleted"], Cancellation);

        Assert.Empty(await RunAsync());
        Assert.Equal(0, await CountAwaitingAsync());
    }

    [Theory]
    [InlineData("permit", null)]
    [InlineData(null, "form")]
    public async Task Run_NotificationWasReplaced_ReportsOnlyTheNewerOne(string? topic, string? key)
    {
        await SubscribeAsync();
        foreach (var id in (string[])["older", "newer"])
        {
            await Messages.AddAsync(Sample.CreateMessage(id, done: true) with { Topic = topic }, [], Cancellation);
            var notification = Sample.CreateNotification("ada", id) with { ReplacementKey = key, AwaitsOutcome = true };
            await Notifications.AddAsync(notification, [], Cancellation);
        }

        Assert.Equal("newer", (string?)Assert.Single(await RunAsync())["message"]);
    }

    [Fact]
    public async Task Run_OverlappingForManyUsers_ReportsEachOnceInFullEvents()
    {
        await SubscribeAsync();
        var users = Sample.CreateUserIds(2_100);
        await Messages.AddAsync(Sample.CreateMessage("flood"), [], Cancellation);
        await Task.WhenAll(users.Select(AddRecipientAsync));
        Assert.Empty(await RunAsync());
        await Messages.SaveProgressAsync("flood", new(users.Length, Last: null, IsDone: true), Cancellation);

        await Task.WhenAll(RunAsync(), RunAsync());

        var items = (await RunAsync()).ConvertAll(data => data["items"]!.AsArray());
        Assert.Equal([100, 1_000, 1_000], items.Select(list => list.Count).Order());
        Assert.Equal(
            users.Order(StringComparer.Ordinal),
            items.SelectMany(list => list).Select(item => (string)item!["user"]!).Order(StringComparer.Ordinal)
        );

        async Task AddRecipientAsync(string user)
        {
            var id = NotificationIds.ForRecipient("flood", user);
            var notification = Sample.CreateNotification(user, id) with { Message = "flood", AwaitsOutcome = true };
            await Notifications.AddAsync(notification, [], Cancellation);
        }
    }

    [Fact]
    public async Task Add_WithoutASubscribedWebhook_LeavesNothingToSettle()
    {
        await AddAsync("m");

        Assert.Equal(0, await CountAwaitingAsync());
    }

    private async Task SubscribeAsync() =>
        await Storage
            .GetService<WebhookStore>()
            .AddAsync(new("portal", "Portal", "", "message.unreached", "", "", ""), Cancellation);

    private async Task AddAsync(string id, params string[] devices)
    {
        await Messages.AddAsync(Sample.CreateMessage(id, done: true), [], Cancellation);
        await Notifications.AddAsync(
            Sample.CreateNotification("ada", id) with
            {
                AwaitsOutcome = true,
            },
            [.. devices.Select(device => Sample.CreateDelivery(id, device))],
            Cancellation
        );
    }

    private ValueTask EndAsync(string id, string device, DeliveryState state) =>
        Storage
            .GetService<DeliveryQueueStore>()
            .StoreResultsAsync([Sample.CreateResult(Sample.CreateDelivery(id, device), state, 0, 1)], Cancellation);

    /// <summary>Runs the reporter, and returns the data of all events so far.</summary>
    private async Task<List<JsonNode>> RunAsync()
    {
        await Storage.GetService<UnreachedReporter>().RunAsync(Cancellation);
        var events = await Storage.GetService<WebhookQueue>().ReadWaitingAsync("portal", 99, Cancellation);
        return [.. events.Select(queued => JsonNode.Parse(queued.Body)!["data"]!)];
    }

    private ValueTask<int> CountAwaitingAsync() =>
        Storage
            .GetService<Tables>()
            .FindAsync<int>("SELECT count(*) FROM notification WHERE awaits_outcome", parameters: null, Cancellation);
}
