using Actors.Webhooks;

namespace Actors.Notifications.Tests.Stores;

public abstract class DeliveryStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly PushQueueKey s_otherQueue = new("https://other.example.org", 0);

    private DeliveryQueueStore Deliveries => Storage.GetService<DeliveryQueueStore>();

    private DeviceDeliveryStore DeviceDeliveries => Storage.GetService<DeviceDeliveryStore>();

    private DeliveryReader Reader => Storage.GetService<DeliveryReader>();

    private EndpointOwnerStore EndpointOwners => Storage.GetService<EndpointOwnerStore>();

    [Fact]
    public async Task ReadQueue_WithoutDeliveries_CountsNothing() =>
        Assert.Equal(new(0, 0, 0, null), await Reader.ReadQueueAsync(Cancellation));

    [Fact]
    public async Task ReadDue_OrdersByPriorityThenTime_AndIncludesTheContent()
    {
        await AddAsync(
            Sample.CreateDelivery("n1", "bulk", priority: DeliveryPriority.Bulk, minutes: -9),
            Sample.CreateDelivery("n1", "late", minutes: 5),
            Sample.CreateDelivery("n1", "early", minutes: -1),
            Sample.CreateDelivery("n1", "now"),
            Sample.CreateDelivery("n1", "elsewhere", queue: s_otherQueue),
            Sample.CreateDelivery("n1", "part", queue: Sample.DefaultQueueKey with { Part = 4 })
        );
        Storage.Restart();

        Assert.Equal(["early", "now", "bulk"], await ListDevicesWithDueDeliveriesAsync(DeliveryPriority.Bulk, 0, 10));
        Assert.Equal(["early", "now"], await ListDevicesWithDueDeliveriesAsync(DeliveryPriority.Direct, 0, 10));
        Assert.Equal(["early"], await ListDevicesWithDueDeliveriesAsync(DeliveryPriority.Bulk, 0, 1));
        Assert.Equal(
            ["early", "now", "late", "bulk"],
            await ListDevicesWithDueDeliveriesAsync(DeliveryPriority.Bulk, 5, 10)
        );
        var due = (
            await Deliveries.ReadDueDeliveriesAsync(
                Sample.DefaultQueueKey,
                DeliveryPriority.Bulk,
                Sample.Noon,
                1,
                Cancellation
            )
        )[0];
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
    public async Task RescheduleHeld_WithOtherWaitingDeliveries_MovesOnlyTheHeldOneAndNotPastItsExpiry()
    {
        var retried = Sample.CreateDelivery("n2", "phone");
        await AddAsync(
            Sample.CreateDelivery("n1", "phone", minutes: 60),
            Sample.CreateDelivery("n1", "pc", minutes: 60)
        );
        await AddAsync(retried);
        await Deliveries.StoreResultsAsync(
            [Sample.CreateResult(retried, DeliveryState.Retrying, 429, 5)],
            Cancellation
        );

        await DeviceDeliveries.RescheduleHeldAsync("ada", "phone", Sample.Noon.AddDays(2), Sample.Noon, Cancellation);
        Assert.Equal(
            ["phone", "pc"],
            await ListDevicesWithDueDeliveriesAsync(DeliveryPriority.Direct, 24 * 60 - 1, 10)
        );
        Assert.Equal(3, (await ListDevicesWithDueDeliveriesAsync(DeliveryPriority.Direct, 24 * 60, 10)).Count());

        await DeviceDeliveries.RescheduleHeldAsync("ada", "phone", Sample.Noon, Sample.Noon, Cancellation);
        Assert.Equal(["phone"], await ListDevicesWithDueDeliveriesAsync(DeliveryPriority.Direct, 0, 10));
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
            [s_otherQueue, Sample.DefaultQueueKey],
            (await Deliveries.ListDueQueuesAsync(Sample.Noon, 10, Cancellation)).OrderBy(
                queue => queue.Origin,
                StringComparer.Ordinal
            )
        );
        Assert.Single(await Deliveries.ListDueQueuesAsync(Sample.Noon, 1, Cancellation));
        Assert.Equal(
            Sample.Noon.AddMinutes(-1),
            await Deliveries.GetNextDueTimeAsync(Sample.DefaultQueueKey, Cancellation)
        );
        Assert.Equal(Sample.Noon.AddMinutes(3), await Deliveries.GetNextDueTimeAsync(third, Cancellation));
        Assert.Null(await Deliveries.GetNextDueTimeAsync(Sample.DefaultQueueKey with { Part = 5 }, Cancellation));
        Assert.Equal(
            [
                new QueueLength(s_otherQueue.Origin, 1, Sample.Noon),
                new QueueLength(Sample.DefaultQueueKey.Origin, 2, Sample.Noon),
            ],
            await Reader.ListQueueLengthsAsync(Sample.Noon, 10, Cancellation)
        );
        Assert.Contains(
            new QueueLength(third.Origin, 1, Sample.Noon.AddMinutes(3)),
            await Reader.ListQueueLengthsAsync(Sample.Noon.AddMinutes(4), 10, Cancellation)
        );
    }

    [Fact]
    public async Task StoreResults_CountsAttempts_AndNeverChangesAFinishedDelivery()
    {
        var (again, never) = (Sample.CreateDelivery("n1", "again"), Sample.CreateDelivery("n1", "never"));
        await AddAsync(again, never);

        await Deliveries.StoreResultsAsync(
            [
                Sample.CreateResult(again, DeliveryState.Retrying, 503, 0),
                Sample.CreateResult(never, DeliveryState.Expired, 0, 0, isAttempt: false),
            ],
            Cancellation
        );
        Assert.Equal(
            Sample.Noon.AddMinutes(10),
            await Deliveries.GetNextDueTimeAsync(Sample.DefaultQueueKey, Cancellation)
        );
        Assert.Equal(
            1,
            Assert
                .Single(
                    await Deliveries.ReadDueDeliveriesAsync(
                        Sample.DefaultQueueKey,
                        DeliveryPriority.Bulk,
                        Sample.Noon.AddMinutes(10),
                        10,
                        Cancellation
                    )
                )
                .Attempts
        );
        await Deliveries.StoreResultsAsync([Sample.CreateResult(again, DeliveryState.Sent, 201, 10)], Cancellation);
        Storage.Restart();
        await Deliveries.StoreResultsAsync(
            [
                Sample.CreateResult(again, DeliveryState.Failed, 400, 20),
                Sample.CreateResult(never, DeliveryState.Sent, 201, 20),
            ],
            Cancellation
        );

        var listed = await Reader.ListAsync("n1", 10, Cancellation);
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
            [new LastSuccessfulDelivery("again", Sample.Noon.AddMinutes(10))],
            await Reader.ListLastSuccessesAsync("ada", Cancellation)
        );
        Assert.Equal(
            [new DeliveryCount(DeliveryState.Sent, 1), new DeliveryCount(DeliveryState.Expired, 1)],
            await Reader.CountByStateAsync("n1", Cancellation)
        );
        Assert.Null(await Deliveries.GetNextDueTimeAsync(Sample.DefaultQueueKey, Cancellation));
    }

    [Fact]
    public async Task UpdatePendingTarget_MovesOnlyPendingDeliveriesToTheNewEndpoint()
    {
        var (pending, sent) = (Sample.CreateDelivery("n1", "d1"), Sample.CreateDelivery("n2", "d1"));
        await AddAsync(pending, Sample.CreateDelivery("n1", "d2"));
        await AddAsync(sent);
        await Deliveries.StoreResultsAsync([Sample.CreateResult(sent, DeliveryState.Sent, 201, 0)], Cancellation);

        await DeviceDeliveries.UpdatePendingTargetAsync(
            "ada",
            "d1",
            Sample.CreateTarget("new", s_otherQueue),
            Cancellation
        );
        await DeviceDeliveries.UpdatePendingTargetAsync(
            "grace",
            "d2",
            Sample.CreateTarget("new", s_otherQueue),
            Cancellation
        );

        var moved = Assert.Single(
            await Deliveries.ReadDueDeliveriesAsync(s_otherQueue, DeliveryPriority.Bulk, Sample.Noon, 10, Cancellation)
        );
        Assert.Equal(
            ("n1", "d1", s_otherQueue.Origin + "/new"),
            (moved.Delivery.Notification, moved.Delivery.Device, moved.Delivery.Target.Endpoint)
        );
        Assert.Equal(["d2"], await ListDevicesWithDueDeliveriesAsync(DeliveryPriority.Bulk, 0, 10));
    }

    [Fact]
    public async Task Cancel_EndsPendingDeliveries()
    {
        await AddAsync(Sample.CreateDelivery("n1", "d1"), Sample.CreateDelivery("n1", "d2"));
        await Storage
            .GetService<WebhookStore>()
            .AddAsync(new("crm", "CRM", "", "message.failed", "", "", ""), Cancellation);

        await DeviceDeliveries.CancelPendingAsync("ada", "d1", Cancellation);

        Assert.Matches(
            "ada.*d1.*gone",
            Assert.Single(await Storage.GetService<WebhookQueue>().ReadWaitingAsync("crm", 9, Cancellation)).Body
        );
        Assert.Equal(
            [DeliveryState.Gone, DeliveryState.Pending],
            (await Reader.ListAsync("n1", 10, Cancellation)).Select(delivery => delivery.State)
        );
    }

    [Fact]
    public async Task MarkShown_Repeated_KeepsTheFirstTimestamp()
    {
        await AddAsync(Sample.CreateDelivery("n1", "d1"));

        Assert.True(await DeviceDeliveries.MarkShownAsync("ada", "n1", "d1", Sample.Noon, Cancellation));
        Assert.True(await DeviceDeliveries.MarkShownAsync("ada", "n1", "d1", Sample.Noon.AddMinutes(1), Cancellation));
        Assert.False(await DeviceDeliveries.MarkShownAsync("ada", "n1", "d2", Sample.Noon, Cancellation));

        Assert.Equal(Sample.Noon, Assert.Single(await Reader.ListAsync("n1", 10, Cancellation)).Shown);
    }

    [Fact]
    public async Task Delete_RemovesOldRowsInBatches()
    {
        await AddAsync([
            .. Enumerable
                .Range(0, 5)
                .Select(i => Sample.CreateDelivery("n1", $"d{i}") with { QueuedAt = Sample.Noon.AddMinutes(i) }),
        ]);

        Assert.Equal(2, await Deliveries.DeleteOldAsync(Sample.Noon.AddMinutes(3), 2, Cancellation));
        Assert.Equal(1, await Deliveries.DeleteOldAsync(Sample.Noon.AddMinutes(3), 2, Cancellation));
        Assert.Equal(
            ["d3", "d4"],
            (await Reader.ListAsync("n1", 10, Cancellation)).Select(delivery => delivery.Device)
        );
    }

    [Fact]
    public async Task ListFormerOwners_OfAPushEndpoint_ReturnsEarlierUsers()
    {
        var endpoint = Sample.CreateTarget("phone", Sample.DefaultQueueKey).Endpoint;
        await EndpointOwners.SetEndpointOwnerAsync("ada", "phone", endpoint, Cancellation);

        await EndpointOwners.SetEndpointOwnerAsync("bob", "borrowed", endpoint, Cancellation);
        Assert.Equal(
            ("ada", "phone"),
            Assert.Single(await EndpointOwners.ListFormerOwnersAsync(endpoint, Cancellation))
        );
        await EndpointOwners.SetEndpointOwnerAsync("ada", "phone", endpoint, Cancellation);
        Assert.Equal(
            ("bob", "borrowed"),
            Assert.Single(await EndpointOwners.ListFormerOwnersAsync(endpoint, Cancellation))
        );
        Assert.Equal(
            [("ada", "phone", endpoint), ("bob", "borrowed", endpoint)],
            await EndpointOwners.ListSharedDevicesAsync(Cancellation)
        );
        await EndpointOwners.RemoveEndpointOwnerAsync("bob", "borrowed", Cancellation);
        Assert.Empty(await EndpointOwners.ListSharedDevicesAsync(Cancellation));
        Assert.Empty(await EndpointOwners.ListFormerOwnersAsync(endpoint, Cancellation));
    }

    [Fact]
    public async Task Deliveries_OfAMessageToSeveralUsers_AreReadAndChangedForOneRecipient()
    {
        var ada = Sample.CreateDelivery("flood.a", "phone");
        var lin = Sample.CreateDelivery("flood.l", "phone", user: "lin");
        await AddAsync(ada, lin);

        await Deliveries.StoreResultsAsync([Sample.CreateResult(lin, DeliveryState.Sent, 201, 0)], Cancellation);

        Assert.Equal(DeliveryState.Pending, Assert.Single(await Reader.ListAsync("flood.a", 10, Cancellation)).State);
        var own = await Reader.ListAsync("flood.l", 10, Cancellation, user: "lin");
        Assert.Equal(DeliveryState.Sent, Assert.Single(own).State);
        Assert.Empty(await Reader.ListAsync("flood.l", 10, Cancellation, user: "ada"));
        Assert.False(await DeviceDeliveries.MarkShownAsync("ada", "flood.l", "phone", Sample.Noon, Cancellation));
    }

    private async Task AddAsync(params QueuedDelivery[] deliveries)
    {
        var id = deliveries[0].Notification;
        await Storage.GetService<MessageStore>().AddAsync(Sample.CreateMessage(id), [], Cancellation);
        Assert.True(
            await Storage
                .GetService<NotificationStore>()
                .AddAsync(Sample.CreateNotification("ada", id), [.. deliveries], Cancellation)
        );
    }

    private async Task<IEnumerable<string>> ListDevicesWithDueDeliveriesAsync(
        DeliveryPriority maxPriority,
        int minutes,
        int limit
    ) =>
        (
            await Deliveries.ReadDueDeliveriesAsync(
                Sample.DefaultQueueKey,
                maxPriority,
                Sample.Noon.AddMinutes(minutes),
                limit,
                Cancellation
            )
        ).Select(due => due.Delivery.Device);
}
