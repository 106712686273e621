using Actors.Api.Auth;

namespace Actors.Meetings.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class MeetingsConsoleTests(ConsoleHost host)
{
    private BbbDouble Bbb => host.Modules.OfType<MeetingsConsoleSetup>().Single().Bbb;

    private RecordingDeletionQueue RecordingDeletions =>
        host.Factory.Services.GetRequiredService<RecordingDeletionQueue>();

    [Fact]
    public async Task RecordingsCard_WhileRecordingIsOff_IsHidden()
    {
        await using var page = await host.OpenPageAsync("/console/meetings");
        await page.ClickAsync("New meeting");
        await page.FillAsync("Subject", "Off the record");

        await page.SubmitAsync();

        Assert.Equal("No", page.GetDefinitionValue("Allow recording"));
        Assert.DoesNotContain("Recordings", page.GetTexts("h2"));
    }

    [Fact]
    public async Task BookAgain_AfterACancellation_CreatesTheSameMeetingForTheSameGuest()
    {
        await using var page = await host.OpenPageAsync("/console/meetings");
        await page.ClickAsync("New meeting");
        await page.FillAsync("Subject", "Rent arrears");
        await page.FillAsync("Start", "2099-02-15T10:00");
        await page.FillAsync("Guest", "Wanda Roux wanda@example.org");
        await page.SubmitAsync();
        await page.ClickAndConfirmAsync("Cancel meeting", "for good");

        await page.ClickAsync("Book again");
        await page.SubmitAsync();

        var meetings = await host.ListItemsAsync("/api/meetings?search=arrears");
        Assert.Equal(2, meetings.Count);
        Assert.Single(meetings.DistinctBy(meeting => $"{meeting["name"]} {meeting["start"]}", StringComparer.Ordinal));
        await page.RefreshUntilAsync(() => page.ShowsText("Join as host"));
        page.ShouldHaveRow("Wanda Roux", "wanda@example.org");
    }

    [Fact]
    public async Task Meeting_WithAGuestButNoHost_IsReportedInTheFormAndOnHome()
    {
        await using var page = await host.OpenPageAsync("/console/meetings");
        await page.ClickAsync("New meeting");
        await page.FillAsync("Subject", "Unattended");
        await page.FillAsync("Guest", "Noor Aziz");
        page.ShouldShow("This meeting has guests but no host.");

        await page.SubmitAsync();

        await using var home = await host.OpenPageAsync("/console");
        await home.RefreshUntilAsync(() => home.ShowsText("No host was chosen"));
    }

    [Fact]
    public async Task WaitingGuest_OnAnyPage_IsAnnouncedWithAJoinButtonUntilTheyLeave()
    {
        var cancellation = TestContext.Current.CancellationToken;
        await host.PostAsync(
            "/bbb/visio/meeting",
            new
            {
                name = "Parking",
                idempotent_id = "p",
                user_full_name = "Zoé",
            }
        );
        var meeting = Assert.Single(await host.ListItemsAsync("/api/meetings?search=parking"));
        var visit = $"/api/meetings/{meeting["id"]}/lobby/{Guid.NewGuid()}".ToUri();
        await using var page = await host.OpenPageAsync("/console");
        using var guest = host.Factory.CreateClient();

        using var arrived = await guest.PutAsync(visit, content: null, cancellation);
        await page.RefreshUntilAsync(() => page.ShowsText("Zoé is waiting."));
        Assert.Equal("Parking", Assert.Single(page.GetTexts("[aria-live=assertive] a")));
        await using var list = await host.OpenPageAsync("/console/meetings?show=all");
        list.ShouldHaveRow("Parking", "Waiting for the host");
        await page.ClickAsync("Join");
        page.ShouldShow($"{meeting["id"]}/join/link/");

        using var left = await guest.DeleteAsync(visit, cancellation);
        await page.RefreshUntilAsync(() => page.GetTexts("#alerts section").Length == 0);
    }

    [Fact]
    public async Task Staff_CanCreateAMeetingInvitePeopleAndCloseIt()
    {
        await using var page = await host.OpenPageAsync("/console/meetings");
        await page.ClickAsync("New meeting");
        await page.FillAsync("Subject", "P ");
        await page.SubmitExpectingErrorAsync("at least 2 characters");
        await page.FillAsync("Subject", "Permit interview");
        await page.FillAsync("Start", "2020-05-06T10:00");
        await page.SubmitExpectingErrorAsync("The meeting would already be over.");
        await page.FillAsync("Start", "2099-05-06T10:00");
        await page.FillAsync("What to bring", "Passport\nContract");
        await page.SubmitAsync();
        Assert.Equal("Passport, Contract", page.GetDefinitionValue("What to bring"));

        await page.ClickAsync("Invite participants");
        await page.FillAsync("Participants", "Marie Dupont <marie@example.org>\nOmar omar@");
        await page.SubmitExpectingErrorAsync("Correct the line “Omar omar@”");
        await page.FillAsync("Participants", "Marie Dupont <marie@example.org>\nOmar Haddad");
        await page.SubmitAsync();
        page.ShouldHaveRow("Marie Dupont", "marie@example.org");
        page.ShouldHaveRow("Omar Haddad", "Link only");
        await page.ClickAsync("Marie Dupont");
        await page.ClickAsync("Resend invitation");
        page.ShouldShow("Nothing was sent, because this invitation was queued less than a minute ago.");
        await page.ClickAsync("Omar Haddad");
        page.ShouldShow("/join/link/");
        await page.ClickAndConfirmAsync("Revoke", "Revoke the link for Omar Haddad?");
        page.ShouldHaveRow("Omar Haddad", "Revoked");
        page.ShouldShow("#link=");
        await page.ClickAndConfirmAsync("Disable shared link", "All guests will need a personal link");
        page.ShouldShow("This meeting is by invitation only");
        Assert.False(page.ShowsText("/join/link/"));

        var booked = Assert.Single(await host.ListItemsAsync("/api/meetings?search=interview"));
        var conference = Bbb.Conferences[(string)booked["id"]!];
        conference.UserIds["Marie"] = "w_1";
        conference.Participants.Enqueue(("Marie", "VIEWER"));
        await page.RefreshUntilAsync(() => page.ShowsText("Close meeting") && page.ShowsText("End conference"));
        await page.ClickAsync("End conference");
        Assert.False(page.FindField("Also close the meeting").HasAttribute("checked"));
        await page.SetCheckboxAsync("Also close the meeting");
        page.ShouldShow("closing does not tell the invitees");
        await page.SubmitAsync();
        var links = await host.ListItemsAsync($"/api/meetings/{booked["id"]}/links?search=marie");
        Assert.Null(Assert.Single(links)["revoked"]);
        await page.ClickAsync("All meetings");
        await page.ClickAsync("All");
        await page.RefreshUntilAsync(() => !page.ShowsText("1 participant"));
        page.ShouldHaveRow("Permit interview", "6 May 2099 10:00", "Cancelled");
        var meeting = Assert.Single(await host.ListItemsAsync("/api/meetings?search=interview"));
        Assert.Equal(new DateTimeOffset(2099, 5, 6, 8, 0, 0, TimeSpan.Zero), (DateTimeOffset?)meeting["start"]);
        Assert.NotNull(meeting["closed"]);
    }

    [Theory]
    [InlineData("Start", "2099-01-05T14:00")]
    [InlineData("Place", "Room 2")]
    public async Task Edit_AfterAColleagueChangedAnotherField_KeepsBoth(string label, string value)
    {
        await using var page = await host.OpenPageAsync("/console/meetings");
        await page.ClickAsync("New meeting");
        await page.FillAsync("Subject", $"Jury {label}");
        await page.SubmitAsync();
        await page.ClickAsync("Edit or reschedule");
        await using var colleague = await host.OpenPageAsync("/console/meetings");
        await colleague.ClickAsync($"Jury {label}");
        await colleague.ClickAsync("Edit or reschedule");
        await colleague.FillAsync(label, value);
        await colleague.SubmitAsync();

        await page.FillAsync("What to bring", "Diploma");
        await page.SubmitAsync();

        page.ShouldShow("Diploma");
        await page.ClickAsync("Edit or reschedule");
        Assert.Equal(value, page.FindField(label).GetAttribute("value"));
    }

    [Fact]
    public async Task Edit_OfTheSubject_KeepsAStartWithSeconds()
    {
        var meeting = await CreateMeetingAsync("Punctual", "2099-01-05T14:00:30Z");
        await using var page = await host.OpenPageAsync("/console/meetings?show=all");
        await page.ClickAsync("Punctual");
        await page.ClickAsync("Edit or reschedule");

        await page.FillAsync("Subject", "Very punctual");
        await page.SubmitAsync();

        var saved = await host.GetAsync($"/api/meetings/{meeting["id"]}");
        Assert.Contains("Very punctual", saved.ToJsonString(), StringComparison.Ordinal);
        Assert.Contains(":00:30", saved.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Invite_AList_IsCheckedFirstAndMayShareAnAddress()
    {
        await using var page = await host.OpenPageAsync("/console/meetings");
        await page.ClickAsync("New meeting");
        await page.FillAsync("Subject", "Family");
        await page.SubmitAsync();
        await page.ClickAsync("Invite participants");
        await page.FillAsync("Participants", "Léo Hoarau\t06 12 34\th@example.org\nAnne Hoarau h@example.org");
        await page.SubmitAsync();
        page.ShouldHaveRow("Anne Hoarau", "h@example.org");

        await page.ClickAsync("Invite participants");
        await page.FillAsync("Participants", "Léo Hoarau H@example.org");
        await page.SubmitExpectingErrorAsync("Léo Hoarau is already invited.");
        await page.FillAsync("Participants", "Paul\nAnne Hoarau h@example.org");
        await page.SetCheckboxAsync("Single-use link");
        await page.SubmitExpectingErrorAsync("Anne Hoarau is already invited with other details.");

        var meeting = Assert.Single(await host.ListItemsAsync("/api/meetings?search=hoarau"));
        var links = await host.ListItemsAsync($"/api/meetings/{meeting["id"]}/links?sort=name");
        Assert.Equal(["Anne Hoarau", "Léo Hoarau"], links.Select(link => (string)link["name"]!));
    }

    [Fact]
    public async Task JoinAsHost_InvitedAtTheAccountsAddress_CreatesNoSecondLink()
    {
        var invitation = new InviteStaffRequest("karim@example.org", "Karim", [new("admin", [], ExpiresAt: null)]);
        var invited = await host.PostAsync("/api/staff", invitation);
        var karim = new Caller((string)invited["accountId"]!, invitation.Name, [Scopes.Admin]);
        await using var page = await host.OpenPageAsync("/console/meetings");
        await page.ClickAsync("New meeting");
        await page.FillAsync("Subject", "Recruitment");
        await page.SubmitAsync();
        await page.ClickAsync("Invite participants");
        await page.FillAsync("Participants", "Karim Benaïssa Karim@example.org");
        await page.SelectAsync("Role", "Host");
        await page.SubmitAsync();
        await using var ownPage = await host.OpenPageAsync(page.Path, user: karim.ToPrincipal("Session"));

        await ownPage.ClickAsync("Join as host");

        var meeting = Assert.Single(await host.ListItemsAsync("/api/meetings?search=recruitment"));
        ownPage.ShouldShow($"{meeting["id"]}/join/link/");
        Assert.Single(await host.ListItemsAsync($"/api/meetings/{meeting["id"]}/links"));
    }

    [Fact]
    public async Task Mistakes_InTheOptionsAndAPastedList_DoNotLast()
    {
        await using var page = await host.OpenPageAsync("/console/meetings");
        await page.ClickAsync("New meeting");
        await page.FillAsync("Subject", "Hearing");
        await page.SetCheckboxAsync("Allow recording");
        await page.SubmitAsync();
        Assert.Equal("Yes", page.GetDefinitionValue("Allow recording"));

        await page.ClickAsync("Edit or reschedule");
        await page.SetCheckboxAsync("Allow recording", false);
        await page.SetCheckboxAsync("Wait for the host", false);
        await page.SubmitAsync();
        await page.ClickAsync("Invite participants");
        await page.FillAsync(
            "Participants",
            "Sam sw@example.org 07700 900123\nAl <a@example.org>; Desk 4 <d@example.org>"
        );
        await page.SubmitAsync();

        Assert.Equal("No", page.GetDefinitionValue("Allow recording"));
        Assert.Equal("No", page.GetDefinitionValue("Wait for the host"));
        var meeting = Assert.Single(await host.ListItemsAsync("/api/meetings?search=hearing"));
        Assert.False(Bbb.Conferences.ContainsKey((string)meeting["id"]!));
        var links = await host.ListItemsAsync($"/api/meetings/{meeting["id"]}/links?sort=name");
        Assert.Equal(["Al", "Desk 4", "Sam"], links.Select(link => (string)link["name"]!));
    }

    [Fact]
    public async Task EndConference_AfterAGuestHasJoined_LeavesTheMeetingOpenByDefault()
    {
        var meeting = await CreateMeetingAsync("Restarted", start: "2020-05-06T10:00:00Z");
        var conference = Bbb.Conferences[(string)meeting["id"]!];
        conference.UserIds["Noor"] = "w_1";
        conference.Participants.Enqueue(("Noor", "VIEWER"));
        await using var page = await host.OpenPageAsync("/console/meetings?show=all");
        await page.RefreshUntilAsync(() => page.ShowsText("A guest is waiting."));
        await page.ClickAsync("Restarted", within: "Restarted");
        await page.RefreshUntilAsync(() => page.ShowsText("Noor") && page.ShowsText("End conference"));

        await page.ClickAsync("End conference");
        Assert.False(page.FindField("Also close the meeting").HasAttribute("checked"));
        await page.SubmitAsync();

        await page.RefreshUntilAsync(() => page.GetDefinitionValue("Status") == "Outcome unknown");
        await page.RefreshUntilAsync(() => page.GetTexts("#alerts section").Length == 0);
        Assert.Null(Assert.Single(await host.ListItemsAsync("/api/meetings?search=restarted"))["closed"]);
    }

    [Fact]
    public async Task AllMeetings_CreatedInAnotherOrder_AreListedByTheirStart()
    {
        await CreateMeetingAsync("Surgery in May", start: "2098-05-06T10:00:00Z");
        await CreateMeetingAsync("Surgery in June", start: "2098-06-06T10:00:00Z");
        await CreateMeetingAsync("Surgery in April", start: "2098-04-06T10:00:00Z");

        await using var page = await host.OpenPageAsync("/console/meetings?show=all");

        Assert.Equal(
            ["Surgery in June", "Surgery in May", "Surgery in April"],
            page.GetTexts("td a").Where(subject => subject.StartsWith("Surgery", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task PastMeeting_CanBeClosedButNotCancelled()
    {
        var metadata = new { start = "2020-05-06T10:00:00+02:00" };
        await host.PostAsync(
            "/bbb/visio/meeting",
            new
            {
                name = "Bygone",
                idempotent_id = "bygone",
                metadata,
            }
        );
        await using var page = await host.OpenPageAsync("/console/meetings?show=all");
        await page.ClickAsync("Bygone");

        Assert.False(page.ShowsText("Cancel meeting"));
        await page.ClickAndConfirmAsync("Close meeting", "Close this meeting?");
        Assert.False(page.ShowsText("Close meeting"));
        Assert.True(page.ShowsText("Open until"));
    }

    [Fact]
    public async Task Staff_CanMoveAMeetingDeleteItsRecordingAndCancelIt()
    {
        await using var page = await host.OpenPageAsync("/console/meetings");
        await page.ClickAsync("New meeting");
        await page.FillAsync("Subject", "Huosing");
        await page.SetCheckboxAsync("Allow recording");
        await page.SubmitAsync();
        Assert.Equal("Yes", page.GetDefinitionValue("Wait for the host"));

        await page.ClickAsync("Invite participants");
        await page.FillAsync("Participants", "Omar Haddad");
        await page.SubmitAsync();
        await page.ClickAsync("Edit or reschedule");
        page.ShouldShow("inform them yourself: Omar Haddad.");
        await page.FillAsync("Start", "2001-05-07T11:00");
        await page.SubmitExpectingErrorAsync("The meeting would already be over.");
        await page.FillAsync("Start", "2099-05-07T11:00");
        await page.FillAsync("Subject", "Housing advice");
        await page.FillAsync("What to bring", "Lease\nPayslip");
        await page.SubmitAsync();
        Assert.Equal("Lease, Payslip", page.GetDefinitionValue("What to bring"));
        var meeting = Assert.Single(await host.ListItemsAsync("/api/meetings?search=housing"));
        Assert.Equal(new DateTimeOffset(2099, 5, 7, 9, 0, 0, TimeSpan.Zero), (DateTimeOffset?)meeting["start"]);

        var conference = Bbb.Conferences[(string)meeting["id"]!];
        conference.UserIds["Ada"] = "w_1";
        conference.Participants.Enqueue(("Ada", "MODERATOR"));
        await page.RefreshUntilAsync(() => page.ShowsText("Present now"));
        Assert.False(page.ShowsText("Close meeting"));
        await page.ClickAndConfirmAsync("Cancel meeting", "inform them yourself: Omar Haddad.");
        Assert.Equal("Cancelled", page.GetDefinitionValue("Status"));

        await page.ClickAsync("Refresh");
        page.ShouldShow("Play");
        await page.ClickAndConfirmAsync("Delete", "Delete the recording of");
        page.ShouldShow("No recordings.");
        Assert.Equal("deleted", Assert.Single(Bbb.Recordings.GetStates(conference.Id)));

        await page.ClickAsync("All meetings");
        await page.ClickAsync("All");
        await page.RefreshUntilAsync(() => page.ShowsText("Cancelled"));
        page.ShouldHaveRow("Housing advice", "Cancelled");

        await using var log = await host.OpenPageAsync("/console/audit");
        await log.FillAsync("Search", "Housing advice");
        log.ShouldHaveRow("Cancelled a meeting", "Housing advice");
    }

    [Fact]
    public async Task RescheduleDialog_ForAPortalUser_DoesNotAskTheClerkToInformHer()
    {
        var meeting = await CreateMeetingAsync("Portal booking", "2099-05-08T09:00:00Z");
        var links = $"/api/meetings/{meeting["id"]}/links";
        await host.PostAsync(
            links,
            new
            {
                id = "lea",
                name = "Léa Portail",
                user = "lea",
            }
        );
        await host.PostAsync(links, new { id = "omar", name = "Omar Haddad" });
        await using var page = await host.OpenPageAsync($"/console/meetings/{meeting["number"]}");

        await page.ClickAsync("Edit or reschedule");

        page.ShouldShow("inform them yourself: Omar Haddad.");
    }

    [Fact]
    public async Task ServersPage_RemovedServerWithPendingDeletions_WarnsUntilTheyAreMarkedAsDone()
    {
        var cancellation = TestContext.Current.CancellationToken;
        var never = DateTimeOffset.UnixEpoch.AddYears(200);
        var deletion = new RecordingDeletion(Guid.NewGuid(), "bbb-gone", never, never);
        await RecordingDeletions.AddAsync([deletion], isErasure: true, never, cancellation);
        await using var page = await host.OpenPageAsync("/console/meetings/servers");
        page.ShouldShow("The removed server bbb-gone may still have recordings");

        await page.ClickAndConfirmAsync("Mark as deleted", "Have the recordings on bbb-gone been deleted?");

        Assert.False(page.ShowsText("bbb-gone"));
        Assert.DoesNotContain("bbb-gone", (await RecordingDeletions.ListServersAsync(cancellation)).ToList());
    }

    [Fact]
    public async Task Staff_CanAddEditDrainAndRemoveABbbServer()
    {
        await using var page = await host.OpenPageAsync("/console/meetings/servers");
        await page.ClickAsync("Add server");
        await page.FillAsync("Name", " bbb (2)");
        await page.FillAsync("Address", $"{Bbb.Address}api/");
        await page.FillAsync("Secret", "a typo");
        await page.FillAsync("Pool", "Vidéo d’été");
        await page.SubmitAsync();
        page.ShouldShow("The secret is wrong.");
        await using var home = await host.OpenPageAsync("/console");
        await home.RefreshUntilAsync(() => home.ShowsText("The video server bbb-2 is not working"));

        await page.ClickAsync("bbb-2");
        await page.ClickAsync("Edit");
        Assert.Equal("", page.FindField("Secret").GetAttribute("value"));
        await page.FillAsync("Secret", Bbb.Secret);
        await using var colleague = await host.OpenPageAsync("/console/meetings/servers");
        await colleague.ClickAsync("bbb-2");
        await colleague.ClickAsync("Edit");
        await colleague.FillAsync("Weight", "2.5");
        await colleague.SubmitAsync();
        await page.SubmitAsync();
        page.ShouldShow("Connection successful: BigBlueButton");
        page.ShouldHaveRow("bbb-2", "Video-d-ete", "Weight: 2.5", "In service");

        await page.ClickAsync("Drain");
        page.ShouldHaveRow("bbb-2", "Drained");
        await page.ClickAndConfirmAsync("Remove", "Remove bbb-2?");
        Assert.Equal("visio", (string?)Assert.Single(await host.ListItemsAsync("/api/meetings/servers"))["name"]);
    }

    private async Task<JsonNode> CreateMeetingAsync(string name, string start)
    {
        var id = $"{Guid.NewGuid():N}";
        await host.PostAsync(
            "/bbb/visio/meeting",
            new
            {
                name,
                idempotent_id = id,
                metadata = new { start },
            }
        );
        return Assert.Single(await host.ListItemsAsync($"/api/meetings?search={id}"));
    }
}
