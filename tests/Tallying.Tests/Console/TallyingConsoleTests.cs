namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class TallyingConsoleTests(ConsoleHost host)
{
    private CertificateSaveOutage SaveOutage => host.Factory.Services.GetRequiredService<CertificateSaveOutage>();

    [Fact]
    public async Task Campaign_CanBeCreatedWithACapacityGatesAndAReader()
    {
        await using var page = await host.OpenPageAsync("/console/campaigns");
        await page.ClickAsync("New event");
        await page.FillAsync("Name", "Fête d’été");
        await page.SubmitAsync();
        Assert.Equal("/console/campaigns/fete-d-ete", page.Path);
        page.ShouldShow("Next steps");

        await page.ClickAsync("Settings");
        await page.FillAsync("Capacity", "800");
        await page.FillAsync("Gates", "North\nSouth\n");
        await page.SubmitAsync("Save");
        Assert.Equal(800, (int?)(await host.GetAsync("/api/campaigns/fete-d-ete"))["capacity"]);

        await page.ClickAsync("Scanners");
        await page.ClickAsync("Add scanner");
        await page.FillAsync("Name", "Paul");
        await page.SelectAsync("Gate", "South");
        await page.SubmitAsync();
        Assert.StartsWith("http://localhost/", Assert.Single(page.GetTexts("dialog code")), StringComparison.Ordinal);
        await page.ClickAsync("Close");
        page.ShouldHaveRow("Paul", "South", "Not opened yet");

        await page.ClickAsync("Paul");
        await page.ClickAndConfirmAsync("Close scanner", "Close “Paul”?");
        page.ShouldHaveRow("Paul", "Closed");
        Assert.Equal(
            "ended",
            (string?)Assert.Single(await host.ListItemsAsync("/api/campaigns/fete-d-ete/readers"))["status"]
        );
    }

    [Fact]
    public async Task Attendee_AddedByHand_NeedsANameAndIsListed()
    {
        await host.PutAsync("/api/campaigns/by-hand", new { name = "By hand" });
        await using var page = await host.OpenPageAsync("/console/campaigns/by-hand/people");
        await page.ClickAsync("Add attendee");
        await page.FillAsync("First name", " ");
        await page.FillAsync("Email", "grace@example.org");
        await page.SubmitExpectingErrorAsync("Enter a name.");
        await page.FillAsync("First name", "Grace");
        await page.FillAsync("Last name", "Hopper");
        await page.SubmitAsync();
        await page.RefreshAsync();
        Assert.Equal("grace@example.org", page.GetDefinitionValue("Email"));

        page.ShouldHaveRow("Grace Hopper", "Not arrived");
        Assert.Equal(
            "Grace Hopper",
            (string?)Assert.Single(await host.ListItemsAsync("/api/campaigns/by-hand/certificates"))["name"]
        );

        await using var audit = await host.OpenPageAsync("/console/audit");
        await audit.FillAsync("Search", "by-hand");
        audit.ShouldHaveRow("Saved a ticket", "By hand · ticket added");
    }

    [Fact]
    public async Task UndoingAScanOrRevokingATicket_ChangesTheOutcomeOfTheNextScan()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "undo");
        await campaign.ScanAsync();
        await using var page = await host.OpenPageAsync($"/console/campaigns/undo/people/{campaign.CertificateId}");

        await page.ClickAndConfirmAsync("Undo", "Undo this check-in?");
        Assert.Equal("Not arrived", page.GetDefinitionValue("Status"));
        Assert.Equal("first", await campaign.ScanAsync());

        await page.ClickAndConfirmAsync("Revoke ticket", "Ada Lovelace? Its code stops working for good, but you can");
        page.ShouldShow("This ticket is revoked.");
        Assert.Equal("revoked", await campaign.ScanAsync());
    }

    [Fact]
    public async Task LivePage_WhileOpen_PollsForNewScans()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "live");
        await using var page = await host.OpenPageAsync("/console/campaigns/live", "fr");
        Assert.Equal("0 sur 1 attendu · 0 %", page.GetDefinitionValue("Arrivés"));

        await campaign.ScanAsync();
        await page.PollUntilAsync(() => page.GetDefinitionValue("Arrivés") == "1 sur 1 attendu · 100 %");
    }

    [Fact]
    public async Task LivePage_WhileTheAttendeeListIsBehind_StillShowsTheOccupancyAndTheScans()
    {
        await host.Factory.FreezeAttendeeListAsync("behind");
        try
        {
            var campaign = await SampleCampaign.CreateAsync(host, "behind");
            await campaign.ScanAsync();

            await using var page = await host.OpenPageAsync("/console/campaigns/behind");

            await page.RefreshUntilAsync(() =>
                page.ShowsText("Checked in · Marie") && page.GetDefinitionValue("Present now") == "1"
            );
            Assert.Equal("–", page.GetDefinitionValue("Arrived"));
        }
        finally
        {
            await host.Factory.UnfreezeAttendeeListAsync();
        }
    }

    [Fact]
    public async Task EventWithZones_ShowsTheCountsOfEachZone_AndListsItsNoShows()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "by-zone");
        await host.PutAsync("/api/campaigns/by-zone/zones/lounge", new { name = "Lounge", capacity = 30 });
        await campaign.ScanAsync();
        await using var page = await host.OpenPageAsync("/console/campaigns/by-zone");
        await page.RefreshUntilAsync(() => page.ShowsText("Lounge 30 places left") && page.ShowsText("0 present"));
        await page.ClickAsync("Reports");
        await page.RefreshUntilAsync(() => page.ShowsText("Attendance by zone and day"));
        Assert.Equal(["Main entrance", "1", "0", "Lounge", "0", "0"], page.GetTexts("#zones td"));

        await page.ClickAsync("Attendees");
        await page.RefreshUntilAsync(() => page.ShowsText("Not arrived 0"));
        await page.ClickAsync("Not arrived 0");
        await page.RefreshUntilAsync(() => page.ShowsText("No attendees match"));
        await page.SelectAsync("Zone", "Lounge");

        await page.RefreshUntilAsync(() => page.ShowsText("Ada Lovelace"));
        page.ShouldHaveRow("Ada Lovelace", "Not arrived");
    }

    [Fact]
    public async Task Conflict_MarkedAsResolved_IsClosed()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "conflict");
        await campaign.ScanAsync();
        await campaign.ScanAsync(offline: true);
        await using var page = await host.OpenPageAsync("/console/campaigns/conflict", "fr");
        await page.RefreshUntilAsync(() => page.ShowsText("une entrée de trop"));

        await page.ClickAsync("Résoudre");

        page.ShouldShow("Aucun conflit à traiter");
        Assert.Empty(await host.ListItemsAsync("/api/campaigns/conflict/conflicts?resolved=false"));
    }

    [Fact]
    public async Task Import_WithAnOpenQuestion_WaitsForItsAnswer()
    {
        await host.PutAsync("/api/campaigns/jury", new { name = "Jury" });
        await using var page = await host.OpenPageAsync("/console/campaigns/jury/import");
        await page.ChooseFileAsync("jury.csv", Encoding.UTF8.GetBytes("Name;Status\nAda;Approved\nBob;Shortlisted"));
        page.ShouldHaveRow("Bob", "Needs an answer");

        await page.SubmitExpectingErrorAsync("Answer all questions");
        Assert.Empty(await host.ListItemsAsync("/api/campaigns/jury/certificates"));

        await page.SelectAsync("“Status” is “Shortlisted”", "No ticket");
        await page.SubmitAsync();
        Assert.Equal(("1", "1"), (page.GetDefinitionValue("New"), page.GetDefinitionValue("No ticket")));
    }

    [Fact]
    public async Task Import_WithoutAddresses_LeadsToTheScanners()
    {
        await host.PutAsync("/api/campaigns/no-addresses", new { name = "No addresses" });
        await using var page = await host.OpenPageAsync("/console/campaigns/no-addresses/import");
        await page.ChooseFileAsync("list.csv", "Name;Email\nAda;\nBob;"u8.ToArray());

        await page.SubmitAsync();

        Assert.Equal(["Set up the scanners"], page.GetTexts("main a.primary"));
    }

    [Fact]
    public async Task Import_WithAYesNoColumn_SaysThatItOpensNoZone()
    {
        await host.PutAsync("/api/campaigns/dinner-list", new { name = "Dinner list" });
        await host.PutAsync("/api/campaigns/dinner-list/zones/lounge", new { });
        await using var page = await host.OpenPageAsync("/console/campaigns/dinner-list/import");
        await page.ChooseFileAsync("list.csv", "Name;Dinner\nAda;Yes\nBob;Yes\nCy;No"u8.ToArray());

        await page.TickRowAsync("Keep B – Dinner");

        page.ShouldShow("Only the ticket type decides which zones");
    }

    [Fact]
    public async Task Import_InAnEventWithOneZone_DoesNotMentionZones()
    {
        await host.PutAsync("/api/campaigns/one-room", new { name = "One room" });
        await using var page = await host.OpenPageAsync("/console/campaigns/one-room/import");
        await page.ChooseFileAsync("list.csv", "Name;Dinner\nAda;Yes\nBob;Yes\nCy;No"u8.ToArray());

        await page.TickRowAsync("Keep B – Dinner");

        Assert.False(page.ShowsText("Only the ticket type decides which zones"));
    }

    [Fact]
    public async Task Import_OfALaterFile_StartsWithTheLastChoices()
    {
        const string Rows = "Invité;Email;Status\nAda;a@example.org;Approved\nBob;b@example.org;Shortlisted";
        await host.PutAsync("/api/campaigns/second-list", new { name = "Second list" });
        await using var page = await host.OpenPageAsync("/console/campaigns/second-list/import");
        await page.ChooseFileAsync("first.csv", Encoding.UTF8.GetBytes(Rows));
        await page.SelectAsync("A – Invité", "Full name");
        await page.SelectAsync("“Status” is “Shortlisted”", "No ticket");
        await page.SubmitAsync();

        await page.ClickAsync("Import another file");
        await page.ChooseFileAsync("second.csv", Encoding.UTF8.GetBytes($"{Rows}\nCyril;c@example.org;Shortlisted"));

        page.ShouldShow("an earlier import are preselected");
        page.ShouldHaveRow("Cyril", "No ticket");
    }

    [Fact]
    public async Task Import_Abandoned_SharesItsDraftOnlyWithTheIdenticalFile()
    {
        const string Rows = "Name;Status\nAda;Approved\nBob;Shortlisted";
        await host.PutAsync("/api/campaigns/abandoned-list", new { name = "Abandoned list" });

        var abandoned = await GetDraftNameAsync(Rows);

        Assert.Equal(abandoned, await GetDraftNameAsync(Rows));
        Assert.NotEqual(abandoned, await GetDraftNameAsync($"{Rows}\nCyril;Shortlisted"), StringComparer.Ordinal);

        // The browser stores and restores unsent answers under this name.
        async Task<string?> GetDraftNameAsync(string rows)
        {
            await using var page = await host.OpenPageAsync("/console/campaigns/abandoned-list/import");
            await page.ChooseFileAsync("list.csv", Encoding.UTF8.GetBytes(rows));
            return page.FindField("“Status” is “Shortlisted”").Closest("form")!.GetAttribute("data-draft");
        }
    }

    [Fact]
    public async Task Import_InterruptedByAnOutage_SaysWhatWasSavedAndContinues()
    {
        const string Path = "/console/campaigns/outage/import";
        await host.PutAsync("/api/campaigns/outage", new { name = "Outage" });
        var rows = Enumerable.Range(1, 201).Select(number => $"Guest {number};guest{number}@example.org");
        await using var page = await host.OpenPageAsync(Path);
        await page.ChooseFileAsync("guests.csv", Encoding.UTF8.GetBytes(string.Join('\n', rows.Prepend("Name;Email"))));

        SaveOutage.Start("outage", afterSaves: 200);
        await page.SubmitExpectingErrorAsync("Rows saved: 200 of 201");
        page.ShouldShow("only some of these rows are saved");
        await using (var reopened = await host.OpenPageAsync(Path))
        {
            reopened.ShouldShow("Rows saved: 200 of 201");
        }

        SaveOutage.End("outage");
        await page.SubmitAsync();
        page.ShouldShow("The import is finished.");
        await using var later = await host.OpenPageAsync(Path);
        later.ShouldShow("The last import finished");
    }

    [Fact]
    public async Task Import_OfShortBarcodesWithoutNames_MasksThemAndOffersTheOfflineChoice()
    {
        await host.PutAsync("/api/campaigns/shop", new { name = "Shop" });
        await using var page = await host.OpenPageAsync("/console/campaigns/shop/import");
        await page.ChooseFileAsync("shop.csv", Encoding.UTF8.GetBytes("Barcode;Product\n73914628;Regular"));
        page.ShouldHaveRow("••••", "Regular", "New");
        page.ShouldShow("1 barcode is short enough to be guessed.");
        Assert.False(page.ShowsText("73914628"));
        Assert.False(page.ShowsText("Which column holds the names?"));

        await page.SelectAsync("Short barcodes", "Also check offline, and accept the risk");
        await page.SubmitAsync();
        page.ShouldShow("1 barcode is short enough to be guessed.");
        Assert.True(await IsCheckedOfflineAsync());

        await page.ClickAsync("Settings");
        await page.SelectAsync("Short barcodes", "Check online only");
        await page.SubmitAsync("Apply this choice");
        Assert.False(await IsCheckedOfflineAsync());

        await page.ClickAsync("Attendees");
        await page.RefreshUntilAsync(() => page.ShowsText("No name ("));
        var uuid = (string?)Assert.Single(await host.ListItemsAsync("/api/campaigns/shop/certificates"))["id"];
        await using var attendee = await host.OpenPageAsync($"/console/campaigns/shop/people/{uuid}");
        attendee.ShouldShow("This ticket has a barcode from another ticket shop.");

        async Task<bool> IsCheckedOfflineAsync() =>
            (bool)(await host.GetAsync("/api/campaigns/shop"))["offlineGuessableBarcodes"]!;
    }

    [Fact]
    public async Task Tickets_WithAShopsBarcode_AreNeitherUnsentNorSentByDefault()
    {
        const string Rows = "Name;Email;Barcode\nAda;a@example.org;rs8a3p67jepqtbt9evz766bf\nBob;b@example.org;";
        await host.PutAsync("/api/campaigns/mixed-list", new { name = "Mixed list" });
        await using var page = await host.OpenPageAsync("/console/campaigns/mixed-list/import");
        await page.ChooseFileAsync("list.csv", Encoding.UTF8.GetBytes(Rows));
        await page.SubmitAsync();
        await page.ClickAsync("Send the tickets");
        Assert.Equal("1", page.GetDefinitionValue("Not sent yet"));

        await page.ClickAsync("Send tickets");
        await page.SubmitAsync("Send 1 email");

        var mail = Assert.Single(await host.ListItemsAsync("/api/campaigns/mixed-list/mails"));
        Assert.Equal("b@example.org", (string?)mail["email"]);
        await page.ClickAsync("Stop sending");
    }

    [Fact]
    public async Task NextSteps_OfAnEventWithDatesAndPlace_MarksOnlyThoseAsDone()
    {
        await host.PutAsync(
            "/api/campaigns/first-steps",
            new
            {
                name = "First steps",
                place = "Hall",
                startDate = "2037-01-05",
            }
        );

        await using var page = await host.OpenPageAsync("/console/campaigns/first-steps");

        await page.WaitUntilAsync(() => page.ShowsText("Next steps"));
        Assert.Equal(["Done"], page.GetTexts(".rows .tag.good"));
    }

    [Fact]
    public async Task ImportPreview_AfterDeletingTheMissingAttendee_NoLongerCountsThem()
    {
        const string Campaign = "/api/campaigns/shorter-list";
        await host.PutAsync(Campaign, new { name = "Shorter list" });
        await host.PutAsync($"{Campaign}/certificates/{Guid.NewGuid()}", new { data = new { name = "Bob" } });
        await using var page = await host.OpenPageAsync("/console/campaigns/shorter-list/import");
        await page.ChooseFileAsync("list.csv", Encoding.UTF8.GetBytes("Name,Email\nAda King,ada@example.org"));
        page.ShouldShow("1 attendee is not in this file.");

        await page.TickRowAsync("Select Bob");
        await page.ClickAsync("Delete");
        await page.SubmitAsync();

        Assert.False(page.ShowsText("1 attendee is not in this file."));
    }

    [Fact]
    public async Task Import_WithAnInvalidRow_PreviewsSavesAndEmailsTheValidRows()
    {
        await host.PutAsync("/api/campaigns/gala", new { name = "Gala" });
        await using var page = await host.OpenPageAsync("/console/campaigns/gala/import");
        await page.ChooseFileAsync(
            "gala.csv",
            Encoding.UTF8.GetBytes("Invité;Courriel\nZoé Müller;zoe@example.org\nInès Roy;at home")
        );
        await page.SelectAsync("A – Invité", "Full name");
        page.ShouldHaveRow("Inès Roy", "The email address is not valid");
        Assert.Empty(await host.ListItemsAsync("/api/campaigns/gala/certificates"));

        await page.SubmitAsync();
        Assert.Equal(("2", "2"), (page.GetDefinitionValue("New"), page.GetDefinitionValue("Rows in the file")));

        await page.ClickAsync("Send the tickets");
        await page.FillAsync("Message", "Hello {firstname}");
        await page.SubmitExpectingErrorAsync("{firstname} is not a placeholder");
        await page.FillAsync("Message", "Hello {first_name}");

        // The default wording that a sign-up stores meanwhile is no conflict.
        await host
            .Factory.Services.GetRequiredService<TicketMailStore>()
            .AddTemplateAsync(
                DefaultTicketMail.Create("gala", "", Language.English),
                TestContext.Current.CancellationToken
            );
        await page.SubmitAsync("Save");
        await page.ClickAsync("Send tickets");
        await page.SubmitAsync("Send 1 email");
        page.ShouldHaveRow("Zoé Müller", "Sending");

        // The first request moves the email ahead of the mailing, which leaves nothing to do for the second.
        await page.ClickAsync("Send again");
        await page.SubmitAsync();
        await page.ClickAsync("Send again");
        await page.SubmitAsync();
        page.ShouldShow("This ticket is already queued for sending.");
        Assert.Equal(
            "zoe@example.org",
            (string?)Assert.Single(await host.ListItemsAsync("/api/campaigns/gala/mails"))["email"]
        );
        await page.ClickAsync("Stop sending");
        Assert.Equal("1", page.GetDefinitionValue("Not sent yet"));

        await page.ClickAsync("Messages");
        await page.FillAsync("Subject", "Rain");
        await page.FillAsync("Message", "Bring a coat.");
        await page.SubmitAsync("Review and send");
        await page.SubmitAsync("Send 1 email");
        await page.ClickAsync("Stop sending");
        page.ShouldHaveRow("Rain", "Sending stopped");
    }
}
