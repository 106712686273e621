using Actors.Notifications.Tests.Stores;

namespace Actors.Notifications.Tests.Grains;

public sealed class BroadcastTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Series_AfterAnOutage_SendsOnlyTheDateThatIsStillRelevant_AlsoToANewMember()
    {
        await using var world = await NotificationWorld.StartAsync();
        var subscription = new PushSubscription($"{world.PushServiceUrl}/public", [4], [1], Expires: null);
        await world
            .Cluster.Services.GetRequiredService<PublicDeviceStore>()
            .TrySaveAsync(subscription, [], networkGroup: 0, world.Now, Cancellation);
        var content = NotificationContentCodec.Decode(
            """{"origin":"town","summary":"Bin","body":"","ttl":86400}"""u8.ToArray()
        );
        TimeWindow[] dates =
        [
            new(world.Now.AddHours(1), world.Now.AddHours(2)),
            new(world.Now.AddHours(3), world.Now.AddHours(9)),
        ];
        var schedule = world.Cluster.Services.GetRequiredService<MessageSchedule>();
        await schedule.AddDatesAsync(
            "all",
            "a",
            new([1], content, User: null, [], Group: null, SendMessage.Everyone),
            SamplePlan.For(dates),
            Cancellation
        );
        await schedule.AddDatesAsync(
            "group",
            "b",
            new([1], content, User: null, [], "north"),
            SamplePlan.For(dates),
            Cancellation
        );
        world.Cluster.Clock.Advance(TimeSpan.FromSeconds(1));
        await world.SubscribeNewDeviceAsync("ada");
        await world.Cluster.Grains.GetGroupGrain("north").AddMembersAsync(["ada"]);

        await world.Cluster.StopAsync();
        world.Cluster.Clock.Advance(TimeSpan.FromHours(4));
        await world.Cluster.StartAgainAsync();

        var history = world.Cluster.Services.GetRequiredService<PushHistory>();
        await world.AdvanceUntilAsync(
            async () => (await ListAsync()).All(date => date.Status is not PushMessageStatus.Sending),
            TimeSpan.FromMilliseconds(200)
        );
        Assert.Equal(
            [(false, 1L), (false, 2L), (true, 0L), (true, 0L)],
            (await ListAsync()).Select(date => (date.Expired, date.Reached)).Order()
        );
        Assert.Equal(3, world.Sender.AcceptedTitles.Count);
        Assert.Equal(0, (await ListAsync()).Sum(date => date.Undelivered));

        async Task<IReadOnlyList<ListedMessage>> ListAsync() =>
            (await history.ListMessagesAsync(new(), Cancellation)).Items;
    }

    [Fact]
    public async Task Broadcast_WhileItsRequestsHang_IsOvertakenByOtherMessagesAndCanBeStopped()
    {
        const int PublicDevices = 600;
        await using var world = await NotificationWorld.StartAsync();
        var services = world.Cluster.Services;
        var devices = services.GetRequiredService<PublicDeviceStore>();
        for (var number = 0; number < PublicDevices; number++)
        {
            var endpoint = $"{world.PushServiceUrl}/public/{number}";
            await devices.TrySaveAsync(
                new(endpoint, [4], [1], Expires: null),
                [],
                networkGroup: 0,
                world.Now,
                Cancellation
            );
        }

        await world.SubscribeNewDeviceAsync("ada");
        var release = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        world.Sender.Hold = message =>
            message.Urgency is "low" ? release.Task.WaitAsync(Cancellation) : Task.CompletedTask;
        var content = NotificationContentCodec.Decode(
            """{"origin":"town","summary":"News","body":"","ttl":86400,"urgency":1}"""u8.ToArray()
        );
        var broadcast = world.Cluster.Grains.GetMessageGrain("news");
        var step = TimeSpan.FromMilliseconds(10);
        await broadcast.SendAsync(new([1], content, User: null, [], Group: null, SendMessage.Everyone));
        await world.AdvanceUntilAsync(async () => (await broadcast.GetAsync())!.IsDone, step);

        await world.SendAsync("ada", "Personal");
        await world.AdvanceUntilAcceptedAsync(step, "Personal");
        var listed = content with { Summary = "Listed", Urgency = Urgency.Normal };
        await world
            .Cluster.Grains.GetMessageGrain("listed")
            .SendAsync(new([1], listed, User: null, ["ada"], Group: null));
        await world.AdvanceUntilAcceptedAsync(step, "Personal", "Listed");

        var reference = PushHistory.GetMessageReference("news");
        var queues = await services.GetRequiredService<MessageStore>().StopAsync(reference, world.Now, Cancellation);
        await Task.WhenAll(queues.Select(queue => world.Cluster.Grains.GetPushQueueGrain(queue).ReloadAsync()));
        release.SetResult();
        await world.AdvanceUntilAsync(
            async () => (await broadcast.GetAsync())!.Counts.All(count => count.State >= DeliveryState.Sent),
            step
        );

        var report = await services.GetRequiredService<PushHistory>().FindMessageAsync(reference, Cancellation);
        Assert.Equal(world.Sender.AcceptedTitles.Count(title => title is "News"), report!.Sent);
        Assert.InRange(report.Sent, 1, 48);
        Assert.Equal(PublicDevices + 1, report.Sent + report.Undelivered);
    }
}
