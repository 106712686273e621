using Actors.Privacy;

namespace Actors.Meetings.Tests.Grains;

[Collection(SharedClusterCollection.Name)]
public sealed class HandOverTests(SharedCluster cluster)
{
    private static readonly LinkDefinition s_guest = MeetingWorld.CreateLinkContent(email: "m@example.org");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task HandOver_InterruptedByACrash_FinishesOnceAndEndsAllLinksOfTheFormerHost()
    {
        await using var world = await MeetingWorld.StartAsync();
        var anna = await AddColleagueAsync(world, "Anna");
        var karim = await AddColleagueAsync(world, "Karim") with { ReplacedLink = 1 };
        await world.Meeting.AssignHostAsync(anna);
        var invited = await world.GetOnlyLinkAsync();
        var ownContent = invited.Content with { Id = "host Anna", Email = null };
        var own = await world.Meeting.AddLinkAsync(new(ownContent, Invites: false, anna.Address, anna.Account));
        var guest = await world.AddLinkAsync(s_guest, invites: true);
        await world.DequeueInvitationMailsAsync();
        world.MailFaults.ShouldFailEnqueue = true;

        await world
            .Cluster.Grains.GetHandOverGrain()
            .StartAsync([new(world.MeetingId, karim), new(Guid.NewGuid(), karim)]);
        await MeetingWorld.WaitUntilAsync(async () => await GetProgressAsync() is { Work.Status: WorkStatus.Retrying });
        await world.Cluster.RestartAsync(graceful: false);
        world.MailFaults.ShouldFailEnqueue = false;
        await MeetingWorld.WaitUntilAsync(async () => await GetProgressAsync() is { Work.Status: WorkStatus.Done });

        Assert.Equal(new(new(WorkStatus.Done, 1, 1), Skipped: 1), await GetProgressAsync());
        var mails = await world.DequeueInvitationMailsAsync();
        Assert.Equal(["CANCEL 2", "PUBLISH 0", "PUBLISH 1"], mails.Order(StringComparer.Ordinal));
        Assert.Equal(MeetingStatus.Revoked, (await world.JoinAsync(invited)).Status);
        Assert.Equal(MeetingStatus.Revoked, (await world.JoinAsync(own.Link!)).Status);
        Assert.Equal(MeetingStatus.Done, (await world.JoinAsync(guest)).Status);

        Task<HandOverProgress?> GetProgressAsync() => world.Cluster.Grains.GetHandOverGrain().GetProgressAsync();
    }

    [Fact]
    public async Task FormerHostsEmail_AfterAHandOver_SaysWhoHoldsTheMeeting()
    {
        await using var world = await cluster.CreateWorldAsync();
        await world.Meeting.AssignHostAsync(await AddColleagueAsync(world, "Anna"));
        await world.DequeueInvitationMailsAsync();

        await world.Meeting.AssignHostAsync(await AddColleagueAsync(world, "Karim") with { ReplacedLink = 1 });

        var store = world.Cluster.Services.GetRequiredService<MailStore>();
        var mails = await store.ClaimDueAsync(world.Now, world.Now.AddYears(1), 100, Cancellation);
        var toAnna = Assert.Single(mails.Select(mail => JsonNode.Parse(mail.Payload)!["Mail"]!), mail =>
            (string?)mail["Calendar"]!["Method"] is "CANCEL"
        );
        Assert.StartsWith("No longer your meeting", (string?)toAnna["Subject"], StringComparison.Ordinal);
        Assert.Contains("takes place with Karim", toAnna.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Meeting_PassedOnTwice_RemembersItsFirstHostAndIgnoresALateRepeat()
    {
        await using var world = await cluster.CreateWorldAsync();
        var anna = await AddColleagueAsync(world, "Anna");
        var karim = await AddColleagueAsync(world, "Karim") with { ReplacedLink = 1 };
        await world.Meeting.AssignHostAsync(anna);
        await world.Meeting.AssignHostAsync(karim);
        await world.Meeting.AssignHostAsync(await AddColleagueAsync(world, "Lea") with { ReplacedLink = 2 });
        Assert.Equal(anna.Account, Assert.Single((await ReadAsync(world)).Hosts).StandsInFor);

        await world.Meeting.AssignHostAsync(anna with { ReplacedLink = 3 });

        Assert.Equal(LinkStatus.UnknownLink, await world.Meeting.AssignHostAsync(karim));
        Assert.True((await ReadAsync(world)).Hosts is [{ Name: "Anna", StandsInFor: null }]);
    }

    [Fact]
    public async Task HostsInvitation_IsUpdatedForTheFirstGuestsOnly_AndReplacedIfAGuestIsErased()
    {
        await using var world = await cluster.CreateWorldAsync();
        await world.Meeting.AssignHostAsync(await AddColleagueAsync(world, "Anna"));
        foreach (var name in (string[])["Marie", "Omar", "Paul", "Rita", "Sam", "Tom"])
        {
            await world.AddLinkAsync(s_guest with { Id = name, Name = name });
        }

        var handler = world
            .Cluster.Services.GetServices<IPersonalDataHandler>()
            .OfType<ParticipantDataHandler>()
            .First();
        var record = Assert.Single(await handler.FindAsync(new("Marie"), Cancellation));
        await handler.EraseAsync(record.Id, Cancellation);

        // The invitation and its four updates, which had the sequences 0 to 4, were still waiting.
        Assert.Equal(["PUBLISH 5"], await world.DequeueInvitationMailsAsync());
        Assert.Equal("Omar, Paul, Rita…", (await ReadAsync(world)).GuestNames);
    }

    [Fact]
    public async Task HostsCancellation_NamesTheGuests_AndIsReplacedIfOneIsErased()
    {
        await using var world = await cluster.CreateWorldAsync();
        await world.AddLinkAsync(s_guest with { Id = "Marie", Name = "Marie" });
        await world.AddLinkAsync(s_guest with { Id = "Omar", Name = "Omar" });
        await world.Meeting.AssignHostAsync(await AddColleagueAsync(world, "Anna"));
        await world.DequeueInvitationMailsAsync();
        await world.Meeting.CancelAsync();
        var services = world.Cluster.Services;
        var handler = services.GetServices<IPersonalDataHandler>().OfType<ParticipantDataHandler>().First();

        await handler.EraseAsync(Assert.Single(await handler.FindAsync(new("Marie"), Cancellation)).Id, Cancellation);

        var waiting = await services
            .GetRequiredService<MailStore>()
            .ClaimDueAsync(world.Now, world.Now.AddYears(1), 10, Cancellation);
        var mail = Assert.Single(waiting).ReadMail()!;
        Assert.Equal(MailCalendar.Cancel, mail.Calendar!.Method);
        Assert.Contains(" – Omar · ", mail.Subject, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "Anna")]
    [InlineData(false, "")]
    public async Task Meeting_WhoseHostIsDeactivated_KeepsThatHostOnlyIfItWasOver(bool wasOver, string expected)
    {
        await using var world = await cluster.CreateWorldAsync();
        var anna = await AddColleagueAsync(world, "Anna");
        await world.Meeting.AssignHostAsync(anna);
        world.AdvanceDays(wasOver ? 7 : 0);

        await DeactivateAsync(world, anna);
        Assert.Equal(expected, (await ReadAsync(world)).HostNames);
        await world.Meeting.UpdateListAsync();
        world.AdvanceDays(7);
        Assert.Equal(expected, (await ReadAsync(world)).HostNames);

        await world.Meeting.RescheduleAsync(new(world.Now.AddDays(1)));
        world.AdvanceDays(2);
        Assert.Empty((await ReadAsync(world)).Hosts);
    }

    [Fact]
    public async Task PastMeeting_WhoseHostLosesTheRole_KeepsThatHost()
    {
        await using var world = await cluster.CreateWorldAsync();
        var anna = await AddColleagueAsync(world, "Anna");
        await world.Meeting.AssignHostAsync(anna);
        world.AdvanceDays(7);

        await world.SetRolesAsync(anna.Account, "[]");
        Assert.Equal("Anna", (await ReadAsync(world)).HostNames);
        await world.Meeting.UpdateListAsync();
        Assert.Equal("Anna", (await ReadAsync(world)).HostNames);
    }

    [Fact]
    public async Task Close_RightAfterItsHostWasDeactivated_SendsThatHostNothing()
    {
        await using var world = await cluster.CreateWorldAsync();
        var anna = await AddColleagueAsync(world, "Anna");
        await world.Meeting.AssignHostAsync(anna);
        Assert.Single(await world.DequeueInvitationMailsAsync());
        await DeactivateAsync(world, anna);

        Assert.Equal(MeetingStatus.Done, await world.Meeting.EndConferenceAsync(close: true));

        Assert.Empty(await world.DequeueInvitationMailsAsync());
    }

    [Fact]
    public async Task AssignHost_InPlaceOfAPastHostWhoHasLeft_AddsTheNewHost()
    {
        await using var world = await cluster.CreateWorldAsync();
        var anna = await AddColleagueAsync(world, "Anna");
        await world.Meeting.AssignHostAsync(anna);
        world.AdvanceDays(7);
        await DeactivateAsync(world, anna);

        await world.Meeting.AssignHostAsync(await AddColleagueAsync(world, "Karim") with { ReplacedLink = 1 });

        Assert.Equal("Anna, Karim", (await ReadAsync(world)).HostNames);
    }

    [Fact]
    public async Task AssignHost_AfterReactivation_UpdatesTheEventInTheHostsCalendar()
    {
        await using var world = await cluster.CreateWorldAsync();
        var services = world.Cluster.Services;
        var anna = await AddColleagueAsync(world, "Anna");
        await world.Meeting.AssignHostAsync(anna);
        await DeactivateAsync(world, anna);
        await world.Meeting.UpdateListAsync();
        await services.GetRequiredService<StaffAccountStore>().ReactivateAsync(anna.Account, Cancellation);

        await world.Meeting.AssignHostAsync(anna);

        var mails = await services
            .GetRequiredService<MailStore>()
            .ClaimDueAsync(world.Now, world.Now.AddYears(1), 10, Cancellation);
        var events = mails
            .Select(mail => Ical.Net.Calendar.Load(mail.ReadMail()!.Calendar!.Text)!.Events.Single())
            .ToList();
        Assert.Equal([0, 1], events.Select(entry => entry.Sequence).Order());
        Assert.Equal(events[0].Uid, events[1].Uid);
    }

    [Fact]
    public async Task Meeting_ListedByTheLastRelease_GetsItsHostFromTheAddressOfALink()
    {
        await using var world = await MeetingWorld.StartAsync();
        await world.AddLinkAsync(s_guest with { Role = MeetingRole.Agent, Email = "ANNA@example.org" });
        var anna = await AddColleagueAsync(world, "Anna");
        const string ForgetSql = "DELETE FROM meeting_host; UPDATE meeting SET guest_names = NULL, ends = NULL";
        await world.Cluster.Services.GetRequiredService<Tables>().WriteAsync(ForgetSql, parameters: null, Cancellation);

        await world.Cluster.AdvanceUntilAsync(
            async () => (await ReadAsync(world)).End is not null,
            TimeSpan.FromSeconds(20),
            Cancellation
        );

        Assert.Equal(anna.Account, Assert.Single((await ReadAsync(world)).Hosts).Key);
    }

    private static async Task<Appointment> ReadAsync(MeetingWorld world)
    {
        var services = world.Cluster.Services;
        var page = await services
            .GetRequiredService<MeetingList>()
            .ListAsync(new(), [world.MeetingId], from: null, Cancellation);
        return Assert.Single(
            await services.GetRequiredService<AppointmentStore>().DescribeAsync(page.Items, Cancellation)
        );
    }

    private static async Task DeactivateAsync(MeetingWorld world, AssignHost host) =>
        await world
            .Cluster.Services.GetRequiredService<StaffAccountStore>()
            .TryDeactivateAsync(host.Account, allowLastAdmin: true, Cancellation);

    private static async Task<AssignHost> AddColleagueAsync(MeetingWorld world, string name) =>
        new(await world.CreateAccountAsync(name), ReplacedLink: null, "en", "https://example.org");
}
