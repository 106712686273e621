namespace Actors.Notifications.Tests.Stores;

public sealed class SqliteNotificationStoreTests : NotificationStoreConformance<SqliteHarness>
{
    [Fact]
    public async Task Add_ManyUsersWhileDatabaseIsBusy_NeedsAtMostTwoWrites()
    {
        var tables = (SqliteTables)Storage.GetService<Tables>();
        var store = Storage.GetService<NotificationStore>();
        var additions = Sample
            .CreateUserIds(FanOut.DefaultLimit)
            .Select(user => store.AddAsync(Sample.CreateNotification(user, "n1"), [], Cancellation).AsTask());

        var waiting = await tables.RunExclusiveAsync(additions.ToList, Cancellation);

        Assert.DoesNotContain(false, await Task.WhenAll(waiting));

        // Each write raises the signal once.
        Assert.InRange(tables.Signals[DeliveryQueueStore.SignalName].Count, 1, 2);
    }

    [Fact]
    public async Task Add_ManyRecipientsOfOneMessage_KeepsTheRowsOfEachQueueTogether()
    {
        var tables = (SqliteTables)Storage.GetService<Tables>();
        var store = Storage.GetService<NotificationStore>();
        var additions = Sample.CreateUserIds(NotificationStore.BulkBatchSize).Select(AddAsync);

        var waiting = await tables.RunExclusiveAsync(additions.ToList, Cancellation);

        Assert.DoesNotContain(false, await Task.WhenAll(waiting));
        var writes = tables.Signals[DeliveryQueueStore.SignalName].Count;
        Assert.InRange(writes, 1, 2);
        var parts = await tables.ListAsync<int>("SELECT part FROM push_delivery ORDER BY place", null, Cancellation);
        Assert.Equal(NotificationStore.BulkBatchSize, parts.Length);
        var runs = 1 + parts.Zip(parts.Skip(1)).Count(pair => pair.First != pair.Second);
        Assert.InRange(runs, DeliveryRules.PartitionCount, writes * DeliveryRules.PartitionCount);

        async Task<bool> AddAsync(string user)
        {
            var id = NotificationIds.ForRecipient("flood", user);
            var queue = Sample.DefaultQueueKey with { Part = DeliveryRules.GetPartition(user) };
            return await store.AddAsync(
                Sample.CreateNotification(user, id) with
                {
                    Message = "flood",
                },
                [Sample.CreateDelivery(id, "phone", user, priority: DeliveryPriority.Bulk, queue: queue)],
                Cancellation
            );
        }
    }

    [Fact]
    public async Task Add_ForOneUserBehindManyRecipients_OvertakesThem()
    {
        var tables = (SqliteTables)Storage.GetService<Tables>();
        var store = Storage.GetService<NotificationStore>();
        var additions = Sample
            .CreateUserIds(3 * NotificationStore.BulkBatchSize)
            .Select(user => Sample.CreateNotification(user, $"flood.{user}") with { Message = "flood" })
            .Append(Sample.CreateNotification("ada", "permit"))
            .Select(notification => store.AddAsync(notification, [], Cancellation).AsTask());

        await Task.WhenAll(await tables.RunExclusiveAsync(additions.ToList, Cancellation));

        var order = await tables.ListAsync<string>(
            "SELECT message FROM notification ORDER BY place",
            null,
            Cancellation
        );
        Assert.InRange(order.IndexOf("permit"), 0, 2 * NotificationStore.BulkBatchSize);
    }
}
