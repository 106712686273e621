namespace Actors.Notifications.Tests.Stores;

public abstract class NotificationStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private NotificationStore Notifications => Storage.GetService<NotificationStore>();

    private DeliveryQueueStore Deliveries => Storage.GetService<DeliveryQueueStore>();

    private DeliveryReader Reader => Storage.GetService<DeliveryReader>();

    [Fact]
    public async Task Add_DuplicateNotification_ChangesNothing()
    {
        await AddMessagesAsync("n1");

        Assert.True(
            await Notifications.AddAsync(
                Sample.CreateNotification("ada", "n1"),
                [Sample.CreateDelivery("n1", "d1")],
                Cancellation
            )
        );
        Storage.Restart();
        Assert.False(
            await Notifications.AddAsync(
                Sample.CreateNotification("ada", "n1", minutes: 9),
                [Sample.CreateDelivery("n1", "d2")],
                Cancellation
            )
        );

        var read = (await Notifications.ReadAsync("ada", "n1", Cancellation))!;
        Assert.Equal(
            (Sample.CreateNotification("ada", "n1"), NotificationMark.None, null),
            (read.Notification, read.Mark, read.MarkedAt)
        );
        Assert.Equal("content of n1"u8.ToArray(), read.Content.ToArray());
        Assert.Equal("d1", Assert.Single(await Reader.ListAsync("n1", 10, Cancellation)).Device);
        Assert.Null(await Notifications.ReadAsync("grace", "n1", Cancellation));
    }

    [Fact]
    public async Task Add_Concurrently_OnlyOneSucceeds()
    {
        await AddMessagesAsync("n1");

        var won = await Task.WhenAll(
            Enumerable
                .Range(0, 20)
                .Select(_ =>
                    Notifications
                        .AddAsync(
                            Sample.CreateNotification("ada", "n1"),
                            [Sample.CreateDelivery("n1", "d1")],
                            Cancellation
                        )
                        .AsTask()
                )
        );

        Assert.Single(won, isNew => isNew);
    }

    [Fact]
    public async Task Add_NewAndExistingTogether_QueuesOnlyTheNewDeliveries()
    {
        await AddMessagesAsync("n1");
        await AddAsync("ada", "d1");

        var added = await Task.WhenAll(AddAsync("ada", "d2"), AddAsync("zoé", "d3"), AddAsync("zoé", "d4"));

        Assert.Equal([false, true, false], added);
        var queued = await Reader.ListAsync("n1", 10, Cancellation);
        Assert.Equal(["d1", "d3"], queued.Select(delivery => delivery.Device));

        async Task<bool> AddAsync(string user, string device) =>
            await Notifications.AddAsync(
                Sample.CreateNotification(user, "n1"),
                [Sample.CreateDelivery("n1", device, user)],
                Cancellation
            );
    }

    [Fact]
    public async Task Add_SameReplacementKey_WithdrawsOnlyThatUsersEarlierNotification()
    {
        await AddMessagesAsync("first", "second", "other", "hers");
        var first = Sample.CreateNotification("ada", "first") with { ReplacementKey = "form" };
        var second = Sample.CreateNotification("ada", "second", minutes: 1) with { ReplacementKey = "form" };
        var other = Sample.CreateNotification("ada", "other") with { ReplacementKey = "other form" };
        var hers = Sample.CreateNotification("grace", "hers") with { ReplacementKey = "form" };
        var sent = Sample.CreateDelivery("first", "d2");
        await Notifications.AddAsync(first, [Sample.CreateDelivery("first", "d1"), sent], Cancellation);
        await Deliveries.StoreResultsAsync([Sample.CreateResult(sent, DeliveryState.Sent, 201, 0)], Cancellation);
        await Notifications.AddAsync(other, [], Cancellation);
        await Notifications.AddAsync(hers, [], Cancellation);

        Assert.True(await Notifications.AddAsync(second, [Sample.CreateDelivery("second", "d1")], Cancellation));
        Assert.False(await Notifications.AddAsync(second, [Sample.CreateDelivery("second", "d1")], Cancellation));

        Assert.Equal(["second", "other"], await ListIdsAsync(isNew: false, 1));
        Assert.Equal(
            [(DeliveryState.Expired, ExpiryReasons.Replaced), (DeliveryState.Sent, null)],
            (await Reader.ListAsync("first", 10, Cancellation)).Select(delivery => (delivery.State, delivery.Reason))
        );
        var current = Assert.Single(await Reader.ListAsync("second", 10, Cancellation));
        Assert.NotEqual(DeliveryState.Expired, current.State);
        var foundForAda = await Notifications.FindByReplacementKeyAsync("ada", "form", Cancellation);
        var foundForGrace = await Notifications.FindByReplacementKeyAsync("grace", "form", Cancellation);
        Assert.Equal("second", foundForAda?.Notification.Id);
        Assert.Equal("hers", foundForGrace?.Notification.Id);
        Assert.Null(await Notifications.FindByReplacementKeyAsync("ada", "unknown", Cancellation));
    }

    [Fact]
    public async Task List_InPages_ReturnsAllNewestFirst()
    {
        string[] ids = ["a", "b", "c", "d", "e"];
        await AddMessagesAsync(ids);
        foreach (var id in ids)
        {
            // Notifications "b" and "c" have the same timestamp.
            await Notifications.AddAsync(
                Sample.CreateNotification("ada", id, minutes: id is "b" ? 2 : id[0] - 'a'),
                [],
                Cancellation
            );
        }

        await Notifications.AddAsync(Sample.CreateNotification("grace", "a"), [], Cancellation);
        var listed = new List<string>();
        NotificationCursor? before = null;
        while (
            await Notifications.ListAsync("ada", unreadOnly: false, before, Sample.Noon, 2, Cancellation)
                is { IsEmpty: false } page
        )
        {
            listed.AddRange(page.Select(item => item.Notification.Id));
            before = new NotificationCursor(page[^1].Notification.Created, page[^1].Notification.Id);
        }

        Assert.Equal(["e", "d", "c", "b", "a"], listed);
    }

    [Fact]
    public async Task List_ExcludesDismissedAndExpiredNotifications()
    {
        await AddMessagesAsync("new", "acked", "forgotten", "over");
        foreach (var id in (string[])["new", "acked", "forgotten"])
        {
            await Notifications.AddAsync(Sample.CreateNotification("ada", id), [], Cancellation);
        }

        await Notifications.AddAsync(Sample.CreateNotification("ada", "over", until: 5), [], Cancellation);
        await MarkAsync("acked", NotificationMark.Acknowledged, 1);
        await MarkAsync("forgotten", NotificationMark.Forgotten, 1);

        Assert.Equal(["over", "new", "acked"], await ListIdsAsync(isNew: false, 4));
        Assert.Equal(["over", "new"], await ListIdsAsync(isNew: true, 4));
        Assert.Equal(["new"], await ListIdsAsync(isNew: true, 5));
        Assert.Equal(1, await Notifications.CountUnreadAsync("ada", Sample.Noon.AddMinutes(5), 10, Cancellation));
        Assert.Equal(1, await Notifications.CountUnreadAsync("ada", Sample.Noon, 1, Cancellation));
        Assert.NotNull(await Notifications.ReadAsync("ada", "forgotten", Cancellation));
    }

    [Fact]
    public async Task Mark_NeverRevertsToAnEarlierStatus_AndKeepsTheFirstTimestamp()
    {
        await AddMessagesAsync("n1");
        await Notifications.AddAsync(Sample.CreateNotification("ada", "n1"), [], Cancellation);

        Assert.Null(await MarkAsync("nothing", NotificationMark.Acknowledged, 1));
        Assert.Equal(NotificationMark.None, await MarkAsync("n1", NotificationMark.Acknowledged, 1));
        Assert.Equal(NotificationMark.Acknowledged, await MarkAsync("n1", NotificationMark.Forgotten, 2));
        Storage.Restart();
        Assert.Equal(NotificationMark.Forgotten, await MarkAsync("n1", NotificationMark.Acknowledged, 3));

        var read = (await Notifications.ReadAsync("ada", "n1", Cancellation))!;
        Assert.Equal((NotificationMark.Forgotten, Sample.Noon.AddMinutes(1)), (read.Mark, read.MarkedAt));
    }

    [Fact]
    public async Task Acknowledge_EndsWaitingDeliveries_AndQueuesNoPush()
    {
        await AddMessagesAsync("n1");
        var (waiting, sent) = (Sample.CreateDelivery("n1", "d1"), Sample.CreateDelivery("n1", "d2"));
        await Notifications.AddAsync(Sample.CreateNotification("ada", "n1"), [waiting, sent], Cancellation);
        await Deliveries.StoreResultsAsync([Sample.CreateResult(sent, DeliveryState.Sent, 201, 0)], Cancellation);

        await MarkAsync("n1", NotificationMark.Acknowledged, 1);

        Assert.Equal(
            [DeliveryState.Read, DeliveryState.Sent],
            (await Reader.ListAsync("n1", 10, Cancellation)).Select(delivery => delivery.State)
        );
        Assert.Null(await Deliveries.FindEarliestDueTimeAsync(Cancellation));
    }

    [Fact]
    public async Task FilterWaiting_NotificationWasReadDuringTheAttempt_LeavesNoFailureToReport()
    {
        var failures = new List<DeliveryResult>();
        foreach (var id in (string[])["read", "unread"])
        {
            var push = Sample.CreateDelivery(id, "laptop");
            await Notifications.AddAsync(Sample.CreateNotification("ada", id), [push], Cancellation);
            failures.Add(Sample.CreateResult(push, DeliveryState.Failed, 400, 1));
        }

        await MarkAsync("read", NotificationMark.Acknowledged, 1);

        Assert.Equal("unread", Assert.Single(await Deliveries.FilterWaitingAsync(failures, Cancellation)).Notification);
    }

    [Fact]
    public async Task List_LeavesOutWithdrawnMessages_EvenIfReadOrAddedLater_ButNotAStoppedPersonalOne()
    {
        var messages = Storage.GetService<MessageStore>();
        await AddMessagesAsync("personal");
        foreach (var id in (string[])["late", "read"])
        {
            await messages.AddAsync(
                Sample.CreateMessage(id) with
                {
                    Audience = SendMessage.Everyone,
                },
                [],
                Cancellation
            );
        }

        await Notifications.AddAsync(Sample.CreateNotification("ada", "personal"), [], Cancellation);
        await Notifications.AddAsync(Sample.CreateNotification("ada", "read"), [], Cancellation);
        await MarkAsync("read", NotificationMark.Acknowledged, 1);

        await messages.StopAsync(PushHistory.GetMessageReference("personal"), Sample.Noon, Cancellation);
        await messages.TryWithdrawAsync(PushHistory.GetMessageReference("read"), Cancellation);
        await messages.TryWithdrawAsync(PushHistory.GetMessageReference("late"), Cancellation);
        await Notifications.AddAsync(Sample.CreateNotification("ada", "late"), [], Cancellation);

        Assert.Equal(["personal"], await ListIdsAsync(isNew: false, 2));
        Assert.Equal(1, await Notifications.CountUnreadAsync("ada", Sample.Noon, 10, Cancellation));
        Assert.Equal("read late", string.Join(' ', await Notifications.ListWithdrawnAsync("ada", Cancellation)));
    }

    [Fact]
    public async Task Delete_RemovesOldRowsInBatches()
    {
        string[] ids = ["a", "b", "c", "d"];
        await AddMessagesAsync(ids);
        foreach (var (id, i) in ids.Select((id, i) => (id, i)))
        {
            await Notifications.AddAsync(Sample.CreateNotification("ada", id, i), [], Cancellation);
        }

        Assert.Equal(2, await Notifications.DeleteOldAsync(Sample.Noon.AddMinutes(3), 2, Cancellation));
        Assert.Equal(1, await Notifications.DeleteOldAsync(Sample.Noon.AddMinutes(3), 2, Cancellation));
        Assert.Equal(0, await Notifications.DeleteOldAsync(Sample.Noon.AddMinutes(3), 2, Cancellation));
        Assert.Equal(["d"], await ListIdsAsync(isNew: false, 0));
    }

    private async Task AddMessagesAsync(params string[] ids)
    {
        foreach (var id in ids)
        {
            await Storage.GetService<MessageStore>().AddAsync(Sample.CreateMessage(id), [], Cancellation);
        }
    }

    private ValueTask<NotificationMark?> MarkAsync(string id, NotificationMark mark, int minutes) =>
        Notifications.MarkAsync("ada", id, mark, Sample.Noon.AddMinutes(minutes), Cancellation);

    private async Task<IEnumerable<string>> ListIdsAsync(bool isNew, int minutes) =>
        (
            await Notifications.ListAsync("ada", isNew, before: null, Sample.Noon.AddMinutes(minutes), 10, Cancellation)
        ).Select(item => item.Notification.Id);
}
