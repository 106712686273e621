namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests that each invitation is mailed exactly once, despite failures.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class InvitationTests(SharedCluster cluster)
{
    private static readonly LinkDefinition s_linkWithEmail = MeetingWorld.CreateLinkContent(email: "marie@example.org");

    [Fact]
    public async Task Invite_Repeated_SendsOneMailEvenAfterTheQueueIsPurged()
    {
        await using var world = await cluster.CreateWorldAsync();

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
        await using var world = await cluster.CreateWorldAsync();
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
    public async Task Reschedule_AfterALinkHasExpired_DoesNotEmailItsHolder()
    {
        await using var world = await cluster.CreateWorldAsync();
        await world.AddLinkAsync(s_linkWithEmail with { NotAfter = world.Now.AddMinutes(1) }, invites: true);
        Assert.Single(await world.DequeueInvitationMailsAsync());
        world.Advance(TimeSpan.FromMinutes(2));

        Assert.Equal(RescheduleStatus.Done, await world.Meeting.RescheduleAsync(new(world.Start, Venue: "Shelter")));

        Assert.Empty(await world.DequeueInvitationMailsAsync());
    }

    [Fact]
    public async Task Resend_AUsedSingleUseLink_ReplacesItOnce()
    {
        await using var world = await cluster.CreateWorldAsync();
        var link = await world.AddLinkAsync(s_linkWithEmail with { IsSingle = true }, invites: true);
        await world.JoinAsync(link, "phone");

        var renewed = await world.ResendInvitationAsync();
        await world.ResendInvitationAsync();

        Assert.Equal(["PUBLISH 0", "PUBLISH 1"], await world.DequeueInvitationMailsAsync());
        Assert.Equal(MeetingStatus.Done, (await world.JoinAsync(renewed, "laptop")).Status);
        Assert.Equal(MeetingStatus.Used, (await world.JoinAsync(renewed, "tablet")).Status);
    }

    [Fact]
    public async Task RevokeLink_WithoutNotifying_NeverSendsMail()
    {
        await using var world = await cluster.CreateWorldAsync();
        var link = await world.AddLinkAsync(s_linkWithEmail, invites: true);

        await world.Meeting.RevokeLinkAsync("marie", notifies: false);

        Assert.Equal(MeetingStatus.Revoked, (await world.JoinAsync(link)).Status);
        await world.Meeting.CancelAsync();
        Assert.Equal(["PUBLISH 0"], await world.DequeueInvitationMailsAsync());
    }

    [Fact]
    public async Task RevokeLink_NoInvitationWasSent_SendsNoMail()
    {
        await using var world = await cluster.CreateWorldAsync();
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
        await using var world = await cluster.CreateWorldAsync();
        world.MailFaults.ShouldFailAfterStoring = true;
        await Assert.ThrowsAnyAsync<Exception>(() => world.AddLinkAsync(s_linkWithEmail, invites: true));
        world.MailFaults.ShouldFailAfterStoring = false;

        await world.AddLinkAsync(s_linkWithEmail, invites: true);

        Assert.Equal(["PUBLISH 0"], await world.DequeueInvitationMailsAsync());
    }

    [Fact]
    public async Task Reschedule_RepeatedAndThenCancelled_SendsOneUpdateAndOneCancellationPerInvitee()
    {
        await using var world = await cluster.CreateWorldAsync();
        await world.AddLinkAsync(s_linkWithEmail, invites: true);
        await world.AddLinkAsync(s_linkWithEmail with { Id = "paul", Email = "paul@example.org" }, invites: true);
        await world.AddLinkAsync(s_linkWithEmail with { Id = "never-invited" });
        await world.DequeueInvitationMailsAsync();
        var move = new RescheduleMeeting(world.Now.AddMinutes(1));

        Assert.Equal(RescheduleStatus.Done, await world.Meeting.RescheduleAsync(move));
        Assert.Equal(RescheduleStatus.Done, await world.Meeting.RescheduleAsync(move));
        Assert.Equal(["PUBLISH 1", "PUBLISH 1"], await world.DequeueInvitationMailsAsync());

        // The meeting is cancelled after its start, while BigBlueButton is down.
        world.Advance(TimeSpan.FromMinutes(2));
        world.Bbb.IsUnavailable = true;
        Assert.Equal(MeetingStatus.Done, await world.Meeting.CancelAsync());
        Assert.Equal(MeetingStatus.Done, await world.Meeting.CancelAsync());
        Assert.Equal(["CANCEL 2", "CANCEL 2"], await world.DequeueInvitationMailsAsync());
        Assert.Equal(RescheduleStatus.Closed, await world.Meeting.RescheduleAsync(move));
    }

    [Fact]
    public async Task Reschedule_Interrupted_SendsTheUpdateAMinuteLater()
    {
        await using var world = await cluster.CreateWorldAsync();
        await world.AddLinkAsync(s_linkWithEmail, invites: true);
        await world.DequeueInvitationMailsAsync();
        // Keep the wait for the reminder from matching another one-minute timer.
        world.AdvanceSeconds(1);
        world.MailFaults.ShouldFailEnqueue = true;
        await Assert.ThrowsAnyAsync<Exception>(() => world.Meeting.RescheduleAsync(new(world.Now.AddDays(7))));
        world.MailFaults.ShouldFailEnqueue = false;

        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingGrain.ReminderName);
        world.AdvanceSeconds(60);

        await world.WaitForQueuedMailAsync();
        Assert.Equal(["PUBLISH 1"], await world.DequeueInvitationMailsAsync());
    }

    [Fact]
    public async Task Review_AfterAMoveAndASilentRevocation_RecallsTheOutdatedInvitations()
    {
        await using var world = await cluster.CreateWorldAsync();
        var cancellation = TestContext.Current.CancellationToken;
        var services = world.Cluster.Services;
        await world.AddLinkAsync(s_linkWithEmail, invites: true);
        await world.AddLinkAsync(s_linkWithEmail with { Id = "paul", Email = "paul@example.org" }, invites: true);
        await world.Meeting.RescheduleAsync(new(world.Start.AddHours(1)));
        await world.Meeting.RevokeLinkAsync("paul", notifies: false);

        var store = services.GetRequiredService<MailStore>();
        var current = new List<OutgoingMail>();
        foreach (var row in await store.ClaimDueAsync(world.Now, world.Now.AddYears(1), 10, cancellation))
        {
            var mail = row.ReadMail()!;
            var reviewer = services.GetServices<IMailReviewer>().Single(candidate => candidate.CanReview(mail.Id));
            if (await reviewer.ReviewAsync(new(row.Id, mail, world.Now), cancellation) is { } reviewed)
            {
                current.Add(reviewed);
            }
        }

        var update = Assert.Single(current);
        Assert.Contains("marie@example.org", JsonSerializer.Serialize(update), StringComparison.Ordinal);
        Assert.Contains("SEQUENCE:1", update.Calendar!.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task AddLink_DroppingARevokedLinkWithAPendingCancellation_SendsTheCancellationFirst()
    {
        await using var world = await MeetingWorld.StartAsync(maxLinks: 1);
        await world.AddLinkAsync(s_linkWithEmail, invites: true);
        await world.DequeueInvitationMailsAsync();
        world.MailFaults.ShouldFailEnqueue = true;
        await Assert.ThrowsAnyAsync<Exception>(() => world.Meeting.RevokeLinkAsync("marie"));
        world.MailFaults.ShouldFailEnqueue = false;

        await world.AddLinkAsync(s_linkWithEmail with { Id = "paul" });

        Assert.Equal(["CANCEL 1"], await world.DequeueInvitationMailsAsync());
        Assert.Equal("paul", (await world.GetOnlyLinkAsync()).Content.Id);
    }

    private static async Task RunDailyReminderAsync(MeetingWorld world)
    {
        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingGrain.ReminderName);
        world.AdvanceDays(1);
        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingGrain.ReminderName);
    }
}
