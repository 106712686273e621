namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests that a meeting remembers a failed email after the mail queue has forgotten it.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class FailedInvitationTests(SharedCluster cluster)
{
    private static readonly LinkDefinition s_guest = MeetingWorld.CreateLinkContent(email: "marie@example.org");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("sent", false)]
    [InlineData("rejected", true)]
    [InlineData("never sent", true)]
    public async Task Guest_WhoseEmailTheQueueHasForgotten_CountsAsUnreachedUnlessItWasSent(string fate, bool isFailed)
    {
        await using var world = await cluster.CreateWorldAsync();
        await world.AddLinkAsync(s_guest, invites: true);
        if (fate is "sent")
        {
            await world.DequeueInvitationMailsAsync();
        }
        else if (fate is "rejected")
        {
            await RejectMailsAsync(world);
        }

        await GetMails(world).DeleteUnsentAsync(world.Now.AddDays(1), 10, Cancellation);
        await world.DeleteSentMailsAsync();
        Assert.Equal((isFailed, false), await ReadFailuresAsync(world));
        world.AdvanceDays(3);
        await world.Meeting.UpdateListAsync();

        Assert.Equal((isFailed, false), await ReadFailuresAsync(world));
        Assert.Equal(isFailed, (await world.GetOnlyLinkAsync()).IsUnreached);
    }

    [Fact]
    public async Task Resend_AfterAFailure_ClearsItUnlessItFailsToo()
    {
        await using var world = await cluster.CreateWorldAsync();
        await world.AddLinkAsync(s_guest, invites: true);
        await RejectMailsAsync(world);

        world.Advance(TimeSpan.FromMinutes(1));
        await world.ResendInvitationAsync();
        await RejectMailsAsync(world);
        Assert.Equal((true, false), await ReadFailuresAsync(world));

        world.Advance(TimeSpan.FromMinutes(1));
        await world.ResendInvitationAsync();
        await world.DequeueInvitationMailsAsync();
        Assert.Equal((false, false), await ReadFailuresAsync(world));
    }

    [Fact]
    public async Task CorrectedAddress_AlthoughTheCancellationToTheWrongOneFails_ClearsTheList()
    {
        await using var world = await cluster.CreateWorldAsync();
        await world.AddLinkAsync(s_guest, invites: true);
        await world.Meeting.RevokeLinkAsync(s_guest.Id);
        await RejectMailsAsync(world);

        await world.AddLinkAsync(s_guest with { Email = "marie@example.com" }, invites: true);

        Assert.Equal((false, false), await ReadFailuresAsync(world));
    }

    [Fact]
    public async Task CancelledMeeting_WhoseHostWasNotTold_ShowsThatInTheList()
    {
        await using var world = await cluster.CreateWorldAsync();
        await world.AddLinkAsync(s_guest with { Role = MeetingRole.Agent }, invites: true);
        await world.DequeueInvitationMailsAsync();

        await world.Meeting.CancelAsync();
        await RejectMailsAsync(world);

        Assert.Equal((false, true), await ReadFailuresAsync(world));
    }

    private static MailStore GetMails(MeetingWorld world) => world.Cluster.Services.GetRequiredService<MailStore>();

    private static async Task RejectMailsAsync(MeetingWorld world)
    {
        foreach (var mail in await GetMails(world).ClaimDueAsync(world.Now, world.Now.AddYears(1), 10, Cancellation))
        {
            await GetMails(world).MarkFailedAsync(mail.Id, "550 No such user", retryAt: null, Cancellation);
        }
    }

    private static async Task<(bool Guest, bool Host)> ReadFailuresAsync(MeetingWorld world)
    {
        var services = world.Cluster.Services;
        var page = await services
            .GetRequiredService<MeetingList>()
            .ListAsync(new(), [world.MeetingId], from: null, Cancellation);
        var row = Assert.Single(
            await services.GetRequiredService<AppointmentStore>().DescribeAsync(page.Items, Cancellation)
        );
        return (row.HasFailedGuestMail, row.HasFailedHostMail);
    }
}
