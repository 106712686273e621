namespace Actors.Grains.Tests.Meetings;

/// <summary>Tests meeting retention and how often BigBlueButton servers are polled.</summary>
public sealed class MeetingTimeTests
{
    [Fact]
    public async Task Meeting_Unused_ExpiresWithItsLinks()
    {
        await using var world = await MeetingWorld.StartAsync(keepFor: TimeSpan.FromDays(3));
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent());
        await AdvanceDaysAsync(world, 2);
        Assert.Equal(MeetingStatus.Done, (await world.JoinAsync(link)).Status);

        await AdvanceDaysAsync(world, 2);
        Assert.NotNull(await world.Meeting.GetAsync());

        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingWorld.ExpiryReminder);
        world.AdvanceDays(2);
        await MeetingWorld.WaitUntilAsync(async () => await world.Meeting.GetAsync() is null);
        Assert.Equal(MeetingStatus.Unknown, (await world.JoinAsync(link)).Status);

        await world.CreateAsync();
        var newLink = await world.AddLinkAsync(MeetingWorld.CreateLinkContent());
        Assert.NotEqual(link.Key, newLink.Key);
        Assert.Equal(MeetingStatus.Unknown, (await world.JoinAsync(link)).Status);
    }

    [Fact]
    public async Task Meeting_InTheFuture_IsKept()
    {
        await using var world = await MeetingWorld.StartAsync(keepFor: TimeSpan.FromHours(1));

        await AdvanceDaysAsync(world, 1);

        Assert.NotNull(await world.Meeting.GetAsync());
    }

    [Fact]
    public async Task Close_Interrupted_CancelsTheInvitationsAMinuteLater()
    {
        await using var world = await MeetingWorld.StartAsync();
        await world.AddLinkAsync(MeetingWorld.CreateLinkContent(email: "marie@example.org"), invites: true);
        await world.TakeMailsAsync();
        // The wait below looks for a timer that is due in one minute. Advance by a second first, so that it cannot
        // match an unrelated one-minute timer that is already running.
        world.AdvanceSeconds(1);
        world.MailFaults.FailsEnqueue = true;
        await Assert.ThrowsAnyAsync<Exception>(() => world.Meeting.EndAsync(close: true));
        world.MailFaults.FailsEnqueue = false;

        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, "remind");
        world.AdvanceSeconds(60);

        await world.WaitForQueuedMailAsync();
        Assert.Equal(["CANCEL 1"], await world.TakeMailsAsync());
    }

    [Fact]
    public async Task Close_WhileBigBlueButtonIsUnavailable_StillStoresTheClosingTime()
    {
        await using var world = await MeetingWorld.StartAsync();
        var (list, cancel) = (
            world.Cluster.Services.GetRequiredService<MeetingList>(),
            TestContext.Current.CancellationToken
        );
        world.Bbb.IsUnavailable = true;

        Assert.Equal(MeetingStatus.Unavailable, await world.Meeting.EndAsync(close: true));

        await list.RemoveAsync(world.Id, cancel);
        await world.Cluster.Services.GetRequiredService<MeetingListMigration>().MigrateAsync(cancel);
        Assert.Equal(
            world.Now,
            Assert.Single((await list.ListAsync(new(), [world.Id], from: null, cancel)).Items).Closed
        );
    }

    [Fact]
    public async Task Join_SoonAfterAnother_CallsBigBlueButtonOnce()
    {
        await using var world = await MeetingWorld.StartAsync();
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent());
        world.AdvanceSeconds(10);
        var before = world.Bbb.CreateCalls;

        await world.JoinAsync(link, "a");
        world.AdvanceSeconds(0.9);
        await world.JoinAsync(link, "b");
        Assert.Equal(1, world.Bbb.CreateCalls - before);
        world.AdvanceSeconds(0.1);
        await world.JoinAsync(link, "c");
        Assert.Equal(2, world.Bbb.CreateCalls - before);
    }

    [Fact]
    public async Task Server_WhileAMeetingIsWatchedOrRunning_IsPolledOnEveryTick()
    {
        await using var world = await MeetingWorld.StartAsync();
        // Wait until the next poll is scheduled. The first poll may still be running.
        await world.Cluster.AdvanceUntilAsync(
            () => Task.FromResult(IsNextPollScheduled(world)),
            MeetingWorld.PollInterval,
            TestContext.Current.CancellationToken
        );
        // For the first two minutes, even an idle server is polled on every tick. Skip that period before measuring.
        await AdvanceTicksAsync(world, 50);

        Assert.InRange(await AdvanceTicksAsync(world, 100), 9, 11);
        await world.Meeting.GetAsync();
        await world.Cluster.Grains.GetBbbServerGrain(MeetingWorld.Server).GetPresenceAsync(world.Id);
        Assert.Equal(20, await AdvanceTicksAsync(world, 20));
        world.Bbb.SetParticipants(world.Id, 2);
        await AdvanceTicksAsync(world, 60);
        Assert.Equal(100, await AdvanceTicksAsync(world, 100));
        Assert.True((await world.Meeting.GetPresenceAsync())!.Running);
    }

    private static async Task AdvanceDaysAsync(MeetingWorld world, int days)
    {
        for (var i = 0; i < days; i++)
        {
            await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingWorld.ExpiryReminder);
            world.AdvanceDays(1);
        }

        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingWorld.ExpiryReminder);
    }

    /// <summary>Advances by a number of poll intervals and returns how often BigBlueButton was polled.</summary>
    private static async Task<int> AdvanceTicksAsync(MeetingWorld world, int ticks)
    {
        var before = world.Bbb.GetMeetingsCalls;
        for (var i = 0; i < ticks; i++)
        {
            world.Advance(MeetingWorld.PollInterval);
            // Wait for this poll to complete, which schedules the next one.
            await Poll.UntilAsync(() => IsNextPollScheduled(world), TestContext.Current.CancellationToken);
        }

        return world.Bbb.GetMeetingsCalls - before;
    }

    private static bool IsNextPollScheduled(MeetingWorld world) =>
        world.Cluster.Clock.HasTimerDueAt(world.Now + MeetingWorld.PollInterval);
}
