namespace Actors.Grains.Tests.Meetings;

/// <summary>Tests meeting retention and how often BigBlueButton servers are polled.</summary>
public sealed class MeetingTimeTests
{
    [Fact]
    public async Task Meeting_NobodyUsesAnyMore_IsForgotten_AndItsLinksWithIt()
    {
        await using var world = await MeetingWorld.StartAsync(keepFor: TimeSpan.FromDays(3));
        var link = await world.AddAsync(MeetingWorld.Link());
        await PassDaysAsync(world, 2);
        Assert.Equal(MeetingStatus.Done, (await world.JoinAsync(link)).Status);

        await PassDaysAsync(world, 2);
        Assert.NotNull(await world.Meeting.GetAsync());

        await world.Cluster.ReminderSettledAsync(world.Meeting, MeetingWorld.Expiry);
        world.PassDays(2);
        await MeetingWorld.UntilAsync(async () => await world.Meeting.GetAsync() is null);
        Assert.Equal(MeetingStatus.Unknown, (await world.JoinAsync(link)).Status);

        await world.CreateAsync();
        var anew = await world.AddAsync(MeetingWorld.Link());
        Assert.NotEqual(link.Key, anew.Key);
        Assert.Equal(MeetingStatus.Unknown, (await world.JoinAsync(link)).Status);
    }

    [Fact]
    public async Task Meeting_ThatLiesAhead_IsKept()
    {
        await using var world = await MeetingWorld.StartAsync(keepFor: TimeSpan.FromHours(1));

        await PassDaysAsync(world, 1);

        Assert.NotNull(await world.Meeting.GetAsync());
    }

    [Fact]
    public async Task Close_ThatIsCutShort_CancelsTheInvitationsAMinuteLater()
    {
        await using var world = await MeetingWorld.StartAsync();
        await world.AddAsync(MeetingWorld.Link(email: "marie@example.org"), invites: true);
        await world.TakeMailsAsync();
        // Another timer is due a minute after the start and would be mistaken for the reminder's.
        world.PassSeconds(1);
        world.MailFaults.Refuses = true;
        await Assert.ThrowsAnyAsync<Exception>(() => world.Meeting.EndAsync(closes: true));
        world.MailFaults.Refuses = false;

        await world.Cluster.ReminderSettledAsync(world.Meeting, "remind");
        world.PassSeconds(60);

        await world.UntilMailAsync();
        Assert.Equal(["CANCEL 1"], await world.TakeMailsAsync());
    }

    [Fact]
    public async Task Close_WhileTheServerIsSilent_IsStored_AndTheListCanBeFilledFromTheState()
    {
        await using var world = await MeetingWorld.StartAsync();
        var (list, cancel) = (
            world.Cluster.Services.GetRequiredService<MeetingList>(),
            TestContext.Current.CancellationToken
        );
        world.Bbb.IsSilent = true;

        Assert.Equal(MeetingStatus.Unavailable, await world.Meeting.EndAsync(closes: true));

        await list.RemoveAsync(world.Id, cancel);
        await list.BackfillAsync(TimeZoneInfo.Utc, cancel);
        Assert.Equal(
            world.Now,
            Assert.Single((await list.ListAsync(new(), [world.Id], from: null, cancel)).Items).Closed
        );
    }

    [Fact]
    public async Task Join_SoonAfterAnother_AsksBigBlueButtonOnce()
    {
        await using var world = await MeetingWorld.StartAsync();
        var link = await world.AddAsync(MeetingWorld.Link());
        world.PassSeconds(10);
        var before = world.Bbb.Creates;

        await world.JoinAsync(link, "a");
        world.PassSeconds(0.9);
        await world.JoinAsync(link, "b");
        Assert.Equal(1, world.Bbb.Creates - before);
        world.PassSeconds(0.1);
        await world.JoinAsync(link, "c");
        Assert.Equal(2, world.Bbb.Creates - before);
    }

    [Fact]
    public async Task Server_IsAskedOften_WhileSomebodyLooksOrTalks()
    {
        await using var world = await MeetingWorld.StartAsync();
        // The first tick may still be running, and would set its timer while the clock moves.
        await world.Cluster.AdvanceUntilAsync(
            () => Task.FromResult(IsNextTickSet(world)),
            MeetingWorld.PollInterval,
            TestContext.Current.CancellationToken
        );
        // The first two minutes count as activity. Skip them to measure the idle polling rate.
        await PassTicksAsync(world, 50);

        Assert.InRange(await PassTicksAsync(world, 100), 9, 11);
        await world.Meeting.GetAsync();
        await world.Cluster.Grains.GetBbbServerGrain(MeetingWorld.Server).LookAsync(world.Id);
        Assert.Equal(20, await PassTicksAsync(world, 20));
        world.Bbb.Seat(world.Id, 2);
        await PassTicksAsync(world, 60);
        Assert.Equal(100, await PassTicksAsync(world, 100));
        Assert.True((await world.Meeting.GetPresenceAsync())!.Running);
    }

    private static async Task PassDaysAsync(MeetingWorld world, int days)
    {
        for (var i = 0; i < days; i++)
        {
            await world.Cluster.ReminderSettledAsync(world.Meeting, MeetingWorld.Expiry);
            world.PassDays(1);
        }

        await world.Cluster.ReminderSettledAsync(world.Meeting, MeetingWorld.Expiry);
    }

    /// <summary>Advances by a number of poll intervals and returns how often BigBlueButton was polled.</summary>
    private static async Task<int> PassTicksAsync(MeetingWorld world, int ticks)
    {
        var before = world.Bbb.Lists;
        for (var i = 0; i < ticks; i++)
        {
            world.Pass(MeetingWorld.PollInterval);
            // The next tick is scheduled when this one completes.
            await Poll.UntilAsync(() => IsNextTickSet(world), TestContext.Current.CancellationToken);
        }

        return world.Bbb.Lists - before;
    }

    private static bool IsNextTickSet(MeetingWorld world) =>
        world.Cluster.Clock.IsAwaited(world.Now + MeetingWorld.PollInterval);
}
