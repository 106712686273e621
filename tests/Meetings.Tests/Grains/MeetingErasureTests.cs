using Actors.Privacy;

namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests the erasure of participants and meetings, and that every meeting expires.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class MeetingErasureTests(SharedCluster cluster)
{
    private const string Origin = "https://counter.example.org";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Erase_AParticipantAndThenTheMeeting_DisablesTheLinksAndRejectsRetriedRequests()
    {
        await using var world = await cluster.CreateWorldAsync();
        var handlers = world.Cluster.Services.GetServices<IPersonalDataHandler>().ToList();
        var participants = handlers.OfType<ParticipantDataHandler>().Single();
        var meetings = handlers.OfType<MeetingDataHandler>().Single();
        var marie = MeetingWorld.CreateLinkContent(email: "marie@example.org");
        var link = await world.AddLinkAsync(marie, invites: true);
        var other = await world.AddLinkAsync(marie with { Id = "paul", Name = "Paul", Email = null });
        var content = (await world.Meeting.GetAsync())!.Content;
        await world.DequeueInvitationMailsAsync();

        var participant = Assert.Single(await participants.FindAsync(new("Marie@example.org"), Cancellation));
        Assert.NotNull(await participants.ExportAsync(participant.Id, Cancellation));
        Assert.Null(await meetings.ExportAsync(participant.Id, Cancellation));
        Assert.Single((await participants.FindTracesAsync(participant.Id, Cancellation)).MailIdPrefixes);
        await participants.EraseAsync(participant.Id, Cancellation);
        await world.Cluster.DeactivateAllAsync();

        Assert.Equal(MeetingStatus.Unknown, (await world.JoinAsync(link)).Status);
        Assert.Equal(LinkStatus.NotUnique, (await world.Meeting.AddLinkAsync(new(marie, true, Origin))).Status);
        Assert.Empty(await participants.FindAsync(new("marie"), Cancellation));
        Assert.Empty(await world.DequeueInvitationMailsAsync());
        Assert.Equal(MeetingStatus.Done, (await world.JoinAsync(other)).Status);

        var meeting = Assert.Single(await meetings.FindAsync(new("rdv"), Cancellation));
        world.Bbb.IsUnavailable = true;
        await meetings.EraseAsync(meeting.Id, Cancellation);
        world.Bbb.IsUnavailable = false;

        Assert.Null(await meetings.ExportAsync(meeting.Id, Cancellation));
        Assert.Empty(await participants.FindAsync(new("paul"), Cancellation));
        Assert.Equal(MeetingStatus.Unknown, (await world.JoinAsync(other)).Status);
        Assert.Equal(MeetingStatus.NotUnique, (await world.Meeting.CreateAsync(new(content, Origin))).Status);
    }

    [Theory]
    [InlineData("Ines Roux", "Hugo Marchal")]
    [InlineData("Hugo Marchal", "Ines Roux")]
    public async Task Export_OfAMeetingsGuestOrHost_DoesNotNameTheOther(string own, string other)
    {
        await using var world = await cluster.CreateWorldAsync();
        var content = (await world.Meeting.GetAsync())!.Content with
        {
            Name = "Appointment with Ines Roux",
            UserFullName = "Ines Roux",
            AgentFullName = "Hugo Marchal",
        };
        var meeting = world.Cluster.Grains.GetMeetingGrain(Guid.NewGuid());
        await meeting.CreateAsync(new(content, Origin));
        var host = MeetingWorld.CreateLinkContent() with
        {
            Id = "hugo",
            Role = MeetingRole.Agent,
            Name = "Hugo Marchal",
        };
        await meeting.AddLinkAsync(new(host, false, Origin));

        List<PersonalDataSection> sections = [];
        var handlers = world.Cluster.Services.GetServices<IPersonalDataHandler>();
        foreach (var handler in handlers.Where(handler => handler is MeetingDataHandler or ParticipantDataHandler))
        {
            foreach (var record in await handler.FindAsync(new(own), Cancellation))
            {
                sections.AddRange((await handler.ExportAsync(record.Id, Cancellation))!);
            }
        }

        var fields = sections.SelectMany(section => section.Items).SelectMany(item => item);
        var export = string.Join(' ', fields.Select(field => field.Value));
        Assert.Contains(own, export, StringComparison.Ordinal);
        Assert.DoesNotContain(other, export, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public async Task Erase_AMeeting_CallsBigBlueButtonUnlessARestoreIsWaiting(bool isRestoring, int endCallCount)
    {
        await using var world = await MeetingWorld.StartAsync();
        var meetings = world.Cluster.Services.GetServices<IPersonalDataHandler>().OfType<MeetingDataHandler>().Single();
        var meeting = Assert.Single(await meetings.FindAsync(new("rdv"), Cancellation));
        if (isRestoring)
        {
            world.Cluster.Services.GetRequiredService<RestoreGate>().Close(services: []);
        }

        await meetings.EraseAsync(meeting.Id, Cancellation);

        Assert.Null(await meetings.ExportAsync(meeting.Id, Cancellation));
        Assert.Equal(endCallCount, world.Bbb.EndCallCount);
    }

    [Fact]
    public async Task Meeting_RenamedTwice_IsFoundAndTracedByEverySubject()
    {
        await using var world = await cluster.CreateWorldAsync();
        var meetings = world.Cluster.Services.GetServices<IPersonalDataHandler>().OfType<MeetingDataHandler>().Single();
        var first = (await world.Meeting.GetAsync())!.Content;
        await world.Meeting.RescheduleAsync(new(world.Now.AddDays(1), Name: "Omar Haddad"));
        await world.Meeting.RescheduleAsync(new(world.Now.AddDays(1), Name: "Hearing"));
        await world.Cluster.DeactivateAllAsync();

        var found = Assert.Single(await meetings.FindAsync(new("Omar Haddad"), Cancellation));
        var traces = await meetings.FindTracesAsync(found.Id, Cancellation);

        Assert.Equal(
            [first.Name, "Omar Haddad", "Hearing", first.IdempotentId],
            traces.Audit.Select(trace => trace.Subject.Id)
        );
    }

    [Fact]
    public async Task Meeting_WithADistantEndAndNoReminder_IsDeletedWithinThreeYears()
    {
        await using var world = await MeetingWorld.StartAsync();
        var content = (await world.Meeting.GetAsync())!.Content with { NotAfter = world.Now.AddYears(100) };
        var endless = world.Cluster.Grains.GetMeetingGrain(Guid.NewGuid());
        await endless.CreateAsync(new(content, Origin));
        var reminders = world.Cluster.Services.GetRequiredService<IReminderTable>();
        var reminder = await reminders.ReadRow(endless.GetGrainId(), MeetingGrain.ReminderName, Cancellation);
        await reminders.RemoveRow(endless.GetGrainId(), MeetingGrain.ReminderName, reminder!.ETag!, Cancellation);
        await world.Cluster.RestartAsync();

        world.AdvanceDays(3 * 365);

        endless = world.Cluster.Grains.GetGrain<IMeetingGrain>(endless.GetGrainId());

        // GetAsync interleaves with the deletion, so it can return the meeting just after the state is cleared.
        await world.Cluster.AdvanceUntilAsync(
            async () =>
                !await world.Cluster.HasStoredStateAsync(endless, MeetingState.Name)
                && await endless.GetAsync() is null,
            TimeSpan.FromMinutes(1),
            Cancellation
        );
    }
}
