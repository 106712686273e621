using Actors.Webhooks;

namespace Actors.Notifications.Tests.Grains;

/// <summary>Tests the timing of sending, retrying and expiring notifications.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class DeliveryTimeTests(SharedCluster cluster)
{
    /// <summary>
    /// How far the fake clock advances each time a test checks its condition. A slow machine checks many times, so a
    /// larger step could make the message expire before it is sent.
    /// </summary>
    private static readonly TimeSpan s_smallClockStep = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan s_oneSecond = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_oneMinute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task Delivery_StoppedWhileItIsRetried_IsNotReportedAsFailed()
    {
        var cancellation = TestContext.Current.CancellationToken;
        await using var world = await NotificationWorld.StartAsync();
        var services = world.Cluster.Services;
        await services
            .GetRequiredService<WebhookStore>()
            .AddAsync(new("sms", "SMS", "", "message.failed", "", "", ""), cancellation);
        world.Sender.Respond = _ => ScriptedPushSender.NoResponse;
        await world.SubscribeNewDeviceAsync("ada");
        var id = await world.SendAsync("ada", "False alert");
        await AdvanceUntilAsync(DeliveryState.Retrying);

        await services
            .GetRequiredService<MessageStore>()
            .StopAsync(PushHistory.GetMessageReference(id), world.Now, cancellation);
        await AdvanceUntilAsync(DeliveryState.Expired);

        Assert.Empty(await services.GetRequiredService<WebhookQueue>().ReadWaitingAsync("sms", 9, cancellation));

        Task AdvanceUntilAsync(DeliveryState state) =>
            world.AdvanceUntilAsync(
                async () => await world.GetDeliveriesAsync(id) is [var only] && only.State == state,
                s_oneSecond
            );
    }

    [Fact]
    public async Task Delivery_PushServiceNeverResponds_IsRetriedWithBackoffForADay()
    {
        await using var world = cluster.CreateWorld();
        world.Sender.Respond = _ => ScriptedPushSender.NoResponse;
        await world.SubscribeNewDeviceAsync("ada");
        var started = world.Now;

        var id = await world.SendAsync("ada", "Ready");
        // Advance in small steps to measure the first retry delays. After that, jump straight to each retry.
        await world.AdvanceUntilAsync(() => Task.FromResult(world.Sender.Attempts.Count >= 5), s_oneSecond * 2.5);
        await world.AdvanceUntilAsync(JumpToRetryAsync, s_oneSecond);

        var times = world.Sender.Attempts.Select(sent => sent.At - started).ToList();
        var waits = times.Zip(times.Skip(1), (one, next) => next - one).ToList();
        Assert.True(times[^1] < TimeSpan.FromHours(24), $"{times[^1]}");
        Assert.All(waits.Take(4).Zip([7.5, 15, 30, 60]), wait =>
            Assert.True(wait.First >= TimeSpan.FromSeconds(wait.Second), $"{wait}")
        );
        Assert.True(times[^1] > TimeSpan.FromHours(22), $"{times[^1]}");
        Assert.InRange(times.Count, 24, 60);

        async Task<bool> JumpToRetryAsync()
        {
            var queue = new PushQueueKey(world.PushServiceUrl, DeliveryRules.GetPartition(world.GetUserId("ada")));
            var due = await world
                .Cluster.Services.GetRequiredService<DeliveryQueueStore>()
                .GetNextDueTimeAsync(queue, TestContext.Current.CancellationToken);
            if (due > world.Now)
            {
                world.Cluster.Clock.SetUtcNow(due.Value);
            }

            return await world.GetDeliveriesAsync(id) is [{ State: DeliveryState.Expired }];
        }
    }

    [Fact]
    public async Task Message_WithAShortLifetime_ExpiresEarly()
    {
        await using var world = cluster.CreateWorld();
        world.Sender.Respond = _ => ScriptedPushSender.NoResponse;
        await world.SubscribeNewDeviceAsync("ada");
        var started = world.Now;

        var withTtl = await world.SendAsync("ada", "Ten minutes", content => content with { Ttl = 600 });
        var withValidTo = await world.SendAsync("ada", "Until half past", content =>
            content with
            {
                ValidTo = started.AddMinutes(30),
            }
        );
        // With large steps, the messages could expire before a slow machine has made the first attempt.
        await world.AdvanceUntilAsync(() => IsRetryingAsync(world, withTtl), s_smallClockStep);
        await world.AdvanceUntilAsync(() => IsRetryingAsync(world, withValidTo), s_smallClockStep);
        await world.AdvanceUntilAsync(
            async () => (await world.GetDeliveriesAsync(withValidTo)) is [{ State: DeliveryState.Expired }],
            s_oneSecond * 10
        );

        Assert.Equal(DeliveryState.Expired, (await world.GetDeliveriesAsync(withTtl))[0].State);
        Assert.NotEmpty(world.Sender.Attempts);
        Assert.DoesNotContain(world.Sender.Attempts, sent => sent.At - started > s_oneMinute * 30);
    }

    [Fact]
    public async Task RetryAfter_ForOneDevice_DelaysOnlyThatDevice()
    {
        await using var world = cluster.CreateWorld();
        world.Sender.Respond = message =>
            message.Endpoint.AbsolutePath is "/1"
                ? new PushResponse(PushAnswerKind.Retry, 429, TimeSpan.FromHours(20))
                : ScriptedPushSender.Success;
        await world.SubscribeNewDeviceAsync("ada");
        var first = await world.SendAsync("ada", "First");
        await world.AdvanceUntilAsync(() => IsRetryingAsync(world, first), s_smallClockStep);
        var started = world.Now;

        await world.SubscribeNewDeviceAsync("ada");
        await world.SendAsync("ada", "Second");
        await world.AdvanceUntilAcceptedAsync(s_oneSecond, "Second");

        Assert.InRange(world.Sender.Attempts.Last().At, started, started.AddHours(19));
        Assert.Single(world.Sender.Attempts, sent => sent.Message.Endpoint.AbsolutePath is "/1");
    }

    [Fact]
    public async Task RetryAfter_ForTwoDevices_PausesAllDeliveriesToThatPushService_ButNotToOthers()
    {
        await using var world = await NotificationWorld.StartAsync(siloCount: 2);
        var isBusy = true;
        world.Sender.Respond = message =>
            isBusy && message.Endpoint.Host == "push.example.org"
                ? new PushResponse(PushAnswerKind.Retry, 429, TimeSpan.FromMinutes(20), Detail: null)
                : ScriptedPushSender.Success;
        await world.SubscribeNewDeviceAsync("ada");
        await world.SubscribeNewDeviceAsync("ada");
        var first = await world.SendAsync("ada", "First");
        // Wait until the queue has handled the 429 responses and paused the push service. Checking Sender.Attempts is
        // not enough, because an attempt appears there before its response is handled.
        await world.AdvanceUntilAsync(
            async () =>
                await world.GetDeliveriesAsync(first)
                    is [{ State: DeliveryState.Retrying }, { State: DeliveryState.Retrying }],
            s_smallClockStep
        );
        isBusy = false;
        var firstAttemptAt = world.Sender.Attempts.First().At;

        // Twenty users are enough to cover all eight queue partitions. Grace, below, uses another push service.
        var users = Enumerable.Range(0, 20).Select(i => $"user-{i}").ToList();
        foreach (var user in users)
        {
            await world.SubscribeNewDeviceAsync(user);
            await world.SendAsync(user, "Then");
        }

        await world.SubscribeNewDeviceAsync("grace", "https://other.example.org");
        await world.SendAsync("grace", "Other");
        await world.AdvanceUntilAcceptedAsync(s_smallClockStep, "Other");
        // Skip most of the pause. A message that is sent too early still has the last minutes to appear.
        world.Cluster.Clock.Advance(s_oneMinute * 17);
        await world.AdvanceUntilAsync(
            () => Task.FromResult(world.Sender.AcceptedTitles.Count == users.Count + 3),
            s_oneSecond * 5
        );

        Assert.All(
            world.Sender.Attempts.Skip(2).Where(sent => sent.Message.Endpoint.Host == "push.example.org"),
            sent => Assert.True(sent.At - firstAttemptAt >= TimeSpan.FromMinutes(20), $"{sent.At - firstAttemptAt}")
        );
    }

    [Fact]
    public async Task PushService_Recovers_AllQueuePartitionsResumeImmediately()
    {
        await using var world = await NotificationWorld.StartAsync(siloCount: 2);
        world.Sender.Respond = _ => ScriptedPushSender.NoResponse;
        var users = Enumerable.Range(0, 200).Select(i => $"user-{i}").ToList();
        await Task.WhenAll(users.Select(user => world.SubscribeNewDeviceAsync(user)));
        await Task.WhenAll(users.Select(user => world.SendAsync(user, "Ready")));

        await world.AdvanceUntilAsync(() => Task.FromResult(!world.Sender.Attempts.IsEmpty), s_oneSecond / 2);
        var started = world.Now;
        await world.AdvanceUntilAsync(() => Task.FromResult(world.Now - started > s_oneMinute * 10), s_oneSecond * 2.5);
        var failedAttempts = world.Sender.Attempts.Count;
        Assert.True(failedAttempts < users.Count * 4, $"{failedAttempts} failed attempts");
        world.Sender.Respond = _ => ScriptedPushSender.Success;
        await world.AdvanceUntilAsync(() => Task.FromResult(!world.Sender.AcceptedTitles.IsEmpty), s_oneSecond / 2);

        // Stop the clock, so that no retry becomes due. The remaining messages can then be sent only if the first
        // successful delivery has resumed every queue partition.
        await world.AdvanceUntilAsync(
            () => Task.FromResult(world.Sender.AcceptedTitles.Count >= users.Count / 2),
            TimeSpan.Zero
        );
        await world.AdvanceUntilAsync(
            () => Task.FromResult(world.Sender.AcceptedTitles.Count == users.Count),
            s_oneSecond * 10
        );
    }

    [Fact]
    public async Task QuietHours_DeferNonUrgentMessagesUntilTheyEnd()
    {
        await using var world = cluster.CreateWorld();
        await world.SubscribeNewDeviceAsync("ada");
        // It is 9:00 in Paris.
        await world
            .GetUserGrain("ada")
            .SetPreferencesAsync(new PushPreferences([], new QuietHours(From: 8 * 60, To: 10 * 60, "Europe/Paris")));
        var started = world.Now;

        await world.SendAsync("ada", "Calm");
        await world.SendAsync("ada", "Urgent", content => content with { Urgency = Urgency.High });
        await world.AdvanceUntilAcceptedAsync(s_smallClockStep, "Urgent");
        await world.AdvanceUntilAsync(() => Task.FromResult(world.Now - started >= s_oneMinute * 58), s_oneMinute);
        await world.AdvanceUntilAcceptedAsync(s_oneSecond * 10, "Urgent", "Calm");

        Assert.True(
            world.Sender.Attempts.Last().At - started >= TimeSpan.FromHours(1),
            "Sent before the quiet hours ended."
        );
    }

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, null)]
    [InlineData(false, 9 * 60 + 30)]
    public async Task QuietHours_RemovedOrShortened_ReleaseThePushThatTheyHold(bool isForDevice, int? newEnd)
    {
        await using var world = cluster.CreateWorld();
        var device = await world.SubscribeNewDeviceAsync("ada");
        var started = world.Now;
        // It is 9:00 in Paris, so the message would expire in the quiet hours.
        await SetEndAsync(20 * 60);
        var id = await world.SendAsync("ada", "Calm", content => content with { ValidTo = started.AddHours(8) });
        await world.AdvanceUntilAsync(async () => await world.GetDeliveriesAsync(id) is [_], s_smallClockStep);

        await SetEndAsync(newEnd);

        await world.AdvanceUntilAcceptedAsync(s_oneSecond * 10, "Calm");
        var earliest = newEnd is null ? started : started.AddMinutes(30);
        Assert.InRange(Assert.Single(world.Sender.Attempts).At, earliest, started.AddHours(8));

        Task SetEndAsync(int? end)
        {
            var preferences = new PushPreferences([], end is null ? null : new(8 * 60, end.Value, "Europe/Paris"));
            var user = world.GetUserGrain("ada");
            return isForDevice
                ? user.ChangeDeviceAsync(new(device, Name: null, IsOn: null, preferences))
                : user.SetPreferencesAsync(preferences);
        }
    }

    [Fact]
    public async Task QuietHours_OfTheUserEndWithinTheDevices_HoldThePushForBoth()
    {
        await using var world = cluster.CreateWorld();
        var device = await world.SubscribeNewDeviceAsync("ada");
        var user = world.GetUserGrain("ada");
        // It is 9:00 in Paris, so only the user's quiet hours have begun.
        await user.SetPreferencesAsync(new([], new(8 * 60, 11 * 60, "Europe/Paris")));
        await user.ChangeDeviceAsync(
            new(device, Name: null, IsOn: null, new([], new(10 * 60, 12 * 60, "Europe/Paris")))
        );

        Assert.Equal(world.Now.AddHours(3), await user.FindDeliveryTimeAsync(device, "permits", world.Now));
    }

    [Fact]
    public async Task QuietHours_BeginWhileAPushIsRetried_HoldItUntilTheyEnd()
    {
        await using var world = cluster.CreateWorld();
        var end = await HoldARetryAsync(world);

        world.Cluster.Clock.Advance(end - s_oneMinute - world.Now);
        await world.AdvanceUntilAcceptedAsync(s_oneSecond, "Calm");

        Assert.True(world.Sender.Attempts.Last().At >= end, "Sent before the quiet hours ended.");
    }

    [Fact]
    public async Task QuietHours_RemovedAfterTheyHeldARetry_ReleaseIt()
    {
        await using var world = cluster.CreateWorld();
        var end = await HoldARetryAsync(world);

        await world.GetUserGrain("ada").SetPreferencesAsync(new([], Quiet: null));

        await world.AdvanceUntilAcceptedAsync(s_smallClockStep, "Calm");
        Assert.True(world.Sender.Attempts.Last().At < end, "Held until the removed quiet hours ended.");
    }

    [Fact]
    public async Task Mute_WhileAPushWaits_DropsIt()
    {
        await using var world = cluster.CreateWorld();
        await world.SubscribeNewDeviceAsync("ada");
        var untilTen = new QuietHours(8 * 60, 10 * 60, "Europe/Paris");
        await world.GetUserGrain("ada").SetPreferencesAsync(new([], untilTen));
        var id = await world.SendAsync("ada", "New books", content => content with { Origin = "library" });
        await world.AdvanceUntilAsync(async () => await world.GetDeliveriesAsync(id) is [_], s_smallClockStep);

        await world.GetUserGrain("ada").SetPreferencesAsync(new(["library"], untilTen));
        world.Cluster.Clock.Advance(TimeSpan.FromHours(1));

        await world.AdvanceUntilAsync(
            async () => await world.GetDeliveriesAsync(id) is [{ State: not DeliveryState.Pending }],
            s_oneSecond
        );
        Assert.Equal(DeliveryState.Expired, Assert.Single(await world.GetDeliveriesAsync(id)).State);
        Assert.Empty(world.Sender.Attempts);
    }

    [Fact]
    public async Task Message_Scheduled_IsListedAndSentAtItsStartTime()
    {
        await using var world = cluster.CreateWorld();
        await world.SubscribeNewDeviceAsync("ada");
        var from = world.Now.AddHours(3);

        await world.SendAsync("ada", "Tomorrow", content => content with { ValidFrom = from });
        await world.SendAsync("ada", "Now");
        await world.AdvanceUntilAcceptedAsync(s_smallClockStep, "Now");
        world.Cluster.Clock.SetUtcNow(from - s_oneMinute * 10);
        await world.AdvanceUntilAsync(() => Task.FromResult(world.Now >= from - s_oneMinute), s_oneMinute);
        // Advance more slowly now. With one-minute steps, the message could expire before a slow machine sends it.
        await world.AdvanceUntilAcceptedAsync(s_oneSecond, "Now", "Tomorrow");

        Assert.True(world.Sender.Attempts.Last().At >= from, "Sent before its start time.");
        Assert.Equal(
            from,
            (
                await world
                    .GetUserGrain("ada")
                    .ListNotificationsAsync(new ListNotifications(IsNew: true, Before: null, 10))
            )
                .Items[0]
                .Created
        );
    }

    [Fact]
    public async Task Message_FromAMutedSender_IsListedButNotPushed()
    {
        await using var world = cluster.CreateWorld();
        await world.SubscribeNewDeviceAsync("ada");
        await world.GetUserGrain("ada").SetPreferencesAsync(new PushPreferences(["library"], Quiet: null));

        await world.SendAsync("ada", "New books", content => content with { Origin = "library" });
        await world.SendAsync("ada", "Fire", content => content with { Origin = "library", Urgency = Urgency.High });
        await world.SendAsync("ada", "Permit");
        await world.AdvanceUntilAsync(() => Task.FromResult(world.Sender.AcceptedTitles.Count == 2), s_oneSecond);

        Assert.Equal(["Fire", "Permit"], world.Sender.AcceptedTitles.Order(StringComparer.Ordinal));
        Assert.Equal(
            3,
            (
                await world
                    .GetUserGrain("ada")
                    .ListNotificationsAsync(new ListNotifications(IsNew: true, Before: null, 10))
            ).Unread
        );
    }

    [Fact]
    public async Task Statistics_AreGroupedByServiceHourAndStatus_AndKeptForADay()
    {
        await using var world = await NotificationWorld.StartAsync();
        await world.SubscribeNewDeviceAsync("ada");
        var started = world.Now;
        world.Sender.Respond = message =>
            world.Sender.Attempts.Count == 1 ? ScriptedPushSender.NoResponse : ScriptedPushSender.Success;
        foreach (var title in (string[])["one", "two", "three"])
        {
            await world.SendAsync("ada", title);
        }

        await world.AdvanceUntilAsync(async () => Sum(await StatisticsAsync(started), 201) == 3, s_oneSecond / 10);
        Assert.Equal(
            [(world.PushServiceUrl, 0, 1L), (world.PushServiceUrl, 201, 3L)],
            (await StatisticsAsync(started)).Select(sum => (sum.Service, sum.Status, sum.Count))
        );

        await world.Cluster.RestartAsync(graceful: false);
        Assert.Equal(3, Sum(await StatisticsAsync(started), 201));
        Assert.Empty(await StatisticsAsync(started.AddHours(1)));
        await world.AdvanceUntilAsync(
            () => Task.FromResult(world.Now - started > TimeSpan.FromHours(26)),
            TimeSpan.FromMinutes(30)
        );
        await world.SendAsync("ada", "four");
        await world.AdvanceUntilAsync(
            async () => Sum(await StatisticsAsync(DateTimeOffset.MinValue), 201) == 1,
            s_oneSecond / 10
        );

        // Resolve the grain on each call, because the cluster restarts during the test.
        Task<ImmutableArray<PushResponseStats>> StatisticsAsync(DateTimeOffset since) =>
            world.Cluster.Grains.GetPushStatisticsGrain().ReadAsync(since);

        static long Sum(ImmutableArray<PushResponseStats> answers, int status) =>
            answers.Where(sum => sum.Status == status).Sum(sum => sum.Count);
    }

    /// <summary>Fails a push and then sets quiet hours that hold its retry. Returns when they end.</summary>
    private static async Task<DateTimeOffset> HoldARetryAsync(NotificationWorld world)
    {
        // It is 9:00 in Paris.
        var end = world.Now.AddHours(14);
        world.Sender.Respond = _ => ScriptedPushSender.NoResponse;
        await world.SubscribeNewDeviceAsync("ada");
        var id = await world.SendAsync("ada", "Calm");
        await world.AdvanceUntilAsync(() => IsRetryingAsync(world, id), s_smallClockStep);

        await world.GetUserGrain("ada").SetPreferencesAsync(new([], new(8 * 60, 23 * 60, "Europe/Paris")));
        await world.AdvanceUntilAsync(
            async () => await world.GetDeliveriesAsync(id) is [{ State: DeliveryState.Pending }],
            s_oneSecond / 2
        );
        world.Sender.Respond = _ => ScriptedPushSender.Success;
        return end;
    }

    private static async Task<bool> IsRetryingAsync(NotificationWorld world, string message) =>
        await world.GetDeliveriesAsync(message) is [{ State: DeliveryState.Retrying }];
}
