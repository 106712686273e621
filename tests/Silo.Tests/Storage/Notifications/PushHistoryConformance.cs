namespace Actors.Silo.Tests.Storage.Notifications;

public abstract class PushHistoryConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    [Fact]
    public async Task Message_FromAnEarlierVersion_IsListedWithOutcomesAndRecipients()
    {
        var (history, notifications, deliveries) = (
            Storage.Service<PushHistory>(),
            Storage.Service<NotificationStore>(),
            Storage.Service<DeliveryStore>()
        );
        var content = """{"origin":"school","summary":"École fermée","body":""}"""u8.ToArray();
        await Storage.Service<GroupStore>().AddAsync("parents", ["ada", "lin"], Sample.Noon, Cancel);
        await Storage
            .Service<MessageStore>()
            .AddAsync(Sample.CreateMessage("m", group: "parents") with { Content = content }, [], Cancel);
        await Storage
            .Service<Tables>()
            .WriteAsync("UPDATE push_message SET reference = NULL, search_key = NULL", parameters: null, Cancel);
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
        await notifications.AddAsync(Sample.CreateNotification("ada", "m"), sent, Cancel);
        await notifications.AddAsync(
            new("lin", "m.lin", "m", Sample.Noon, ValidTo: null, [new("d", "Phone", PushFate.DeviceOff)]),
            [],
            Cancel
        );
        await deliveries.StoreResultsAsync(
            [
                .. sent.Zip(cases, (delivery, testCase) =>
                    Sample.CreateResult(delivery, testCase.State, testCase.Status, 1)
                ),
            ],
            Cancel
        );
        await deliveries.MarkShownAsync("m", "Shown", Sample.Noon, Cancel);
        await deliveries.ClaimEndpointAsync("ada", "Sent", "https://push.example.org/1", Cancel);

        var message = Assert.Single((await history.ListMessagesAsync(new("ecole PARENTS", "summary"), Cancel)).Items);

        Assert.Equal(new MessageReport(message, 2, 2, 2), await history.FindAsync(message.Reference, Cancel));
        var received = Assert.Single((await history.ListUserMessagesAsync("ada", new("fermee"), Cancel)).Items);
        Assert.Equal(
            cases.Select(testCase => testCase.Fate).Order(),
            received.Devices.Select(device => device.Fate).Order()
        );
        var missed = Assert.Single(
            (await history.ListRecipientsAsync(message.Reference, undelivered: true, new(), Cancel)).Items
        );
        Assert.Equal([new DevicePushOutcome("Phone", PushFate.DeviceOff)], missed.Devices);
        await Storage.Service<Tables>().WriteAsync("UPDATE notification SET mark = 1", parameters: null, Cancel);
        Assert.Empty((await history.ListRecipientsAsync(message.Reference, undelivered: true, new(), Cancel)).Items);
        Assert.Equal(message, Assert.Single(await history.ListScheduledAsync("lin", Sample.Noon.AddHours(-1), Cancel)));
        Assert.Equal([new ListedUser("ada", 1)], (await history.ListUsersAsync(new("AD"), Cancel)).Items);
        Assert.Equal([new ListedGroup("parents", 2)], (await history.ListGroupsAsync(new(Limit: 1), Cancel)).Items);
        Assert.Equal(
            [Assert.Single(await history.ListUserGroupsAsync("lin", Cancel))],
            (await history.ListMembersAsync("parents", new("li", "added"), Cancel)).Items
        );
    }
}
