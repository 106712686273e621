namespace Actors.Grains.Tests.Meetings;

/// <summary>Tests that each invitation is mailed exactly once, despite failures.</summary>
public sealed class InvitationTests
{
    private static readonly LinkDefinition s_linkWithEmail = MeetingWorld.CreateLinkContent(email: "marie@example.org");

    [Fact]
    public async Task Invite_Repeated_SendsOneMailEvenAfterTheQueueIsPurged()
    {
        await using var world = await MeetingWorld.StartAsync();

        await world.AddLinkAsync(s_linkWithEmail, invites: true);
        await world.AddLinkAsync(s_linkWithEmail, invites: true);
        await world.ResendInvitationAsync();
        Assert.Equal(["PUBLISH 0"], await world.DequeueInvitationMailsAsync());

        world.AdvanceDays(40);
        await world.DeleteSentMailsAsync();
        await world.AddLinkAsync(s_linkWithEmail, invites: true);
        Assert.Empty(await world.DequeueInvitationMailsAsync());
    }

    [Fact]
    public async Task Invite_ResentThenRevoked_IncrementsTheCalendarSequenceNumber()
    {
        await using var world = await MeetingWorld.StartAsync();
        await world.AddLinkAsync(s_linkWithEmail);
        Assert.Empty(await world.DequeueInvitationMailsAsync());

        await world.AddLinkAsync(s_linkWithEmail, invites: true);
        world.Advance(TimeSpan.FromMinutes(1));
        await world.ResendInvitationAsync();
        Assert.Equal(["PUBLISH 0", "PUBLISH 1"], await world.DequeueInvitationMailsAsync());

        await world.Meeting.RevokeLinkAsync("marie");
        await world.Meeting.RevokeLinkAsync("marie");
        Assert.Equal(["CANCEL 2"], await world.DequeueInvitationMailsAsync());
        await world.DeleteSentMailsAsync();
        await world.Meeting.RevokeLinkAsync("marie");
        Assert.Empty(await world.DequeueInvitationMailsAsync());
    }

    [Fact]
    public async Task RevokeLink_NoInvitationWasSent_SendsNoMail()
    {
        await using var world = await MeetingWorld.StartAsync();
        await world.AddLinkAsync(s_linkWithEmail);

        await world.Meeting.RevokeLinkAsync("marie");

        Assert.Empty(await world.DequeueInvitationMailsAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Invite_FirstEnqueueFails_IsSentOnceOnRetry(bool isRepeated)
    {
        await using var world = await MeetingWorld.StartAsync();
        world.MailFaults.ShouldFailEnqueue = true;
        await Assert.ThrowsAnyAsync<Exception>(() => world.AddLinkAsync(s_linkWithEmail, invites: true));
        await world.Cluster.RestartAsync(graceful: false);
        world.MailFaults.ShouldFailEnqueue = false;

        if (isRepeated)
        {
            await world.AddLinkAsync(s_linkWithEmail, invites: true);
        }
        else
        {
            await RunDailyReminderAsync(world);
        }

        await world.WaitForQueuedMailAsync();
        Assert.Equal(["PUBLISH 0"], await world.DequeueInvitationMailsAsync());
        await RunDailyReminderAsync(world);
        Assert.Empty(await world.DequeueInvitationMailsAsync());
    }

    [Fact]
    public async Task Invite_EnqueueResponseLost_IsSentOnce()
    {
        await using var world = await MeetingWorld.StartAsync();
        world.MailFaults.ShouldFailAfterStoring = true;
        await Assert.ThrowsAnyAsync<Exception>(() => world.AddLinkAsync(s_linkWithEmail, invites: true));
        world.MailFaults.ShouldFailAfterStoring = false;

        await world.AddLinkAsync(s_linkWithEmail, invites: true);

        Assert.Equal(["PUBLISH 0"], await world.DequeueInvitationMailsAsync());
    }

    private static async Task RunDailyReminderAsync(MeetingWorld world)
    {
        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingWorld.ExpiryReminderName);
        world.AdvanceDays(1);
        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingWorld.ExpiryReminderName);
    }
}
