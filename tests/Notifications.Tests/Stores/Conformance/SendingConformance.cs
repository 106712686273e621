namespace Actors.Notifications.Tests.Stores;

/// <summary>Tests which version of a message is sent, and to whom.</summary>
public abstract class SendingConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private MessageStore Messages => Storage.GetService<MessageStore>();
    private ScheduledMessageStore Scheduled => Storage.GetService<ScheduledMessageStore>();
    private NotificationStore Notifications => Storage.GetService<NotificationStore>();
    private DateTimeOffset Now => Storage.GetService<TimeProvider>().GetUtcNow();

    [Theory]
    [InlineData("older", "newer")]
    [InlineData("newer", "older")]
    public async Task ReadDue_TwoMessagesWithOneTopic_ReplacesTheOlderInEitherOrder(string first, string second)
    {
        await QueueAsync(first, "permit", "phone");
        await QueueAsync(second, "permit", "phone");

        Assert.Equal(["older phone"], await ListReplacedAsync());
    }

    [Fact]
    public async Task ReadDue_NewerMessageHasAnotherDeviceOrTopicOrIsStopped_ReplacesNothing()
    {
        await QueueAsync("older", "permit", "phone");
        await QueueAsync("elsewhere", "permit", "laptop");
        await QueueAsync("other", "library", "phone");
        await QueueAsync("none", topic: null, "phone");
        await QueueAsync("stopped", "permit", "phone");
        await Messages.StopAsync(PushHistory.GetMessageReference("stopped"), Sample.Noon, Cancellation);

        Assert.Empty(await ListReplacedAsync());
    }

    [Fact]
    public async Task Replace_BeforeTheStart_ChangesTheRecipients_AndAfterItOnlyRepeats()
    {
        var first = CreateCommand(1, Now.AddDays(1), "ada", "lin");
        var second = CreateCommand(2, from: null, "grace");
        await Messages.AddAsync(StoredMessage.Create("m", first, Now), first.Users, Cancellation);

        Assert.True(await Scheduled.TryReplaceAsync("m", second, Cancellation));
        var started = await Messages.TryStartAsync("m", Now, Cancellation);

        Assert.True(started!.IsScheduled);
        Assert.True(await Scheduled.TryReplaceAsync("m", second, Cancellation));
        Assert.False(await Scheduled.TryReplaceAsync("m", first, Cancellation));
        Assert.False(await Scheduled.TryCancelAsync("m", Cancellation));
        Assert.Equal("grace", Assert.Single(await Messages.ListRecipientsAsync("m", 0, 10, Cancellation)));
    }

    [Fact]
    public async Task Cancel_OfAMessageThatIsDueButHasNotStarted_KeepsItFromStarting()
    {
        var command = CreateCommand(1, Now.AddMinutes(-1), "ada");
        await Messages.AddAsync(StoredMessage.Create("m", command, Now.AddDays(-1)), command.Users, Cancellation);

        Assert.True(await Scheduled.TryCancelAsync("m", Cancellation));
        Assert.True(await Scheduled.TryCancelAsync("m", Cancellation));

        Assert.Null(await Messages.TryStartAsync("m", Now, Cancellation));
        Assert.False(await Scheduled.TryReplaceAsync("m", command, Cancellation));
    }

    [Fact]
    public async Task ListUsers_ForEveryone_PagesThroughTheUsersWithoutADevice()
    {
        var broadcasts = Storage.GetService<BroadcastStore>();
        await Storage.GetService<GroupStore>().AddAsync("north", ["ada", "lin"], Sample.Noon, Cancellation);
        foreach (var user in (string[])["ada", "grace", $"{ReservedUserIds.Prefix}1"])
        {
            await Storage.GetService<PushUserStore>().RecordActivityAsync(user, Sample.Noon, Cancellation);
        }

        Assert.Equal(["ada", "grace"], await broadcasts.ListUsersAsync(after: null, 2, Cancellation));
        Assert.Equal("lin", Assert.Single(await broadcasts.ListUsersAsync("grace", 2, Cancellation)));
    }

    [Fact]
    public async Task CatchUp_ForAnUnknownUser_AddsTheValidMessagesToEveryoneOnce_UntilTheyAreDeleted()
    {
        var everyone = Storage.GetService<EveryoneInbox>();
        var message = Sample.CreateMessage("flood", done: true) with { Audience = SendMessage.Everyone };
        StoredMessage[] messages =
        [
            message,
            message with
            {
                Id = "expired",
                ValidTo = Sample.Noon.AddMinutes(1),
            },
            message with
            {
                Id = "withdrawn",
            },
            message with
            {
                Id = "topic",
                Audience = "roads",
            },
            Sample.CreateMessage("unsent") with
            {
                Audience = SendMessage.Everyone,
            },
        ];
        foreach (var stored in messages)
        {
            await Messages.AddAsync(stored, [], Cancellation);
        }

        await Messages.TryWithdrawAsync(PushHistory.GetMessageReference("withdrawn"), Cancellation);

        await everyone.CatchUpAsync("ada", Cancellation);
        await everyone.CatchUpAsync("ada", Cancellation);

        Assert.Equal("flood", Assert.Single(await ListNotifiedAsync()));
        Assert.Equal(1, (await Messages.ReadAsync("flood", Cancellation))!.Progress.Notified);
        await Messages.DeleteOldAsync(Sample.Noon.AddDays(1), 10, Cancellation);
        Assert.Empty(await ListNotifiedAsync());

        ValueTask<ImmutableArray<string>> ListNotifiedAsync() =>
            Storage
                .GetService<Tables>()
                .ListAsync<string>("SELECT message FROM notification", parameters: null, Cancellation);
    }

    private static SendMessage CreateCommand(byte fingerprint, DateTimeOffset? from, params string[] users)
    {
        var content = NotificationContentCodec.Decode("""{"origin":"town","summary":"Bins","body":""}"""u8.ToArray());
        return new([fingerprint], content with { ValidFrom = from }, User: null, [.. users], Group: null);
    }

    private async Task QueueAsync(string id, string? topic, string device)
    {
        var message = Sample.CreateMessage(id, minutes: id is "older" ? -1 : 0) with { Topic = topic };
        await Messages.AddAsync(message, [], Cancellation);
        await Notifications.AddAsync(
            Sample.CreateNotification("ada", id),
            [Sample.CreateDelivery(id, device)],
            Cancellation
        );
    }

    private async Task<List<string>> ListReplacedAsync()
    {
        var due = await Storage
            .GetService<DeliveryQueueStore>()
            .ReadDueDeliveriesAsync(Sample.DefaultQueueKey, DeliveryPriority.Direct, Sample.Noon, 10, Cancellation);
        Assert.NotEmpty(due);
        return
        [
            .. due.Where(push => push.IsReplaced).Select(push => $"{push.Delivery.Message} {push.Delivery.Device}"),
        ];
    }
}
