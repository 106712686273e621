namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests meeting retention and how often BigBlueButton servers are polled.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class MeetingTimeTests(SharedCluster cluster)
{
    [Fact]
    public async Task Meeting_Unused_ExpiresWithItsLinks()
    {
        await using var world = await MeetingWorld.StartAsync(keepForDays: 3);
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent());
        await AdvanceDaysAsync(world, 2);
        Assert.Equal(MeetingStatus.Done, (await world.JoinAsync(link)).Status);

        await AdvanceDaysAsync(world, 2);
        Assert.NotNull(await world.Meeting.GetAsync());

        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingGrain.ReminderName);
        world.AdvanceDays(2);
        await MeetingWorld.WaitUntilAsync(async () => await world.Meeting.GetAsync() is null);
        Assert.Equal(MeetingStatus.Unknown, (await world.JoinAsync(link)).Status);

        await world.CreateMeetingAsync();
        var newLink = await world.AddLinkAsync(MeetingWorld.CreateLinkContent());
        Assert.NotEqual(link.Key, newLink.Key);
        Assert.Equal(MeetingStatus.Unknown, (await world.JoinAsync(link)).Status);
    }

    [Fact]
    public async Task Meeting_ThatStartsInTheFuture_DoesNotExpire()
    {
        await using var world = await MeetingWorld.StartAsync(keepForDays: 1);

        await AdvanceDaysAsync(world, 1);

        Assert.NotNull(await world.Meeting.GetAsync());
    }

    [Fact]
    public async Task Close_Interrupted_CancelsTheInvitationsAMinuteLater()
    {
        await using var world = await cluster.CreateWorldAsync();
        await world.AddLinkAsync(MeetingWorld.CreateLinkContent(email: "marie@example.org"), invites: true);
        await world.DequeueInvitationMailsAsync();
        // The wait below looks for a timer that is due in one minute. Advance by a second first, so that it cannot
        // match an unrelated one-minute timer that is already running.
        world.AdvanceSeconds(1);
        world.MailFaults.ShouldFailEnqueue = true;
        await Assert.ThrowsAnyAsync<Exception>(() => world.Meeting.EndConferenceAsync(close: true));
        world.MailFaults.ShouldFailEnqueue = false;

        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingGrain.ReminderName);
        world.AdvanceSeconds(60);

        await world.WaitForQueuedMailAsync();
        Assert.Equal(["CANCEL 1"], await world.DequeueInvitationMailsAsync());
    }

    [Fact]
    public async Task Close_WhileBigBlueButtonIsUnavailable_StillStoresTheClosingTime()
    {
        await using var world = await cluster.CreateWorldAsync();
        var (list, cancel) = (
            world.Cluster.Services.GetRequiredService<MeetingList>(),
            TestContext.Current.CancellationToken
        );
        world.Bbb.IsUnavailable = true;

        Assert.Equal(MeetingStatus.Unavailable, await world.Meeting.EndConferenceAsync(close: true));

        Assert.Equal(
            world.Now,
            Assert.Single((await list.ListAsync(new(), [world.MeetingId], from: null, cancel)).Items).Closed
        );
    }

    [Fact]
    public async Task Join_TwiceWithinASecond_CallsBigBlueButtonOnce()
    {
        await using var world = await cluster.CreateWorldAsync();
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent());
        world.AdvanceSeconds(10);
        var before = world.Bbb.CreateCallCount;

        await world.JoinAsync(link, "a");
        world.AdvanceSeconds(0.9);
        await world.JoinAsync(link, "b");
        Assert.Equal(1, world.Bbb.CreateCallCount - before);
        world.AdvanceSeconds(0.1);
        await world.JoinAsync(link, "c");
        Assert.Equal(2, world.Bbb.CreateCallCount - before);
    }

    [Fact]
    public async Task BbbServer_IsPolledOftenOnlyWhileAMeetingIsRunningOrItsStatusIsRequested()
    {
        await using var world = await MeetingWorld.StartAsync();
        // Wait until the next poll is scheduled. The first poll may still be running.
        await world.Cluster.AdvanceUntilAsync(
            () => Task.FromResult(IsNextPollScheduled(world)),
            MeetingWorld.PollInterval,
            TestContext.Current.CancellationToken
        );
        // For the first two minutes, even an idle server is polled on every tick. Skip that period before measuring.
        await AdvanceAndCountPollsAsync(world, 50);

        Assert.InRange(await AdvanceAndCountPollsAsync(world, 100), 9, 11);
        await world.Meeting.GetAsync();
        await world.Cluster.Grains.GetBbbServerGrain(MeetingWorld.BbbServerName).GetPresenceAsync(world.MeetingId);
        Assert.Equal(20, await AdvanceAndCountPollsAsync(world, 20));
        world.Bbb.SetParticipantCount(world.MeetingId, 2);
        await AdvanceAndCountPollsAsync(world, 60);
        Assert.Equal(100, await AdvanceAndCountPollsAsync(world, 100));
        Assert.True((await world.Meeting.GetPresenceAsync())!.Running);
    }

    private static async Task AdvanceDaysAsync(MeetingWorld world, int days)
    {
        for (var i = 0; i < days; i++)
        {
            await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingGrain.ReminderName);
            world.AdvanceDays(1);
        }

        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingGrain.ReminderName);
    }

    /// <summary>Advances by a number of poll intervals and returns how often BigBlueButton was polled.</summary>
    private static async Task<int> AdvanceAndCountPollsAsync(MeetingWorld world, int ticks)
    {
        var before = world.Bbb.GetMeetingsCallCount;
        for (var i = 0; i < ticks; i++)
        {
            world.Advance(MeetingWorld.PollInterval);
            // Wait for this poll to complete, which schedules the next one.
            await Poll.UntilAsync(() => IsNextPollScheduled(world), TestContext.Current.CancellationToken);
        }

        return world.Bbb.GetMeetingsCallCount - before;
    }

    private static bool IsNextPollScheduled(MeetingWorld world) =>
        world.Cluster.Clock.HasTimerDueAt(world.Now + MeetingWorld.PollInterval);
}
