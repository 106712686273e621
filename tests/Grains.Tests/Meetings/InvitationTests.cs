namespace Actors.Grains.Tests.Meetings;

/// <summary>Tests that each invitation is mailed exactly once, despite failures.</summary>
public sealed class InvitationTests
{
    private static readonly LinkContent s_marie = MeetingWorld.CreateLinkContent(email: "marie@example.org");

    [Fact]
    public async Task Invite_Repeated_SendsOneMailEvenAfterTheQueueIsPurged()
    {
        await using var world = await MeetingWorld.StartAsync();

        await world.AddLinkAsync(s_marie, invites: true);
        await world.AddLinkAsync(s_marie, invites: true);
        await world.InviteAgainAsync();
        Assert.Equal(["PUBLISH 0"], await world.TakeMailsAsync());

        world.AdvanceDays(40);
        await world.DeleteSentMailsAsync();
        await world.AddLinkAsync(s_marie, invites: true);
        Assert.Empty(await world.TakeMailsAsync());
    }

    [Fact]
    public async Task Invite_ResentThenRevoked_IncrementsTheSequenceNumber()
    {
        await using var world = await MeetingWorld.StartAsync();
        await world.AddLinkAsync(s_marie);
        Assert.Empty(await world.TakeMailsAsync());

        await world.AddLinkAsync(s_marie, invites: true);
        world.Advance(TimeSpan.FromMinutes(1));
        await world.InviteAgainAsync();
        Assert.Equal(["PUBLISH 0", "PUBLISH 1"], await world.TakeMailsAsync());

        await world.Meeting.RevokeLinkAsync("marie");
        await world.Meeting.RevokeLinkAsync("marie");
        Assert.Equal(["CANCEL 2"], await world.TakeMailsAsync());
        await world.DeleteSentMailsAsync();
        await world.Meeting.RevokeLinkAsync("marie");
        Assert.Empty(await world.TakeMailsAsync());
    }

    [Fact]
    public async Task Revoke_UninvitedLink_SendsNoMail()
    {
        await using var world = await MeetingWorld.StartAsync();
        await world.AddLinkAsync(s_marie);

        await world.Meeting.RevokeLinkAsync("marie");

        Assert.Empty(await world.TakeMailsAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Invite_EnqueueFails_IsSentOnce(bool isRepeated)
    {
        await using var world = await MeetingWorld.StartAsync();
        world.MailFaults.FailsEnqueue = true;
        await Assert.ThrowsAnyAsync<Exception>(() => world.AddLinkAsync(s_marie, invites: true));
        await world.Cluster.RestartAsync(graceful: false);
        world.MailFaults.FailsEnqueue = false;

        if (isRepeated)
        {
            await world.AddLinkAsync(s_marie, invites: true);
        }
        else
        {
            await RunDailyReminderAsync(world);
        }

        await world.WaitForQueuedMailAsync();
        Assert.Equal(["PUBLISH 0"], await world.TakeMailsAsync());
        await RunDailyReminderAsync(world);
        Assert.Empty(await world.TakeMailsAsync());
    }

    [Fact]
    public async Task Invite_EnqueueResponseLost_IsSentOnce()
    {
        await using var world = await MeetingWorld.StartAsync();
        world.MailFaults.LosesResponses = true;
        await Assert.ThrowsAnyAsync<Exception>(() => world.AddLinkAsync(s_marie, invites: true));
        world.MailFaults.LosesResponses = false;

        await world.AddLinkAsync(s_marie, invites: true);

        Assert.Equal(["PUBLISH 0"], await world.TakeMailsAsync());
    }

    private static async Task RunDailyReminderAsync(MeetingWorld world)
    {
        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingWorld.ExpiryReminder);
        world.AdvanceDays(1);
        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingWorld.ExpiryReminder);
    }
}
