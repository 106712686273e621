namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests that host links end with their holder's staff account.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class HostAccountTests(SharedCluster cluster)
{
    private const string Email = "marie@example.org";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task HostLinks_StopWorkingAtDeactivation_AndStayEndedAfterDeletion()
    {
        await using var world = await cluster.CreateWorldAsync();
        var accounts = world.Cluster.Services.GetRequiredService<StaffAccountStore>();
        var guest = await world.AddLinkAsync(MeetingWorld.CreateLinkContent(email: Email));
        var host = guest.Content with { Role = MeetingRole.Agent };
        var olderThanAccount = await world.AddLinkAsync(host with { Id = "older" });
        var id = await world.CreateAccountAsync("Marie");
        var invited = await world.AddLinkAsync(host with { Id = "invited", Email = "Marie@example.org" });
        var own = await AddOwnLinkAsync(id);
        await AssertJoinsAsync(MeetingStatus.Done, own, invited, olderThanAccount);

        await accounts.TryDeactivateAsync(id, allowLastAdmin: true, Cancellation);
        await AssertJoinsAsync(MeetingStatus.Revoked, own, invited, olderThanAccount);
        await AssertJoinsAsync(MeetingStatus.Done, guest);
        Assert.NotNull((await world.Meeting.FindLinkAsync(own.Key))!.Revoked);

        await world.Cluster.Services.GetRequiredService<StaffAccountDeleter>().TryDeleteAsync(id, Cancellation);
        await AssertJoinsAsync(MeetingStatus.Revoked, own, invited);

        await AssertJoinsAsync(MeetingStatus.Done, await AddOwnLinkAsync(await world.CreateAccountAsync("Marie")));
        await AssertJoinsAsync(MeetingStatus.Revoked, own);

        async Task<LinkInfo> AddOwnLinkAsync(string account)
        {
            var content = host with { Id = "host Marie", Email = null };
            var command = new AddLink(content, Invites: false, "https://example.org", account);
            return (await world.Meeting.AddLinkAsync(command)).Link!;
        }

        async Task AssertJoinsAsync(MeetingStatus expected, params LinkInfo[] links)
        {
            foreach (var link in links)
            {
                Assert.Equal(expected, (await world.JoinAsync(link)).Status);
            }
        }
    }

    [Theory]
    [InlineData("meetings", """[{"role":"permits","campaigns":[]}]""", MeetingStatus.Revoked)]
    [InlineData(
        "meetings",
        """[{"role":"meetings","campaigns":[],"expires_at":"2001-01-01T00:00Z"}]""",
        MeetingStatus.Revoked
    )]
    [InlineData("admin", "[]", MeetingStatus.Revoked)]
    [InlineData("admin", """[{"role":"meetings","campaigns":[]}]""", MeetingStatus.Done)]
    [InlineData("permits", "[]", MeetingStatus.Done)]
    public async Task HostLink_AfterAChangeOfRoles_EndsWithTheRoleThatItCameWith(
        string role,
        string later,
        MeetingStatus expected
    )
    {
        await using var world = await cluster.CreateWorldAsync();
        var id = await world.CreateAccountAsync("Marie", role);
        var link = await world.AddLinkAsync(
            MeetingWorld.CreateLinkContent(email: Email) with
            {
                Role = MeetingRole.Agent,
            }
        );

        await world.SetRolesAsync(id, later);

        Assert.Equal(expected, (await world.JoinAsync(link)).Status);
    }

    [Fact]
    public async Task FormerHost_IsListedAsRevoked_AndGetsNoEmailUntilInvitedAgain()
    {
        await using var world = await cluster.CreateWorldAsync();
        var accounts = world.Cluster.Services.GetRequiredService<StaffAccountStore>();
        var id = await world.CreateAccountAsync("Marie");
        var host = MeetingWorld.CreateLinkContent(email: Email) with { Role = MeetingRole.Agent };

        await InviteAndDeactivateAsync();
        Assert.NotNull((await world.GetOnlyLinkAsync()).Revoked);
        var resent = await world.Meeting.SendInvitationAsync(host.Id, "https://example.org");
        Assert.Equal(LinkStatus.UnknownLink, resent.Status);

        await accounts.ReactivateAsync(id, Cancellation);
        await InviteAndDeactivateAsync();
        Assert.Equal(RescheduleStatus.Done, await world.Meeting.RescheduleAsync(new(world.Now.AddDays(30))));
        Assert.Empty(await world.DequeueInvitationMailsAsync());

        async Task InviteAndDeactivateAsync()
        {
            await world.AddLinkAsync(host, invites: true);
            Assert.Single(await world.DequeueInvitationMailsAsync());
            await accounts.TryDeactivateAsync(id, allowLastAdmin: true, Cancellation);
        }
    }

    [Fact]
    public async Task Meeting_WhoseHostJoinedFromTheConsoleAndLeft_IsNoLongerOpenById()
    {
        await using var world = await cluster.CreateWorldAsync();
        var id = await world.CreateAccountAsync("Marie");
        var own = MeetingWorld.CreateLinkContent() with { Id = "host Marie", Role = MeetingRole.Agent };
        await world.Meeting.AddLinkAsync(new AddLink(own, Invites: false, "https://example.org", id));
        Assert.True((await world.Meeting.GetAsync())!.IsOpenById());

        var accounts = world.Cluster.Services.GetRequiredService<StaffAccountStore>();
        await accounts.TryDeactivateAsync(id, allowLastAdmin: true, Cancellation);

        Assert.False((await world.Meeting.GetAsync())!.IsOpenById());
    }
}
