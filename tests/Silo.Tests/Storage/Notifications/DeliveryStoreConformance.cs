using Actors.Webhooks;

namespace Actors.Silo.Tests.Storage.Notifications;

public abstract class DeliveryStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly PushQueueKey s_otherQueue = new("https://other.example.org", 0);

    private DeliveryStore Deliveries => Storage.Service<DeliveryStore>();

    [Fact]
    public async Task ReadDue_OrdersByPriorityThenTime_AndIncludesTheContent()
    {
        await AddAsync(
            Sample.CreateDelivery("n1", "bulk", priority: DeliveryPriority.Bulk, minutes: -9),
            Sample.CreateDelivery("n1", "late", minutes: 5),
            Sample.CreateDelivery("n1", "early", minutes: -1),
            Sample.CreateDelivery("n1", "now"),
            Sample.CreateDelivery("n1", "elsewhere", queue: s_otherQueue),
            Sample.CreateDelivery("n1", "part", queue: Sample.Queue with { Part = 4 })
        );
        Storage.Restart();

        Assert.Equal(["early", "now", "bulk"], await ListDueAsync(DeliveryPriority.Bulk, 0, 10));
        Assert.Equal(["early", "now"], await ListDueAsync(DeliveryPriority.Direct, 0, 10));
        Assert.Equal(["early"], await ListDueAsync(DeliveryPriority.Bulk, 0, 1));
        Assert.Equal(["early", "now", "late", "bulk"], await ListDueAsync(DeliveryPriority.Bulk, 5, 10));
        var due = (await Deliveries.ReadDueAsync(Sample.Queue, DeliveryPriority.Bulk, Sample.Noon, 1, Cancel))[0];
        var expected = Sample.CreateDelivery("n1", "early", minutes: -1);
        Assert.Equal(expected with { Target = due.Delivery.Target }, due.Delivery);
        Assert.Equal(
            (expected.Target.Queue, expected.Target.Endpoint),
            (due.Delivery.Target.Queue, due.Delivery.Target.Endpoint)
        );
        Assert.Equal(expected.Target.P256dh.ToArray(), due.Delivery.Target.P256dh.ToArray());
        Assert.Equal(expected.Target.Auth.ToArray(), due.Delivery.Target.Auth.ToArray());
        Assert.Equal("content of n1"u8.ToArray(), due.Content.ToArray());
    }

    [Fact]
    public async Task ListQueues_ReturnsOnlyQueuesWithDueDeliveries()
    {
        var third = new PushQueueKey("https://third.example.org", 7);
        await AddAsync(
            Sample.CreateDelivery("n1", "a"),
            Sample.CreateDelivery("n1", "b", priority: DeliveryPriority.Bulk, minutes: -1),
            Sample.CreateDelivery("n1", "c", priority: DeliveryPriority.Bulk, queue: s_otherQueue),
            Sample.CreateDelivery("n1", "d", minutes: 3, queue: third)
        );

        Assert.Equal(
            [s_otherQueue, Sample.Queue],
            (await Deliveries.ListDueQueuesAsync(Sample.Noon, 10, Cancel)).OrderBy(
                queue => queue.Origin,
                StringComparer.Ordinal
            )
        );
        Assert.Single(await Deliveries.ListDueQueuesAsync(Sample.Noon, 1, Cancel));
        Assert.Equal(Sample.Noon.AddMinutes(-1), await Deliveries.GetNextDueAsync(Sample.Queue, Cancel));
        Assert.Equal(Sample.Noon.AddMinutes(3), await Deliveries.GetNextDueAsync(third, Cancel));
        Assert.Null(await Deliveries.GetNextDueAsync(Sample.Queue with { Part = 5 }, Cancel));
        Assert.Equal(
            [
                new QueueLength(s_otherQueue.Origin, 1, Sample.Noon),
                new QueueLength(Sample.Queue.Origin, 2, Sample.Noon),
            ],
            await Deliveries.ListQueueLengthsAsync(Sample.Noon, 10, Cancel)
        );
        Assert.Contains(
            new QueueLength(third.Origin, 1, Sample.Noon.AddMinutes(3)),
            await Deliveries.ListQueueLengthsAsync(Sample.Noon.AddMinutes(4), 10, Cancel)
        );
    }

    [Fact]
    public async Task Record_CountsAttempts_AndKeepsTheFirstFinalState()
    {
        var (again, never) = (Sample.CreateDelivery("n1", "again"), Sample.CreateDelivery("n1", "never"));
        await AddAsync(again, never);

        await Deliveries.StoreResultsAsync(
            [
                Sample.CreateResult(again, DeliveryState.Retrying, 503, 0),
                Sample.CreateResult(never, DeliveryState.Expired, 0, 0, isAttempt: false),
            ],
            Cancel
        );
        Assert.Equal(Sample.Noon.AddMinutes(10), await Deliveries.GetNextDueAsync(Sample.Queue, Cancel));
        Assert.Equal(
            1,
            Assert
                .Single(
                    await Deliveries.ReadDueAsync(
                        Sample.Queue,
                        DeliveryPriority.Bulk,
                        Sample.Noon.AddMinutes(10),
                        10,
                        Cancel
                    )
                )
                .Attempts
        );
        await Deliveries.StoreResultsAsync([Sample.CreateResult(again, DeliveryState.Sent, 201, 10)], Cancel);
        Storage.Restart();
        await Deliveries.StoreResultsAsync(
            [
                Sample.CreateResult(again, DeliveryState.Failed, 400, 20),
                Sample.CreateResult(never, DeliveryState.Sent, 201, 20),
            ],
            Cancel
        );

        var listed = await Deliveries.ListAsync("n1", 10, Cancel);
        Assert.Equal(
            new DeliveryInfo("n1", "ada", "again", DeliveryState.Sent, 2, 201, Sample.Noon.AddMinutes(10), Shown: null),
            listed[0]
        );
        Assert.Equal(
            new DeliveryInfo(
                "n1",
                "ada",
                "never",
                DeliveryState.Expired,
                0,
                LastStatus: null,
                LastAttempt: null,
                Shown: null
            ),
            listed[1]
        );
        Assert.Equal(
            [new DeviceSuccess("again", Sample.Noon.AddMinutes(10))],
            await Deliveries.ListLastSuccessesAsync("ada", Cancel)
        );
        Assert.Equal(
            [new DeliveryCount(DeliveryState.Sent, 1), new DeliveryCount(DeliveryState.Expired, 1)],
            await Deliveries.CountAsync("n1", Cancel)
        );
        Assert.Null(await Deliveries.GetNextDueAsync(Sample.Queue, Cancel));
    }

    [Fact]
    public async Task Redirect_MovesOnlyPendingDeliveries()
    {
        var (pending, sent) = (Sample.CreateDelivery("n1", "d1"), Sample.CreateDelivery("n2", "d1"));
        await AddAsync(pending, Sample.CreateDelivery("n1", "d2"));
        await AddAsync(sent);
        await Deliveries.StoreResultsAsync([Sample.CreateResult(sent, DeliveryState.Sent, 201, 0)], Cancel);

        await Deliveries.UpdatePendingTargetAsync("ada", "d1", Sample.CreateTarget("new", s_otherQueue), Cancel);
        await Deliveries.UpdatePendingTargetAsync("grace", "d2", Sample.CreateTarget("new", s_otherQueue), Cancel);

        var moved = Assert.Single(
            await Deliveries.ReadDueAsync(s_otherQueue, DeliveryPriority.Bulk, Sample.Noon, 10, Cancel)
        );
        Assert.Equal(
            ("n1", "d1", s_otherQueue.Origin + "/new"),
            (moved.Delivery.Notification, moved.Delivery.Device, moved.Delivery.Target.Endpoint)
        );
        Assert.Equal(["d2"], await ListDueAsync(DeliveryPriority.Bulk, 0, 10));
    }

    [Fact]
    public async Task Cancel_EndsPendingDeliveries()
    {
        await AddAsync(Sample.CreateDelivery("n1", "d1"), Sample.CreateDelivery("n1", "d2"));
        await Storage
            .Service<WebhookStore>()
            .AddAsync(new("crm", "CRM", "", WebhookEventTypes.MessageFailed, "", "", ""), Cancel);

        await Deliveries.CancelAsync("ada", "d1", Cancel);

        Assert.Matches(
            "ada.*d1.*gone",
            Assert.Single(await Storage.Service<WebhookQueue>().ReadWaitingAsync("crm", 9, Cancel)).Body
        );
        Assert.Equal(
            [DeliveryState.Gone, DeliveryState.Pending],
            (await Deliveries.ListAsync("n1", 10, Cancel)).Select(delivery => delivery.State)
        );
    }

    [Fact]
    public async Task MarkShown_Repeated_KeepsTheFirstTimestamp()
    {
        await AddAsync(Sample.CreateDelivery("n1", "d1"));

        Assert.True(await Deliveries.MarkShownAsync("n1", "d1", Sample.Noon, Cancel));
        Assert.True(await Deliveries.MarkShownAsync("n1", "d1", Sample.Noon.AddMinutes(1), Cancel));
        Assert.False(await Deliveries.MarkShownAsync("n1", "d2", Sample.Noon, Cancel));

        Assert.Equal(Sample.Noon, Assert.Single(await Deliveries.ListAsync("n1", 10, Cancel)).Shown);
    }

    [Fact]
    public async Task Delete_RemovesOldRowsInBatches()
    {
        await AddAsync([
            .. Enumerable
                .Range(0, 5)
                .Select(i => Sample.CreateDelivery("n1", $"d{i}") with { Queued = Sample.Noon.AddMinutes(i) }),
        ]);

        Assert.Equal(2, await Deliveries.DeleteAsync(Sample.Noon.AddMinutes(3), 2, Cancel));
        Assert.Equal(1, await Deliveries.DeleteAsync(Sample.Noon.AddMinutes(3), 2, Cancel));
        Assert.Equal(["d3", "d4"], (await Deliveries.ListAsync("n1", 10, Cancel)).Select(delivery => delivery.Device));
    }

    [Fact]
    public async Task FormerOwners_ExcludeTheCurrentOwner_AndIncludeMigratedRows()
    {
        var endpoint = Sample.CreateTarget("phone", Sample.Queue).Endpoint;
        await AddAsync(Sample.CreateDelivery("n1", "phone"), Sample.CreateDelivery("n1", "desk"));
        await AddAsync(Sample.CreateDelivery("n2", "phone"));
        await Storage
            .Service<Tables>()
            .WriteAsync(
                "DROP TABLE push_subscriber; "
                    + "DELETE FROM schemaversions WHERE scriptname LIKE '%006-push-subscribers.sql'",
                parameters: null,
                Cancel
            );
        Storage.Restart();

        await Deliveries.ClaimEndpointAsync("bob", "borrowed", endpoint, Cancel);
        Assert.Equal(("ada", "phone"), Assert.Single(await Deliveries.ListFormerOwnersAsync(endpoint, Cancel)));
        await Deliveries.ClaimEndpointAsync("ada", "phone", endpoint, Cancel);
        Assert.Equal(("bob", "borrowed"), Assert.Single(await Deliveries.ListFormerOwnersAsync(endpoint, Cancel)));
        Assert.Equal(
            [("ada", "phone", endpoint), ("bob", "borrowed", endpoint)],
            await Deliveries.ListSharedDevicesAsync(Cancel)
        );
        await Deliveries.ReleaseEndpointAsync("bob", "borrowed", Cancel);
        Assert.Empty(await Deliveries.ListSharedDevicesAsync(Cancel));
        Assert.Empty(await Deliveries.ListFormerOwnersAsync(endpoint, Cancel));
    }

    private async Task AddAsync(params NewDelivery[] deliveries)
    {
        var id = deliveries[0].Notification;
        await Storage.Service<MessageStore>().AddAsync(Sample.CreateMessage(id), [], Cancel);
        Assert.True(
            await Storage
                .Service<NotificationStore>()
                .AddAsync(Sample.CreateNotification("ada", id), [.. deliveries], Cancel)
        );
    }

    private async Task<IEnumerable<string>> ListDueAsync(DeliveryPriority maxPriority, int minutes, int limit) =>
        (
            await Deliveries.ReadDueAsync(Sample.Queue, maxPriority, Sample.Noon.AddMinutes(minutes), limit, Cancel)
        ).Select(due => due.Delivery.Device);
}
