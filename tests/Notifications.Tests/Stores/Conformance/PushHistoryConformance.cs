namespace Actors.Notifications.Tests.Stores;

public abstract class PushHistoryConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    [Fact]
    public async Task Message_IsListedWithOutcomesAndRecipients()
    {
        var (history, notifications, deliveries) = (
            Storage.GetService<PushHistory>(),
            Storage.GetService<NotificationStore>(),
            Storage.GetService<DeliveryQueueStore>()
        );
        var content = """{"origin":"school","summary":"École fermée","body":""}"""u8.ToArray();
        var searchKey = PushHistory.GetSearchKey(NotificationContentCodec.Decode(content));
        await Storage.GetService<GroupStore>().AddAsync("parents", ["ada", "lin"], Sample.Noon, Cancellation);
        await Storage
            .GetService<MessageStore>()
            .AddAsync(
                Sample.CreateMessage("m", group: "parents") with
                {
                    Content = content,
                    SearchKey = searchKey,
                },
                [],
                Cancellation
            );
        (DeliveryState State, int Status, PushFate Fate)[] cases =
        [
            (DeliveryState.Sent, 201, PushFate.Shown),
            (DeliveryState.Sent, 201, PushFate.Sent),
            (DeliveryState.Gone, 410, PushFate.Unsubscribed),
            (DeliveryState.Retrying, 503, PushFate.Retrying),
            (DeliveryState.Retrying, 403, PushFate.KeysRefused),
            (DeliveryState.Expired, 0, PushFate.Expired),
        ];
        var sent = cases.Select(testCase => Sample.CreateDelivery("m", $"{testCase.Fate}")).ToImmutableArray();
        var devices = cases.Select(testCase => new NotifiedDevice($"{testCase.Fate}", "Phone")).ToList();
        await notifications.AddAsync(
            Sample.CreateNotification("ada", "m") with
            {
                Devices = devices,
            },
            sent,
            Cancellation
        );
        await notifications.AddAsync(
            new("lin", "m.lin", "m", Sample.Noon, ValidTo: null, [new("d", "Phone", PushFate.DeviceOff)]),
            [],
            Cancellation
        );
        await deliveries.StoreResultsAsync(
            [
                .. sent.Zip(cases, (delivery, testCase) =>
                    Sample.CreateResult(delivery, testCase.State, testCase.Status, 1)
                ),
            ],
            Cancellation
        );
        await Storage.GetService<DeviceDeliveryStore>().MarkShownAsync("ada", "m", "Shown", Sample.Noon, Cancellation);
        await Storage
            .GetService<EndpointOwnerStore>()
            .SetEndpointOwnerAsync("ada", "Sent", "https://push.example.org/1", Cancellation);

        var message = Assert.Single(
            (await history.ListMessagesAsync(new("ecole PARENTS", "summary"), Cancellation)).Items
        );

        Assert.Equal(
            new MessageReport(message, 2, 2, 2),
            await history.FindMessageAsync(message.Reference, Cancellation)
        );
        var received = Assert.Single((await history.ListUserMessagesAsync("ada", new("fermee"), Cancellation)).Items);
        Assert.Equal(
            cases.Select(testCase => testCase.Fate).Order(),
            received.Devices.Select(device => device.Fate).Order()
        );
        var missed = Assert.Single(
            (await history.ListRecipientsAsync(message.Reference, undelivered: true, new(), Cancellation)).Items
        );
        Assert.Equal([new DevicePushOutcome("Phone", PushFate.DeviceOff)], missed.Devices);
        await Storage
            .GetService<Tables>()
            .WriteAsync("UPDATE notification SET mark = 1", parameters: null, Cancellation);
        Assert.Empty(
            (await history.ListRecipientsAsync(message.Reference, undelivered: true, new(), Cancellation)).Items
        );
        Assert.Equal(
            message,
            Assert.Single(await history.ListScheduledMessagesAsync("lin", Sample.Noon.AddHours(-1), Cancellation))
        );
        var directory = Storage.GetService<PushDirectory>();
        Assert.Equal([new ListedUser("ada", 1)], (await directory.ListUsersAsync(new("AD"), Cancellation)).Items);
        Assert.Equal(
            [new ListedGroup("parents", 2)],
            (await directory.ListGroupsAsync(new(Limit: 1), Cancellation)).Items
        );
        Assert.Equal(
            [Assert.Single(await directory.ListUserGroupsAsync("lin", Cancellation))],
            (await directory.ListMembersAsync("parents", new("li", "added"), Cancellation)).Items
        );
    }

    [Fact]
    public async Task ListMessages_WithAScheduledMessage_CanOrderByTheSendingTime()
    {
        var history = Storage.GetService<PushHistory>();
        await AddAsync(Sample.CreateMessage("scheduled") with { Due = Sample.Noon.AddHours(1) });
        await AddAsync(Sample.CreateMessage("immediate", minutes: 5));

        Assert.Equal(["immediate", "scheduled"], await ListAsync(new()));
        Assert.Equal(["scheduled", "immediate"], await ListAsync(new(Sort: "due", Descending: true)));
        Assert.Equal(["scheduled", "immediate"], await ListAsync(new(Sort: "created")));

        async Task AddAsync(StoredMessage message)
        {
            var content = Encoding.UTF8.GetBytes($$"""{"origin":"school","summary":"{{message.Id}}","body":""}""");
            await Storage.GetService<MessageStore>().AddAsync(message with { Content = content }, [], Cancellation);
        }

        async Task<IEnumerable<string>> ListAsync(ListQuery query) =>
            (await history.ListMessagesAsync(query, Cancellation)).Items.Select(message => message.Summary);
    }
}
