namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests the validity period of personal links, and concurrent use of them.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class LinkTests(SharedCluster cluster)
{
    [Fact]
    public async Task Join_OutsideTheValidityPeriod_IsRejected()
    {
        await using var world = await cluster.CreateWorldAsync();
        var (opens, closes) = (world.Now.AddHours(1), world.Now.AddHours(2));
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent(opens: opens, closes: closes));

        world.Advance(TimeSpan.FromHours(1) - TimeSpan.FromSeconds(1));
        Assert.Equal((MeetingStatus.TooEarly, opens), await TryJoinAsync());
        world.AdvanceSeconds(1);
        Assert.Equal((MeetingStatus.Done, null), await TryJoinAsync());
        world.Advance(TimeSpan.FromHours(1));
        Assert.Equal((MeetingStatus.Done, null), await TryJoinAsync());
        world.AdvanceSeconds(1);
        Assert.Equal((MeetingStatus.TooLate, closes), await TryJoinAsync());
        Assert.Equal(2, (await world.GetOnlyLinkAsync()).Joined);

        async Task<(MeetingStatus, DateTimeOffset?)> TryJoinAsync()
        {
            var outcome = await world.JoinAsync(link);
            return (outcome.Status, outcome.At);
        }
    }

    [Fact]
    public async Task Join_SingleUseLink_CanBeRetriedByTheSameBrowserForTenMinutes()
    {
        await using var world = await cluster.CreateWorldAsync();
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent(single: true));

        Assert.Equal(MeetingStatus.NeedsConfirmation, (await world.JoinAsync(link, "a", confirms: false)).Status);
        world.AdvanceDays(1);
        Assert.Equal(MeetingStatus.Done, (await world.JoinAsync(link, "a")).Status);
        world.Advance(TimeSpan.FromMinutes(10));
        Assert.Equal(MeetingStatus.Used, (await world.JoinAsync(link, "b")).Status);
        Assert.Equal(MeetingStatus.Done, (await world.JoinAsync(link, "a")).Status);
        world.AdvanceSeconds(1);
        Assert.Equal(MeetingStatus.Used, (await world.JoinAsync(link, "a")).Status);
        Assert.Equal(2, (await world.GetOnlyLinkAsync()).Joined);
    }

    [Fact]
    public async Task Join_BigBlueButtonUnavailable_DoesNotConsumeTheLink()
    {
        await using var world = await cluster.CreateWorldAsync();
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent(single: true));
        world.AdvanceSeconds(5);
        world.Bbb.IsUnavailable = true;

        Assert.Equal(
            MeetingStatus.Unavailable,
            (await world.AdvanceUntilCompletedAsync(world.JoinAsync(link, "a"))).Status
        );
        Assert.Null((await world.GetOnlyLinkAsync()).FirstUsed);

        world.Bbb.IsUnavailable = false;
        world.AdvanceSeconds(2);
        Assert.Equal(MeetingStatus.Done, (await world.JoinAsync(link, "b")).Status);
    }

    [Fact]
    public async Task Join_StateWriteFails_FailsWithoutConsumingTheLink()
    {
        await using var world = await cluster.CreateWorldAsync();
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent(single: true));

        world.StateFaults.StateNameToFail = "meeting";
        await Assert.ThrowsAnyAsync<Exception>(() => world.JoinAsync(link, "a"));
        world.StateFaults.StateNameToFail = null;

        Assert.Equal(MeetingStatus.Done, (await world.JoinAsync(link, "b")).Status);
        Assert.Equal(MeetingStatus.Used, (await world.JoinAsync(link, "a")).Status);
    }

    [Fact]
    public async Task Join_ResponseLost_CanBeRetriedOnlyByTheSameBrowser()
    {
        await using var world = await cluster.CreateWorldAsync();
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent(single: true));

        world.StateFaults.StateNameToFailAfterWrite = "meeting";
        await Assert.ThrowsAnyAsync<Exception>(() => world.JoinAsync(link, "a"));
        world.StateFaults.StateNameToFailAfterWrite = null;

        Assert.Equal(MeetingStatus.Used, (await world.JoinAsync(link, "b")).Status);
        Assert.Equal(MeetingStatus.Done, (await world.JoinAsync(link, "a")).Status);
    }

    [Fact]
    public async Task Revoke_DuringAJoin_RejectsOnlyLaterJoins()
    {
        await using var world = await cluster.CreateWorldAsync();
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent());
        world.AdvanceSeconds(5);
        var (created, held) = (world.Bbb.CreateCallCount, new TaskCompletionSource());
        world.Bbb.CreateCallBlocker = held;

        var before = world.JoinAsync(link, "a");
        await MeetingWorld.WaitUntilAsync(() => Task.FromResult(world.Bbb.CreateCallCount > created));
        var revoked = world.Meeting.RevokeLinkAsync("marie");
        Assert.False(revoked.IsCompleted);
        held.SetResult();

        Assert.Equal(MeetingStatus.Done, (await before).Status);
        Assert.NotNull((await revoked).Link!.Revoked);
        Assert.Equal(MeetingStatus.Revoked, (await world.JoinAsync(link, "b")).Status);
        Assert.Equal(1, (await world.GetOnlyLinkAsync()).Joined);
    }

    [Fact]
    public async Task Revoke_DuringConcurrentJoins_ReportsTheNumberOfSuccessfulJoins()
    {
        await using var world = await cluster.CreateWorldAsync();
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent());

        var joins = Enumerable.Range(0, 40).Select(i => Task.Run(() => world.JoinAsync(link, $"v{i}"))).ToList();
        var revoked = (await Task.Run(() => world.Meeting.RevokeLinkAsync("marie"))).Link!;
        var outcomes = await Task.WhenAll(joins);

        Assert.All(outcomes, outcome =>
            Assert.True(outcome.Status is MeetingStatus.Done or MeetingStatus.Revoked, outcome.Status.ToString())
        );
        Assert.Equal(revoked.Joined, outcomes.Count(outcome => outcome.Status is MeetingStatus.Done));
        Assert.Equal(MeetingStatus.Revoked, (await world.JoinAsync(link)).Status);
    }
}
