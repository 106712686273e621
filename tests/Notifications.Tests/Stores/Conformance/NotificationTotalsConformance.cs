namespace Actors.Notifications.Tests.Stores;

public abstract class NotificationTotalsConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string AllOutcomes =
        "messages 1, notifications 1, pushes-expired 1, pushes-failed 1, pushes-gone 1, pushes-sent 1";

    private MessageStore Messages => Storage.GetService<MessageStore>();

    private NotificationStore Notifications => Storage.GetService<NotificationStore>();

    private DeliveryQueueStore Deliveries => Storage.GetService<DeliveryQueueStore>();

    private DeviceDeliveryStore DeviceDeliveries => Storage.GetService<DeviceDeliveryStore>();

    [Fact]
    public async Task Send_WithEveryWriteRepeated_CountsEachOutcomeOnce()
    {
        await SendWithAllOutcomesAsync("ada");
        await SendWithAllOutcomesAsync("ada");

        Assert.Equal(AllOutcomes, await DescribeAsync());
        Assert.Null(await FindCompleteFromAsync(NotificationTotals.HistorySubject));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task RetentionOrErasure_KeepsTheTotals_AndSaysFromWhenTheHistoryIsComplete(bool isErasure)
    {
        await SendWithAllOutcomesAsync("ada");

        if (isErasure)
        {
            await EraseAsync("ada");
        }
        else
        {
            await Deliveries.DeleteOldAsync(Sample.Noon.AddDays(9), limit: 10, Cancellation);
            await Notifications.DeleteOldAsync(Sample.Noon.AddDays(9), limit: 10, Cancellation);
            await Messages.DeleteOldAsync(Sample.Noon.AddDays(9), limit: 10, Cancellation);
        }

        Assert.Null(await Messages.ReadAsync("m", Cancellation));
        Assert.Equal(AllOutcomes, await DescribeAsync());
        Assert.Equal(new DateOnly(2026, 3, 2), await FindCompleteFromAsync(NotificationTotals.HistorySubject));
        Assert.Null(await FindCompleteFromAsync(NotificationsGrainModule.Product.Name));
    }

    [Fact]
    public async Task SampleMessage_SentAndRemoved_LeavesNoTotalAndNoGap()
    {
        var user = SampleIds.Create(Guid.NewGuid());

        await SendWithAllOutcomesAsync(user, new(SamplePushService.Origin, 0));
        await EraseAsync(user);

        Assert.Equal("", await DescribeAsync());
        Assert.Null(await FindCompleteFromAsync(NotificationTotals.HistorySubject));
    }

    [Theory]
    [InlineData("read", "notifications 1")]
    [InlineData("replaced", "notifications 2, pushes-expired 1")]
    [InlineData("unsubscribed", "notifications 1, pushes-gone 1")]
    [InlineData("user erased", "notifications 1, pushes-gone 1")]
    [InlineData("message erased", "notifications 1, pushes-expired 1")]
    [InlineData("too old", "notifications 1, pushes-expired 1")]
    public async Task WaitingPush_EndedOutsideItsQueue_CountsOnce_WhateverTheQueueReportsLater(
        string cause,
        string expected
    )
    {
        var push = Sample.CreateDelivery("m", "phone");
        var notification = Sample.CreateNotification("ada", "m") with { ReplacementKey = "key" };
        await Notifications.AddAsync(notification, [push], Cancellation);
        await Deliveries.StoreResultsAsync([Sample.CreateResult(push, DeliveryState.Retrying, 503, 1)], Cancellation);

        Task ending = cause switch
        {
            "read" => Notifications
                .MarkAsync("ada", "m", NotificationMark.Acknowledged, Sample.Noon, Cancellation)
                .AsTask(),
            "replaced" => Notifications
                .AddAsync(notification with { Id = "n", Message = "n" }, [], Cancellation)
                .AsTask(),
            "unsubscribed" => DeviceDeliveries.CancelPendingAsync("ada", "phone", Cancellation).AsTask(),
            "user erased" => EraseAsync("ada"),
            "message erased" => Storage.GetService<BulkMessageStore>().DeleteBatchAsync("m", Cancellation),
            _ => Deliveries.DeleteOldAsync(Sample.Noon.AddDays(9), limit: 10, Cancellation).AsTask(),
        };
        await ending;
        await Deliveries.StoreResultsAsync([Sample.CreateResult(push, DeliveryState.Sent, 201, 2)], Cancellation);

        Assert.Equal(expected, await DescribeAsync());
    }

    [Fact]
    public async Task Results_StoredByManyAtOnce_CountOnce()
    {
        ImmutableArray<QueuedDelivery> pushes =
        [
            Sample.CreateDelivery("m", "phone"),
            Sample.CreateDelivery("m", "laptop"),
        ];
        await Notifications.AddAsync(Sample.CreateNotification("ada", "m"), pushes, Cancellation);
        var results = ImmutableArray.CreateRange(pushes, push => Sample.CreateResult(push, DeliveryState.Sent, 201, 1));

        await Task.WhenAll(
            Enumerable.Range(0, 8).Select(_ => Deliveries.StoreResultsAsync(results, Cancellation).AsTask())
        );

        Assert.Equal("notifications 1, pushes-sent 2", await DescribeAsync());
    }

    [Fact]
    public async Task ScheduledMessage_CountsWhenItStarts_AndNotIfItWasStopped()
    {
        var due = Sample.Noon.AddDays(1);
        await Messages.AddAsync(Sample.CreateMessage("sent") with { Due = due }, [], Cancellation);
        await Messages.AddAsync(Sample.CreateMessage("stopped") with { Due = due }, [], Cancellation);
        await Messages.StopAsync(PushHistory.GetMessageReference("stopped"), Sample.Noon, Cancellation);
        await Messages.TryStartAsync("sent", Sample.Noon, Cancellation);
        Assert.Equal("", await DescribeAsync());

        await Messages.TryStartAsync("sent", due, Cancellation);
        await Messages.TryStartAsync("sent", due, Cancellation);
        await Messages.TryStartAsync("stopped", due, Cancellation);

        Assert.Equal("messages 1", await DescribeAsync());
    }

    [Fact]
    public async Task Message_ExpiredBeforeItStarts_IsNotCounted()
    {
        var due = Sample.Noon.AddDays(1);
        var scheduled = Sample.CreateMessage("scheduled") with { Due = due, ValidTo = due.AddHours(1) };
        await Messages.AddAsync(scheduled, [], Cancellation);

        await Messages.TryStartAsync("scheduled", due.AddHours(1), Cancellation);
        await Messages.AddAsync(Sample.CreateMessage("late") with { ValidTo = Sample.Noon }, [], Cancellation);

        Assert.Equal("", await DescribeAsync());
    }

    [Fact]
    public async Task Broadcast_CountsEachBrowser_AndThePushesOfThoseThatLeave()
    {
        var devices = Storage.GetService<PublicDeviceStore>();
        var browsers = await BroadcastAsync();

        await devices.TrySaveAsync(browsers[0], [], networkGroup: 0, Sample.Noon, Cancellation);
        await devices.DeleteAsync([PublicDeviceStore.GetId(browsers[1].Endpoint, [1])], Cancellation);

        Assert.Equal("messages 1, notifications 3, pushes-gone 2", await DescribeAsync());
    }

    /// <summary>Sends a message to a user with four devices, of which each has another outcome.</summary>
    protected async Task SendWithAllOutcomesAsync(string user, PushQueueKey? queue = null, string id = "m")
    {
        DeliveryState[] outcomes =
        [
            DeliveryState.Sent,
            DeliveryState.Failed,
            DeliveryState.Expired,
            DeliveryState.Gone,
        ];
        var pushes = outcomes
            .Select(state => Sample.CreateDelivery(id, $"{state}", user, queue: queue))
            .ToImmutableArray();
        await Messages.AddAsync(Sample.CreateMessage(id, user: user, total: 1, done: true), [], Cancellation);
        await Notifications.AddAsync(Sample.CreateNotification(user, id), pushes, Cancellation);
        await Deliveries.StoreResultsAsync(
            [.. pushes.Zip(outcomes, (push, state) => Sample.CreateResult(push, state, 0, 1))],
            Cancellation
        );
    }

    /// <summary>Queues a message for the three browsers of a topic, in batches of two.</summary>
    protected async Task<PushSubscription[]> BroadcastAsync()
    {
        await Storage.GetService<TopicStore>().TryAddAsync(new("roads", "Roads"), Cancellation);
        PushSubscription[] browsers =
        [
            .. Enumerable
                .Range(0, 3)
                .Select(number => new PushSubscription($"https://push.example.org/{number}", [4], [1], Expires: null)),
        ];
        foreach (var browser in browsers)
        {
            await Storage
                .GetService<PublicDeviceStore>()
                .TrySaveAsync(browser, ["roads"], networkGroup: 0, Sample.Noon, Cancellation);
        }

        var message = await Messages.AddAsync(
            Sample.CreateMessage("news") with
            {
                Audience = "roads",
            },
            [],
            Cancellation
        );
        for (var batch = 0; batch < 3; batch++)
        {
            await Storage
                .GetService<BroadcastStore>()
                .QueueNextBatchAsync(message, Sample.Noon.AddDays(1), limit: 2, Cancellation);
        }

        return browsers;
    }

    /// <summary>Lists the totals of a day, which by default is that of the clock.</summary>
    protected async Task<string> DescribeAsync(DateTimeOffset? at = null)
    {
        string[] measures =
        [
            NotificationMeasures.Messages,
            NotificationMeasures.Notifications,
            NotificationMeasures.SentPushes,
            NotificationMeasures.FailedPushes,
            NotificationMeasures.ExpiredPushes,
            NotificationMeasures.GonePushes,
        ];
        var day = Storage.GetService<Totals>().GetDay(at ?? Storage.Clock.GetUtcNow());
        var totals = await Storage.GetService<TotalReader>().ListDaysAsync(measures, new(day, day), Cancellation);
        var sums = totals
            .GroupBy(total => total.Measure.Split('.')[1], StringComparer.Ordinal)
            .Select(same => $"{same.Key} {same.Sum(total => total.Amount)}");
        return string.Join(", ", sums);
    }

    protected Task<DateOnly?> FindCompleteFromAsync(string subject) =>
        Storage.GetService<TotalReader>().FindCompleteFromAsync(subject, Cancellation);

    private async Task EraseAsync(string user)
    {
        var data = Storage.GetService<UserDataStore>();
        await data.RemoveRecipientAsync(user, Cancellation);
        await data.CancelDeliveriesAsync(user, Cancellation);
        await data.DeleteNotificationBatchAsync(user, Cancellation);
    }
}
