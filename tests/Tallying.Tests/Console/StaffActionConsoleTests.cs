namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class StaffActionConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task CheckIn_RefusedForTwoReasons_ShowsEachAndRecordsTheOverrides()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "override");
        await campaign.ScanAsync();
        await using var page = await host.OpenPageAsync($"/console/campaigns/override/people/{campaign.CertificateId}");
        await page.ClickAndConfirmAsync("Block", "Block the ticket of Ada Lovelace?");

        await page.ClickAsync("Check in");
        page.ShouldShow("Ticket blocked");
        await page.SubmitExpectingErrorAsync("There is another reason");
        page.ShouldShow("Already checked in");
        await page.SubmitAsync();

        page.ShouldHaveHistoryEntry("Refused: Ticket blocked", "API key");
        page.ShouldHaveHistoryEntry("Checked in", "overridden: Ticket blocked, Already checked in", "API key");
        Assert.Equal("2 check-ins", page.GetDefinitionValue("Main entrance"));

        await page.ClickAsync("Check out");
        Assert.Equal("Checked out Blocked", page.GetDefinitionValue("Status"));
        Assert.Empty(page.GetTexts(".attendee-buttons .primary"));
        await page.ClickAsync("Unblock");
        Assert.Equal(["Check in"], page.GetTexts(".attendee-buttons .primary"));
        Assert.Equal("first", await campaign.ScanAsync());
    }

    [Theory]
    [InlineData("note-panel")]
    [InlineData("note-desk")]
    public async Task CheckOut_WithANote_WaitsForItsConfirmation(string slug)
    {
        const string Note = "Only the mother may collect";
        var campaign = await SampleCampaign.CreateAsync(host, slug);
        await campaign.ScanAsync();
        await using var panel = await host.OpenPageAsync($"/console/campaigns/{slug}/people/{campaign.CertificateId}");
        await panel.ClickAsync("Note for the door");
        await panel.FillAsync("Note for the door", Note);
        await panel.SubmitAsync();
        await using var desk = await host.OpenPageAsync($"/console/desk/{slug}");
        await desk.FillAsync("Name, email or ticket number", "lovelace");
        await desk.SubmitAsync();
        var page = slug == "note-desk" ? desk : panel;

        await page.ClickAsync("Check out");
        await page.ClickAsync("Cancel");
        Assert.Equal(["Present"], page.GetTexts(".attendee-status"));
        await page.ClickAndConfirmAsync("Check out", Note);

        Assert.Equal(["Checked out"], page.GetTexts(".attendee-status"));
    }

    [Fact]
    public async Task Desk_WithAHandheldScanner_FindsTheTicket_AndIsReadyForTheNext()
    {
        const string Field = "Name, email or ticket number";
        var campaign = await SampleCampaign.CreateAsync(host, "handheld");
        var ticket = await host.GetAsync($"/api/campaigns/handheld/certificates/{campaign.CertificateId}");
        var text = (string)ticket["qrcodeText"]!;
        await using var desk = await host.OpenPageAsync("/console/desk/handheld");

        await desk.FillAsync(Field, text);
        await desk.SubmitAsync();

        desk.ShouldShow("Lovelace");
        Assert.Equal("", desk.FindField(Field).GetAttribute("value") ?? "");
        await desk.FillAsync(Field, text[..^3]);
        await desk.SubmitExpectingErrorAsync("No ticket has this code.");
    }

    [Fact]
    public async Task Edit_ToAnotherPerson_IsRefusedUnconfirmed_AndATransferWithdrawsTheOldCode()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "transfer");
        await using var page = await host.OpenPageAsync($"/console/campaigns/transfer/people/{campaign.CertificateId}");

        await page.ClickAsync("Edit");
        await page.FillAsync("Name", "Bo Kern");
        page.ShouldShow("This looks like another person");
        await page.SubmitExpectingErrorAsync("Confirm that this is the same person");
        await page.ClickAsync("Cancel");

        await page.ClickAsync("Transfer ticket");
        await page.SubmitExpectingErrorAsync("Enter the name of the new attendee");
        await page.FillAsync("First name", "Bo");
        await page.FillAsync("Last name", "Kern");
        await page.SubmitAsync();
        page.ShouldShow("Bo Kern");
        Assert.Equal("revoked", await campaign.ScanAsync());
        await page.ClickAsync("Check in");
        Assert.Equal("Present", page.GetDefinitionValue("Status"));

        await using var desk = await host.OpenPageAsync("/console/desk/transfer");
        await desk.FillAsync("Name, email or ticket number", $"{campaign.CertificateId}");
        await desk.SubmitAsync();
        desk.ShouldShow("This code no longer works");
        Assert.Empty(desk.GetTexts(".desk-buttons"));

        await using var old = await host.OpenPageAsync($"/console/campaigns/transfer/people/{campaign.CertificateId}");
        old.ShouldShow("This code no longer works");
        Assert.Empty(old.GetTexts(".attendee-buttons, code"));
        await old.ClickAsync("Open the current ticket");
        Assert.Equal("Present", old.GetDefinitionValue("Status"));

        await old.ClickAndConfirmAsync("Replace ticket", "Give Bo Kern a new ticket?");
        await old.RefreshUntilAsync(() => old.ShowsText("Check-in moved to the new ticket"));
        var history = old.GetTexts(".history li");
        Assert.Single(history, line => line.Contains("Checked in", StringComparison.Ordinal));
        Assert.Single(history, line => line.Contains("Transferred to another person", StringComparison.Ordinal));
        Assert.Single(history, line => line.Contains("Replaced by a new ticket", StringComparison.Ordinal));
    }

    [Fact]
    public async Task AddMember_WithTheNameOfABlockedAttendee_NeedsConfirmation()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "namesake");
        await host.PutAsync("/api/campaigns/namesake/ticket-types/card", new { name = "Card", isPass = true });
        await using var page = await host.OpenPageAsync($"/console/campaigns/namesake/people/{campaign.CertificateId}");
        await page.ClickAndConfirmAsync("Block", "Block the ticket of Ada Lovelace?");
        await using var desk = await host.OpenPageAsync("/console/desk/namesake");

        await desk.ClickAsync("Add member");
        await desk.FillAsync("Name", "ada LOVELACE");
        await desk.SubmitExpectingErrorAsync("This name is already on the list");
        desk.ShouldShow("Ticket blocked");
        Assert.Single(await host.ListItemsAsync("/api/campaigns/namesake/certificates"));

        await desk.SetCheckboxAsync("Add anyway");
        await desk.SubmitAsync();
        desk.ShouldShow("Added");
    }

    [Theory]
    [InlineData("typo", "Grace Hoper", true)]
    [InlineData("married", "Grace Murray", true)]
    [InlineData("relative", "Vincent Hopper", false)]
    public async Task AddMember_WithAKnownAddress_AsksUnlessTheNameIsAnotherPersons(string slug, string name, bool asks)
    {
        await SampleCampaign.CreateAsync(host, $"member-{slug}");
        await host.PutAsync($"/api/campaigns/member-{slug}/ticket-types/card", new { name = "Card", isPass = true });
        await using var desk = await host.OpenPageAsync($"/console/desk/member-{slug}");
        await FillAsync("Grace Hopper");
        await desk.SubmitAsync();

        await FillAsync(name);
        await (asks ? desk.SubmitExpectingErrorAsync("This name is already on the list") : desk.SubmitAsync());

        Assert.Equal(asks ? 2 : 3, (await host.ListItemsAsync($"/api/campaigns/member-{slug}/certificates")).Count);

        async Task FillAsync(string member)
        {
            await desk.ClickAsync("Add member");
            await desk.FillAsync("Name", member);
            await desk.FillAsync("Email", "hopper@example.org");
        }
    }

    [Fact]
    public async Task CheckIn_AfterTheAttendeeHasLeft_SaysThatTheTicketIsUsed()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "used-and-left");
        await host.PutAsync("/api/campaigns/used-and-left/zones/main", new { policy = "once" });
        await campaign.ScanAsync();
        await using var desk = await host.OpenPageAsync(
            $"/console/campaigns/used-and-left/people/{campaign.CertificateId}"
        );
        await desk.ClickAsync("Check out");

        await desk.ClickAsync("Check in");

        Assert.Equal(["Ticket already used"], desk.GetTexts("dialog .note"));
    }

    [Fact]
    public async Task TicketTypeAndNote_SetByStaff_AreShown()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "upgrade");
        await host.PutAsync("/api/campaigns/upgrade/ticket-types/vip", new { name = "VIP pass" });
        await using var page = await host.OpenPageAsync($"/console/campaigns/upgrade/people/{campaign.CertificateId}");

        await page.ClickAsync("Change ticket type");
        await page.SelectAsync("Ticket type", "VIP pass");
        await page.SubmitAsync();
        await page.ClickAsync("Note for the door");
        await page.FillAsync("Note for the door", "Check student card");
        await page.SubmitAsync();

        Assert.Equal("VIP pass", page.GetDefinitionValue("Ticket type"));
        Assert.Equal("Check student card", page.GetDefinitionValue("Note for the door"));
    }

    [Fact]
    public async Task Reader_CanBeMovedToAZone_AndVoidingItsScansEndsIt()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "voided");
        await host.PutAsync("/api/campaigns/voided/zones/lounge", new { name = "Lounge" });
        await using var page = await host.OpenPageAsync("/console/campaigns/voided/readers");

        await page.ClickAsync("Marie");
        await page.ClickAsync("Edit");
        await page.SelectAsync("Zone", "Lounge");
        await page.SetCheckboxAsync("Supervisor");
        await page.SubmitAsync();
        page.ShouldHaveRow("Marie", "Lounge", "Supervisor");

        await campaign.ScanAsync();
        await page.ClickAsync("Void scans");
        await page.SubmitAsync();

        page.ShouldHaveRow("Marie", "Closed");
        var scans = await host.ListItemsAsync($"/api/campaigns/voided/certificates/{campaign.CertificateId}/scans");
        Assert.True((bool?)scans[^1]["undone"]);
    }

    [Fact]
    public async Task WalkIn_IsShownWithItsReader_AndRevokedByVoidingThatReader()
    {
        await SampleCampaign.CreateAsync(host, "walk-ins");
        var reader = Guid.NewGuid();
        var certificate = Guid.NewGuid();
        await host.PostAsync("/api/campaigns/walk-ins/readers", new { secret = reader, name = "Welcome desk" });
        await using var readers = await host.OpenPageAsync("/console/campaigns/walk-ins/readers");
        await readers.ClickAsync("Welcome desk");
        await readers.ClickAsync("Edit");
        await readers.SetCheckboxAsync("Walk-ins");
        await readers.SubmitAsync();
        readers.ShouldHaveRow("Welcome desk", "Walk-ins");

        var walkIns = new[] { new { certificate, surname = "Hopper" } };
        await host.PostAsync($"/pointage/walk-ins?uuid={reader}", new { walkIns });
        await readers.ClickAsync("Void scans");
        readers.ShouldShow("will be revoked");
        await readers.SubmitAsync();

        await using var people = await host.OpenPageAsync("/console/campaigns/walk-ins/people");
        await people.RefreshUntilAsync(() => people.ShowsText("Hopper"));
        people.ShouldHaveRow("Hopper", "Walk-in added by Welcome desk");
        await using var attendee = await host.OpenPageAsync($"/console/campaigns/walk-ins/people/{certificate}");
        Assert.Equal("Welcome desk", attendee.GetDefinitionValue("Walk-in added by"));
        Assert.Equal("Ticket revoked", attendee.GetDefinitionValue("Status"));

        await readers.ClickAsync("Test a phone");
        readers.ShouldShow("/scanner-check");
    }

    [Fact]
    public async Task SpeedWarning_IsShownWithTheReader_UntilItIsDismissed()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "too-fast");
        var reader = Guid.NewGuid();
        await host.PostAsync("/api/campaigns/too-fast/readers", new { secret = reader, name = "Mallory" });
        var events = Enumerable
            .Range(0, 121)
            .Select(_ => new
            {
                @event = Guid.NewGuid(),
                certificate = campaign.CertificateId,
                timestamp = 1_700_000_000,
                offline = true,
            });
        await host.PostAsync($"/pointage/?uuid={reader}", new { events });
        await using var page = await host.OpenPageAsync("/console/campaigns/too-fast/readers");

        await page.RefreshUntilAsync(() => page.ShowsText("Scanning unusually fast"));
        await page.ClickAsync("Mallory");
        page.ShouldShow("faster than attendees can walk");
        await page.ClickAsync("Dismiss warning");

        page.ShouldHaveNoRow("Scanning unusually fast");
    }

    [Fact]
    public async Task CheckEverybodyOut_LetsTheAttendeeEnterAgain()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "closing");
        await campaign.ScanAsync();
        await using var page = await host.OpenPageAsync("/console/campaigns/closing");
        await page.RefreshUntilAsync(() => page.ShowsText("Check everybody out"));

        await page.ClickAndConfirmAsync("Check everybody out", "Each attendee who is present");

        Assert.Equal("first", await campaign.ScanAsync());
    }
}
