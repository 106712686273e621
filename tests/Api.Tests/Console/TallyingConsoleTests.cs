namespace Actors.Api.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class TallyingConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Campaign_CanBeCreatedWithACapacityGatesAndAReader()
    {
        await using var page = await host.OpenPageAsync("/console/campaigns");
        await page.ClickAsync("New campaign");
        await page.FillAsync("Name", "Fête d’été");
        await page.SubmitAsync();
        Assert.Equal("/console/campaigns/fete-d-ete", page.Path);
        page.ShouldShow("Next steps");

        await page.ClickAsync("Settings");
        await page.FillAsync("Limit", "800");
        await page.FillAsync("Gates", "North\nSouth\n");
        await page.SubmitAsync("Save");
        Assert.Equal(800, (int?)(await host.GetAsync("/api/campaigns/fete-d-ete"))["capacity"]);

        await page.ClickAsync("Readers");
        await page.ClickAsync("New reader");
        await page.FillAsync("Name", "Paul");
        await page.SelectAsync("Gate", "South");
        await page.SubmitAsync();
        Assert.StartsWith("http://localhost/", Assert.Single(page.GetTexts("dialog code")), StringComparison.Ordinal);
        await page.ClickAsync("Close");
        page.ShouldHaveRow("Paul", "South", "Not opened yet");

        await page.ClickAndConfirmAsync("End", "End “Paul”?");
        page.ShouldHaveRow("Paul", "Ended");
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
        await page.ClickAsync("Add a person");
        await page.FillAsync("Name", " ");
        await page.FillAsync("Email", "grace@example.org");
        await page.SubmitExpectingErrorAsync("Enter a name.");
        await page.FillAsync("Name", "Grace Hopper");
        await page.SubmitAsync();
        Assert.Equal("grace@example.org", page.GetDefinitionValue("Email"));

        await page.ClickAsync("People");
        page.ShouldHaveRow("Grace Hopper", "Expected");
        Assert.Equal(
            "Grace Hopper",
            (string?)Assert.Single(await host.ListItemsAsync("/api/campaigns/by-hand/certificates"))["name"]
        );
    }

    [Fact]
    public async Task UndoingAScanOrRevokingATicket_ChangesTheOutcomeOfTheNextScan()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "undo");
        await campaign.ScanAsync();
        await using var page = await host.OpenPageAsync($"/console/campaigns/undo/people/{campaign.CertificateId}");

        await page.ClickAndConfirmAsync("Undo", "Undo this entry?");
        Assert.Equal("Expected", page.GetDefinitionValue("Status"));
        Assert.Equal("first", await campaign.ScanAsync());

        await page.ClickAndConfirmAsync("Revoke", "Revoke the code of Ada Lovelace?");
        page.ShouldShow("The code is revoked. Replace it");
        Assert.Equal("revoked", await campaign.ScanAsync());
    }

    [Fact]
    public async Task LivePage_WhileOpen_PollsForNewScans()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "live");
        await using var page = await host.OpenPageAsync("/console/campaigns/live", "fr");
        Assert.Equal("0 sur 1", page.GetDefinitionValue("Déjà venus"));

        await campaign.ScanAsync();
        await page.PollUntilAsync(() => page.GetDefinitionValue("Déjà venus") == "1 sur 1");
    }

    [Fact]
    public async Task LivePage_WhileTheAttendeeListIsBehind_StillShowsTheOccupancyAndGates()
    {
        await host.FreezeAttendeeListAsync("behind");
        try
        {
            var campaign = await SampleCampaign.CreateAsync(host, "behind");
            await campaign.ScanAsync();

            await using var page = await host.OpenPageAsync("/console/campaigns/behind");

            await page.RefreshUntilAsync(() => page.ShowsText("By gate") && page.GetDefinitionValue("Inside") == "1");
            Assert.Equal("–", page.GetDefinitionValue("Came"));
        }
        finally
        {
            await host.UnfreezeAttendeeListAsync();
        }
    }

    [Fact]
    public async Task EventWithZones_ShowsTheCountsOfEachZone_AndListsItsNoShows()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "by-zone");
        await host.PutAsync("/api/campaigns/by-zone/zones/lounge", new { name = "Lounge", capacity = 30 });
        await campaign.ScanAsync();
        await using var page = await host.OpenPageAsync("/console/campaigns/by-zone");
        await page.RefreshUntilAsync(() => page.ShowsText("No-shows"));
        page.ShouldHaveRow("Lounge", "30");

        await page.ClickAsync("People");
        await page.SelectAsync("Status", "No-show");
        await page.RefreshUntilAsync(() => page.ShowsText("No attendees match"));
        await page.SelectAsync("Zone", "Lounge");

        await page.RefreshUntilAsync(() => page.ShowsText("Ada Lovelace"));
        page.ShouldHaveRow("Ada Lovelace", "Expected");
    }

    [Fact]
    public async Task Conflict_MarkedAsResolved_IsClosed()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "conflict");
        await campaign.ScanAsync();
        await campaign.ScanAsync(offline: true);
        await using var page = await host.OpenPageAsync("/console/campaigns/conflict", "fr");
        await page.RefreshUntilAsync(() => page.ShowsText("Ada Lovelace"));

        await page.ClickAsync("Traité");

        page.ShouldShow("Aucun conflit à traiter");
        Assert.Empty(await host.ListItemsAsync("/api/campaigns/conflict/conflicts/open"));
    }

    [Fact]
    public async Task Import_OfShortBarcodesWithoutNames_MasksThemAndOffersTheOfflineChoice()
    {
        await host.PutAsync("/api/campaigns/shop", new { name = "Shop" });
        await using var page = await host.OpenPageAsync("/console/campaigns/shop/import");
        await page.ChooseFileAsync("shop.csv", Encoding.UTF8.GetBytes("Barcode;Product\n73914628;Regular"));
        page.ShouldHaveRow("••••", "Regular");
        page.ShouldShow("1 barcode is short enough to be guessed.");
        Assert.False(page.ShowsText("73914628"));
        Assert.False(page.FindField("Name or last name").HasAttribute("required"));

        await page.SelectAsync("Short barcodes", "Also check offline, and accept the risk");
        await page.SubmitAsync();
        page.ShouldShow("1 barcode is short enough to be guessed.");
        Assert.True(await IsCheckedOfflineAsync());

        await page.ClickAsync("Settings");
        await page.SelectAsync("Short barcodes", "Check online only");
        await page.SubmitAsync("Apply this choice");
        Assert.False(await IsCheckedOfflineAsync());

        await page.ClickAsync("People");
        await page.RefreshUntilAsync(() => page.ShowsText("No name ("));
        var uuid = (string?)Assert.Single(await host.ListItemsAsync("/api/campaigns/shop/certificates"))["uuid"];
        await using var attendee = await host.OpenPageAsync($"/console/campaigns/shop/people/{uuid}");
        attendee.ShouldShow("This ticket has a barcode from another ticket shop.");

        async Task<bool> IsCheckedOfflineAsync() =>
            (bool)(await host.GetAsync("/api/campaigns/shop"))["offlineGuessableBarcodes"]!;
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
        await page.SelectAsync("Name or last name", "A – Invité");
        page.ShouldHaveRow("Inès Roy", "The email address is not valid");
        Assert.Empty(await host.ListItemsAsync("/api/campaigns/gala/certificates"));

        await page.SubmitAsync();
        Assert.Equal(("1", "1"), (page.GetDefinitionValue("New"), page.GetDefinitionValue("Refused")));

        await page.ClickAsync("Print or send the codes");
        await page.ClickAsync("Write the mail");
        await page.SubmitAsync("Send 1 mail");
        page.ShouldHaveRow("Zoé Müller", "Under way");
        Assert.Equal(
            "zoe@example.org",
            (string?)Assert.Single(await host.ListItemsAsync("/api/campaigns/gala/mails"))["email"]
        );
        await page.ClickAsync("Stop sending");
        Assert.Equal("1", page.GetDefinitionValue("Not sent yet"));
    }
}
