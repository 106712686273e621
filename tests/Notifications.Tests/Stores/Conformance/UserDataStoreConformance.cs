namespace Actors.Notifications.Tests.Stores;

public abstract class UserDataStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private UserDataStore Data => Storage.GetService<UserDataStore>();

    private MessageStore Messages => Storage.GetService<MessageStore>();

    private GroupStore Groups => Storage.GetService<GroupStore>();

    private PushUserStore Users => Storage.GetService<PushUserStore>();

    [Fact]
    public async Task Erase_UserInEveryTable_LeavesOnlyTheOtherUsers()
    {
        await Users.RecordActivityAsync("zoé", Sample.Noon, Cancellation);
        await Groups.AddAsync("g", ["zoé", "lin"], Sample.Noon, Cancellation);
        await Storage.GetService<EndpointOwnerStore>().SetEndpointOwnerAsync("zoé", "d", "https://e", Cancellation);
        await Messages.AddAsync(Sample.CreateMessage("direct", user: "zoé", total: 1), [], Cancellation);
        await Messages.AddAsync(Sample.CreateMessage("alone", total: 1), ["zoé"], Cancellation);
        await Messages.AddAsync(Sample.CreateMessage("shared", total: 3), ["a", "zoé", ","], Cancellation);
        await Messages.AddAsync(Sample.CreateMessage("group", group: "g"), [], Cancellation);
        await Messages.SaveProgressAsync("group", new(2, "zoé", IsDone: false), Cancellation);
        await Storage
            .GetService<NotificationStore>()
            .AddAsync(
                Sample.CreateNotification("zoé", "direct"),
                [Sample.CreateDelivery("direct", "d", "zoé")],
                Cancellation
            );
        Assert.True(await Data.ExistsAsync("zoé", Cancellation));
        var direct = await Data.ReadDirectMessagesAsync(TextFilter.None, Cancellation).ToListAsync(Cancellation);
        Assert.Equal(["direct", "alone"], direct.Select(message => message.Id));
        Assert.All(direct, message => Assert.Equal("zoé", message.FindRecipient()));
        Assert.Single(await Data.ListGroupsAsync("zoé", 10, Cancellation));
        Assert.Single(await Data.ListNotificationsAsync("zoé", 10, Cancellation));
        Assert.Single(await Data.ListDeliveriesAsync("zoé", 10, Cancellation));
        Assert.Equal(3, (await Data.ListScheduledMessagesAsync("zoé", 10, Cancellation)).Length);

        // The message to the group needs the user's ID until it has moved on.
        Assert.False(await Data.RemoveRecipientAsync("zoé", Cancellation));
        await Messages.SaveProgressAsync("group", new(2, Last: null, IsDone: true), Cancellation);
        Assert.True(await Data.RemoveRecipientAsync("zoé", Cancellation));
        await Data.CancelDeliveriesAsync("zoé", Cancellation);
        Assert.Equal(Sample.DefaultQueueKey, Assert.Single(await Data.ListQueuesAsync("zoé", Cancellation)));
        Assert.True(await Data.DeleteNotificationBatchAsync("zoé", Cancellation));
        await Users.DeleteAsync("zoé", Cancellation);

        Assert.False(await Data.ExistsAsync("zoé", Cancellation));
        Assert.Equal(["lin", "a", ","], await Data.ListUsersAsync(Cancellation).ToListAsync(Cancellation));
        Assert.Equal(["a", "", ","], await Messages.ListRecipientsAsync("shared", 0, 10, Cancellation));
        Assert.Null(await Messages.ReadAsync("direct", Cancellation));
        Assert.Null(await Messages.ReadAsync("alone", Cancellation));
    }

    [Fact]
    public async Task RemoveRecipient_LastOfALongList_DeletesTheMessage()
    {
        ImmutableArray<string> users = ["ada", .. Enumerable.Repeat(UserDataStore.ErasedRecipient, 999), "lin"];
        await Messages.AddAsync(Sample.CreateMessage("long", total: users.Length), users, Cancellation);

        Assert.True(await Data.RemoveRecipientAsync("ada", Cancellation));
        Assert.NotNull(await Messages.ReadAsync("long", Cancellation));

        Assert.True(await Data.RemoveRecipientAsync("lin", Cancellation));
        Assert.Null(await Messages.ReadAsync("long", Cancellation));
    }

    [Fact]
    public async Task Retention_AfterTheCutoff_SparesActiveUsersRenewedMembersAndLateMessages()
    {
        var cutoff = Sample.Noon.AddDays(10);
        var later = Sample.Noon.AddDays(20);
        await Users.RecordActivityAsync("idle", Sample.Noon, Cancellation);
        await Users.RecordActivityAsync("active", Sample.Noon, Cancellation);
        await Users.RecordActivityAsync("active", later, Cancellation);
        await Groups.AddAsync("g", ["idle", "active", "renewed", "stranger"], Sample.Noon, Cancellation);
        await Groups.AddAsync("g", ["renewed"], later, Cancellation);
        await Messages.AddAsync(Sample.CreateMessage("late", done: true) with { Due = later }, [], Cancellation);

        Assert.Equal(2, await Groups.DeleteUnusedAsync(cutoff, 10, Cancellation));
        Assert.Equal(0, await Messages.DeleteOldAsync(cutoff, 10, Cancellation));

        Assert.Equal(["active", "renewed"], await Groups.ListAsync("g", after: null, Sample.Noon, 10, Cancellation));
        var idle = Assert.Single(await Users.ListInactiveAsync(cutoff, after: null, Cancellation));
        Assert.Equal(new UserActivity("idle", Sample.Noon), idle);
        Assert.Empty(await Users.ListInactiveAsync(cutoff, idle, Cancellation));
        Assert.Equal(later, await Users.FindLastActivityAsync("active", Cancellation));
    }
}
