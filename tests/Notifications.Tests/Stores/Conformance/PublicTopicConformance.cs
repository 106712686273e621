namespace Actors.Notifications.Tests.Stores;

public abstract class PublicTopicConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private TopicStore Topics => Storage.GetService<TopicStore>();
    private PublicDeviceStore Devices => Storage.GetService<PublicDeviceStore>();
    private BroadcastStore Broadcasts => Storage.GetService<BroadcastStore>();
    private DeliveryQueueStore Deliveries => Storage.GetService<DeliveryQueueStore>();

    private DeliveryReader Reader => Storage.GetService<DeliveryReader>();

    private EndpointOwnerStore EndpointOwners => Storage.GetService<EndpointOwnerStore>();
    private MessageStore Messages => Storage.GetService<MessageStore>();

    [Fact]
    public async Task Topics_HaveDistinctNames_AndAreLimited()
    {
        Assert.True(await Topics.TryAddAsync(new("a", "Écoles"), Cancellation));
        Assert.False(await Topics.TryAddAsync(new("b", "ecoles"), Cancellation));
        for (var number = 1; number <= TopicStore.MaxTopics; number++)
        {
            await Topics.TryAddAsync(new($"t{number}", $"Topic {number}"), Cancellation);
        }

        Assert.Equal(TopicStore.MaxTopics, (await Topics.ListAsync(Cancellation)).Length);
        Assert.False(await Topics.TryRenameAsync(new("t1", "ECOLES"), Cancellation));
        Assert.True(await Topics.TryRenameAsync(new("a", "ECOLES"), Cancellation));
    }

    [Fact]
    public async Task Device_ChangesItsTopics_OnlyWithItsSecret()
    {
        await SubscribeAsync("1", "roads");
        var id = await SubscribeAsync("1", "schools");
        var forged = new PushSubscription("https://push.example.org/1", [4], [2], Expires: null);

        Assert.False(await Devices.TrySaveAsync(forged, ["roads"], networkGroup: 7, Sample.Noon, Cancellation));
        Assert.Equal(0, await Devices.CountInNetworkGroupAsync(7, Cancellation));
        Assert.Equal(await Devices.CountAsync(Cancellation), await Devices.CountInNetworkGroupAsync(0, Cancellation));
        Assert.Equal([0, 1], (await Topics.ListWithCountsAsync(Cancellation)).Select(topic => topic.Devices));
        await Topics.DeleteAsync("schools", Cancellation);
        Assert.Null(await Topics.FindAsync("schools", Cancellation));
        Assert.Empty(await Devices.ListTopicIdsAsync(id, Cancellation));
    }

    [Theory]
    [InlineData("roads", 2)]
    [InlineData(SendMessage.Everyone, 3)]
    public async Task Broadcast_InBatches_QueuesEachDeviceOnce(string audience, int expected)
    {
        await SubscribeAsync("1", "roads");
        await SubscribeAsync("2", "schools");
        await SubscribeAsync("3", "roads");
        var message = await AddMessageAsync(audience);

        for (var batch = 0; batch < expected; batch++)
        {
            Assert.Single(await QueueAsync(message, limit: 1));
        }

        Assert.Empty(await QueueAsync(message, limit: 1));
        Assert.Equal(expected, (await ReportAsync()).Waiting);
        Assert.NotEmpty(await Deliveries.ListDueQueuesAsync(Sample.Noon, 10, Cancellation));
    }

    [Fact]
    public async Task Everyone_IncludesPortalUsers_ButNotPrinters()
    {
        await SubscribeAsync("1", "roads");
        foreach (var user in (string[])["ada", $"{ReservedUserIds.Prefix}1"])
        {
            await EndpointOwners.SetEndpointOwnerAsync(user, "phone", $"https://push.example.org/{user}", Cancellation);
        }

        Assert.Equal(2, await Broadcasts.CountAllDevicesAsync(Cancellation));
        Assert.Equal("ada", Assert.Single(await Broadcasts.ListUsersAsync(after: null, 10, Cancellation)));
    }

    [Theory]
    [InlineData("roads", 2)]
    [InlineData(SendMessage.Everyone, 1)]
    public async Task Broadcast_ToASubscriptionThatAPortalAlsoHas_AddressesItOnce(string audience, int expected)
    {
        await SubscribeAsync("1", "roads");
        await SubscribeAsync("2", "roads");
        await EndpointOwners.SetEndpointOwnerAsync("ada", "phone", "https://push.example.org/1", Cancellation);

        Assert.Equal(expected, (await QueueAsync(await AddMessageAsync(audience), limit: 10)).Length);
        Assert.Equal(2, await Broadcasts.CountAllDevicesAsync(Cancellation));
    }

    [Fact]
    public async Task Stop_EndsTheFanOut_AndExpiresWaitingDeliveries()
    {
        await SubscribeAsync("1", "roads");
        await SubscribeAsync("2", "roads");
        var message = await AddMessageAsync("roads");
        await QueueAsync(message, limit: 1);

        var queue = Assert.Single(
            await Messages.StopAsync(PushHistory.GetMessageReference("m"), Sample.Noon, Cancellation)
        );

        Assert.True(await Messages.IsStoppedAsync("m", Cancellation));
        Assert.Empty(await QueueAsync(message, limit: 1));
        var due = await Deliveries.ReadDueDeliveriesAsync(
            queue,
            DeliveryPriority.Broadcast,
            Sample.Noon,
            10,
            Cancellation
        );
        Assert.Equal(Sample.Noon, Assert.Single(due).Delivery.ExpiresAt);
    }

    [Fact]
    public async Task Device_LeavesATopic_LosesItsWaitingDeliveries_AndOthersKeepTheirs()
    {
        await SubscribeAsync("1", "roads");
        await SubscribeAsync("2", "roads");
        await QueueAsync(await AddMessageAsync("roads"), limit: 10);

        await SubscribeAsync("2", "roads");
        Assert.Equal(2, (await ReportAsync()).Waiting);
        await SubscribeAsync("1", "schools");
        Assert.Equal(1, (await ReportAsync()).Waiting);
    }

    [Fact]
    public async Task Retention_KeepsOnlyReachedDevices_AndDoesNotFalsifyTheOutcome()
    {
        var reached = await SubscribeAsync("1", "roads");
        var gone = await SubscribeAsync("2", "roads");
        await SubscribeAsync("3", "roads");
        await QueueAsync(await AddMessageAsync("roads"), limit: 10);
        await Messages.SaveProgressAsync("m", new(0, Last: null, IsDone: true), Cancellation);
        await Deliveries.StoreResultsAsync(
            [
                Sample.CreateResult(
                    Sample.CreateDelivery("m", reached, PublicDeviceStore.NoUser),
                    DeliveryState.Sent,
                    201,
                    minutes: 9
                ),
                Sample.CreateResult(
                    Sample.CreateDelivery("m", gone, PublicDeviceStore.NoUser),
                    DeliveryState.Gone,
                    410,
                    minutes: 9
                ),
            ],
            Cancellation,
            hasPublicDevices: true
        );

        var failure = Assert.Single(
            await Broadcasts.ListFailuresAsync(PushHistory.GetMessageReference("m"), Cancellation)
        );
        Assert.Equal((PushFate.Unsubscribed, 1L), (failure.Fate, failure.Devices));
        Assert.Equal(1, await Devices.DeleteInactiveAsync(Sample.Noon.AddMinutes(5), 10, Cancellation));

        Assert.Equal(1, await Devices.CountAsync(Cancellation));
        Assert.True(await Devices.ExistsAsync(reached, Cancellation));
        Assert.Equal(PushMessageStatus.Sent, (await ReportAsync()).Message.Status);
        Assert.Equal(2, (await ReportAsync()).Message.Undelivered);
        await Deliveries.DeleteOldAsync(Sample.Noon.AddDays(1), 10, Cancellation);
        Assert.Equal(PushMessageStatus.Unknown, (await ReportAsync()).Message.Status);
    }

    [Fact]
    public async Task News_HasTheSentMessagesOfTheDevicesTopics_NewestFirst()
    {
        var device = await SubscribeAsync("1", "crews");
        await SubscribeAsync("2", "umpires");
        await AddAsync("strike", SendMessage.Everyone, minutes: -1);
        await AddAsync("clear", "crews", minutes: -2);
        await AddAsync("other", "umpires");
        await AddAsync("private", audience: null);
        await AddAsync("scheduled", "crews", minutes: 1);
        await AddAsync("old", "crews", minutes: -31 * 24 * 60);
        await AddAsync("expired", "crews", validTo: Sample.Noon);
        await AddAsync("stopped", "crews");
        await Messages.StopAsync(PushHistory.GetMessageReference("stopped"), Sample.Noon, Cancellation);

        var news = await Devices.ListNewsAsync(device, Sample.Noon, Cancellation);

        Assert.Equal(["strike", "clear"], news.Select(message => message.Summary));
        Assert.Equal(Sample.Noon.AddMinutes(-2), news[1].SentAt);

        async Task AddAsync(string summary, string? audience, int minutes = 0, DateTimeOffset? validTo = null)
        {
            var content = JsonSerializer.SerializeToUtf8Bytes(new { summary, validTo });
            var message = Sample.CreateMessage(summary, minutes) with
            {
                Audience = audience,
                Content = content,
                ValidTo = validTo,
            };
            await Messages.AddAsync(message, [], Cancellation);
        }
    }

    [Theory]
    [InlineData("crews", SendMessage.Everyone)]
    [InlineData(SendMessage.Everyone, "crews")]
    public async Task News_AfterManyMessagesToOneAudience_KeepsTheLatestOfAnother(string quiet, string busy)
    {
        var device = await SubscribeAsync("1", "crews");
        for (var age = 1; age <= 23; age++)
        {
            var message = Sample.CreateMessage($"m{age}", minutes: -age) with
            {
                Audience = age <= 21 ? busy : quiet,
                Content = "{}"u8.ToArray(),
            };
            await Messages.AddAsync(message, [], Cancellation);
        }

        var news = await Devices.ListNewsAsync(device, Sample.Noon, Cancellation);

        Assert.Equal(Enumerable.Range(1, 20).Append(22), news.Select(item => (Sample.Noon - item.SentAt).Minutes));
    }

    [Fact]
    public async Task Broadcast_KeepsItsAuthorAndRemovedTopic_UntilItIsErased()
    {
        var store = Storage.GetService<BulkMessageStore>();
        await SubscribeAsync("1", "crews");
        await QueueAsync(await AddMessageAsync("crews"), limit: 10);
        await Topics.DeleteAsync("crews", Cancellation);

        Assert.True((await ReportAsync()).Message is { TopicName: "crews", Author: "Tom" });
        var found = Assert.Single(await store.ReadNewestAsync(TextFilter.None, Cancellation).ToListAsync(Cancellation));
        Assert.True(await store.DeleteBatchAsync(found.Id, Cancellation));

        Assert.Empty(await store.ListAsync(PushHistory.GetMessageReference("m"), Cancellation));
        Assert.Empty(await Reader.CountByStateAsync("m", Cancellation));
    }

    [Fact]
    public async Task Topics_WithNumbers_AreListedInNumericOrder()
    {
        string[] names = ["Écoles", "Zone 1 – Étel", "Zone 2.9", "Zone 2.10", "zone 10"];
        foreach (var name in names)
        {
            await Topics.TryAddAsync(new(name, name), Cancellation);
        }

        Assert.Equal(names, (await Topics.ListAsync(Cancellation)).Select(topic => topic.Name));
        Assert.Equal(names, (await Topics.ListWithCountsAsync(Cancellation)).Select(topic => topic.Name));
    }

    [Fact]
    public async Task Broadcast_WhenItsTopicIsRenamed_KeepsTheOldNameEverywhere()
    {
        var device = await SubscribeAsync("1", "crews");
        var queue = Assert.Single(await QueueAsync(await AddMessageAsync("crews"), limit: 10));

        await Topics.TryRenameAsync(new("crews", "Umpires"), Cancellation);

        var due = await Deliveries.ReadDueDeliveriesAsync(
            queue,
            DeliveryPriority.Broadcast,
            Sample.Noon,
            10,
            Cancellation
        );
        Assert.Equal(new PublicTopic("crews", "crews"), Assert.Single(due).Topic);
        Assert.Equal("crews", (await ReportAsync()).Message.TopicName);
        Assert.Equal("crews", Assert.Single(await Devices.ListNewsAsync(device, Sample.Noon, Cancellation)).TopicName);
    }

    [Fact]
    public async Task Withdraw_HidesAMessageFromSubscribers_ButNotFromStaff()
    {
        var device = await SubscribeAsync("1", "crews");
        await AddMessageAsync("crews");

        Assert.True(await Messages.TryWithdrawAsync(PushHistory.GetMessageReference("m"), Cancellation));

        Assert.Empty(await Devices.ListNewsAsync(device, Sample.Noon, Cancellation));
        Assert.True((await ReportAsync()).Message.Withdrawn);
    }

    [Fact]
    public async Task Group_NamedLikeATopic_HasNoneOfItsDevices()
    {
        await SubscribeAsync("1", "crews");

        Assert.Equal(0, await Storage.GetService<PushDirectory>().CountGroupDevicesAsync("crews", Cancellation));
    }

    private async Task<string> SubscribeAsync(string name, string topic)
    {
        var endpoint = $"https://push.example.org/{name}";
        await Topics.TryAddAsync(new(topic, topic), Cancellation);
        Assert.True(
            await Devices.TrySaveAsync(
                new(endpoint, [4], [1], Expires: null),
                [topic],
                networkGroup: 0,
                Sample.Noon,
                Cancellation
            )
        );
        return PublicDeviceStore.GetId(endpoint, [1]);
    }

    private ValueTask<StoredMessage> AddMessageAsync(string audience) =>
        Messages.AddAsync(
            Sample.CreateMessage("m") with
            {
                Audience = audience,
                Author = new("tom", "Tom"),
                Content = "{}"u8.ToArray(),
            },
            [],
            Cancellation
        );

    private ValueTask<ImmutableArray<PushQueueKey>> QueueAsync(StoredMessage message, int limit) =>
        Broadcasts.QueueNextBatchAsync(message, Sample.Noon.AddDays(1), limit, Cancellation);

    private async Task<MessageReport> ReportAsync() =>
        (await Storage.GetService<PushHistory>().FindMessageAsync(PushHistory.GetMessageReference("m"), Cancellation))!;
}
