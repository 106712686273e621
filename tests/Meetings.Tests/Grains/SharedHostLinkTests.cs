namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests that the link that hosts share ends with every change that takes the meeting from a host.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class SharedHostLinkTests(SharedCluster cluster)
{
    private static readonly LinkDefinition s_outsideHost = MeetingWorld.CreateLinkContent() with
    {
        Role = MeetingRole.Agent,
    };

    [Fact]
    public async Task HandOver_ThereAndBack_ReplacesTheLinkEachTimeButNotForARepeat()
    {
        await using var world = await cluster.CreateWorldAsync();
        var anna = await AddColleagueAsync(world, "Anna");
        var karim = await AddColleagueAsync(world, "Karim") with { ReplacedLink = 1 };
        await world.Meeting.AssignHostAsync(anna);
        var first = await ReadAsync(world);

        await world.Meeting.AssignHostAsync(karim);
        var second = await ReadAsync(world);
        await world.Meeting.AssignHostAsync(karim);
        Assert.Equal(second.AgentKey, (await ReadAsync(world)).AgentKey);
        await world.Meeting.AssignHostAsync(anna with { ReplacedLink = 2 });

        await AssertReplacedAsync(world, first);
        await AssertReplacedAsync(world, second);
        Assert.Equal(MeetingStatus.Unknown, await JoinAsync(world, first.UserKey));
    }

    [Fact]
    public async Task AssignHost_ToAMeetingThatHadOnlyTheSharedLink_ReplacesIt()
    {
        await using var world = await cluster.CreateWorldAsync();
        var before = await ReadAsync(world);

        await world.Meeting.AssignHostAsync(await AddColleagueAsync(world, "Anna"));

        await AssertReplacedAsync(world, before);
    }

    [Fact]
    public async Task RevokeLink_OfAHost_ReplacesTheSharedLink()
    {
        await using var world = await cluster.CreateWorldAsync();
        await world.AddLinkAsync(s_outsideHost);
        var before = await ReadAsync(world);

        await world.Meeting.RevokeLinkAsync(s_outsideHost.Id);

        await AssertReplacedAsync(world, before);
    }

    [Fact]
    public async Task Host_WhoLosesTheRole_LosesTheSharedLinkToo()
    {
        await using var world = await cluster.CreateWorldAsync();
        var anna = await AddColleagueAsync(world, "Anna");
        await world.Meeting.AssignHostAsync(anna);
        var before = await ReadAsync(world);

        await world.SetRolesAsync(anna.Account, "[]");
        await world.Meeting.UpdateListAsync();

        await AssertReplacedAsync(world, before);
    }

    [Fact]
    public async Task Changes_ThatRemoveNoHost_KeepTheLink()
    {
        await using var world = await cluster.CreateWorldAsync();
        var before = await ReadAsync(world);
        var guest = MeetingWorld.CreateLinkContent() with { Id = "guest" };
        var own = s_outsideHost with { Id = LinkDefinition.GetOwnHostId(s_outsideHost.Name) };

        await world.AddLinkAsync(s_outsideHost);
        await world.Meeting.AssignHostAsync(await AddColleagueAsync(world, "Anna"));
        foreach (var link in (LinkDefinition[])[guest, own])
        {
            await world.AddLinkAsync(link);
            await world.Meeting.RevokeLinkAsync(link.Id);
        }

        await world.Meeting.RescheduleAsync(new(world.Start.AddDays(1)));
        Assert.Equal(MeetingStatus.Done, await JoinAsync(world, before.AgentKey));
        await world.Meeting.CancelAsync();
        Assert.Equal(MeetingStatus.Cancelled, await JoinAsync(world, before.AgentKey));
    }

    private static async Task AssertReplacedAsync(MeetingWorld world, MeetingInfo before)
    {
        var after = await ReadAsync(world);
        Assert.Equal(MeetingStatus.HostChanged, await JoinAsync(world, before.AgentKey));
        Assert.Equal(MeetingStatus.Done, await JoinAsync(world, after.AgentKey));
        Assert.Equal(before.UserKey, after.UserKey);
    }

    private static async Task<MeetingInfo> ReadAsync(MeetingWorld world) => (await world.Meeting.GetAsync())!;

    private static async Task<MeetingStatus> JoinAsync(MeetingWorld world, string key) =>
        (await world.Meeting.JoinAsync(new(MeetingRole.Agent, key, "Host"))).Status;

    private static async Task<AssignHost> AddColleagueAsync(MeetingWorld world, string name) =>
        new(await world.CreateAccountAsync(name), ReplacedLink: null, "en", "https://example.org");
}
