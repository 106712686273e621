namespace Actors.Tallying.Tests.StaffConsole;

/// <summary>Tests that forms open with what is stored, and keep what is changed elsewhere while they are open.</summary>
[Collection(nameof(ConsoleHost))]
public sealed class OpenFormConsoleTests(ConsoleHost host) : IAsyncLifetime
{
    private const string Outdated = "This was changed while you were editing it";

    private readonly string _slug = $"open-{Guid.NewGuid():N}";

    private string Route => $"/api/campaigns/{_slug}";

    public async ValueTask InitializeAsync() => await host.PutAsync(Route, new { name = "Fair", capacity = 200 });

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Settings_AfterOtherFieldsWereChanged_KeepAndShowThem()
    {
        await using var page = await OpenAsync("settings");
        await host.PutAsync(Route, new { name = "Spring fair", startDate = "2037-01-05" });

        await page.FillAsync("Place", "Park");
        await page.SubmitAsync("Save");

        Assert.Equal(["Spring fair", "2037-01-05", "Park"], GetValues(page, "Name", "First day", "Place"));
    }

    [Fact]
    public async Task Zone_Renamed_KeepsANewCapacityAndAnEndThatTheFormRounds()
    {
        string[][] windows =
        [
            ["2037-01-05T09:00:00Z", "2037-01-05T22:59:30Z"],
            ["2037-01-06T09:00:00Z", "2037-01-06T23:59:30Z"],
        ];
        await host.PutAsync($"{Route}/zones/bar", new { name = "Terrace", windows });
        await using var page = await OpenAsync("rules");
        await page.ClickAsync("Edit", within: "Terrace");
        var changed = await host.PutAsync(
            $"{Route}/zones/bar",
            new
            {
                name = "Terrace",
                windows,
                capacity = 40,
            }
        );

        await page.FillAsync("Name", "Garden");
        await page.SubmitAsync();

        var saved = await host.GetAsync($"{Route}/zones/bar");
        Assert.Equal(("Garden", 40), ((string?)saved["name"], (int?)saved["capacity"]));
        Assert.Equal(changed["windows"]!.ToJsonString(), saved["windows"]!.ToJsonString());
    }

    [Fact]
    public async Task TicketType_ChangedSinceTheListWasLoaded_OpensAsStoredAndKeepsALaterChange()
    {
        var route = $"{Route}/ticket-types/guest";
        await host.PutAsync(route, new { name = "Guest of honour" });
        await using var page = await OpenAsync("rules");
        await host.PutAsync(route, new { name = "Patron" });
        await page.ClickAsync("Edit", within: "Guest of honour");
        Assert.Equal(["Patron"], GetValues(page, "Name"));
        await host.PutAsync(route, new { name = "Patron", colour = "#aa0000" });

        await page.SelectAsync("How often", "Only once");
        await page.SubmitAsync();

        var saved = await host.GetAsync(route);
        Assert.Equal(("#aa0000", "once"), ((string?)saved["colour"], (string?)saved["policy"]));
    }

    [Fact]
    public async Task Attendee_AfterAnotherFieldWasChanged_KeepsIt()
    {
        var id = Guid.NewGuid();
        await SaveAttendeeAsync(id, "Ada Byron", "ada@example.org");
        await using var page = await OpenAsync($"people/{id}");
        await page.ClickAsync("Edit");
        await SaveAttendeeAsync(id, "Ada Byron", "byron@example.org");

        await page.FillAsync("Company", "Engines");
        await page.SubmitAsync();

        await page.ClickAsync("Edit");
        Assert.Equal(["Engines", "byron@example.org"], GetValues(page, "Company", "Email"));
    }

    [Fact]
    public async Task Attendee_AfterTheTicketWentToAnotherPerson_IsRefused()
    {
        var id = Guid.NewGuid();
        await SaveAttendeeAsync(id, "Ada Byron", "ada@example.org");
        await using var page = await OpenAsync($"people/{id}");
        await page.ClickAsync("Edit");
        await SaveAttendeeAsync(id, "Grace Hopper", "grace@example.org");

        await page.FillAsync("Company", "Engines");

        await page.SubmitExpectingErrorAsync(Outdated);
    }

    [Fact]
    public async Task Resend_AfterTheAddressWasCorrected_KeepsTheCorrection()
    {
        var id = Guid.NewGuid();
        await SaveAttendeeAsync(id, "Ada Byron", "typo@example.org");
        await using var mailing = await OpenAsync("tickets");
        await mailing.SubmitAsync("Save");
        await using var page = await OpenAsync($"people/{id}");
        await page.ClickAsync("Resend ticket");
        await SaveAttendeeAsync(id, "Ada Byron", "ada@example.org");

        await page.SubmitAsync();

        await page.ClickAsync("Edit");
        Assert.Equal(["ada@example.org"], GetValues(page, "Email"));
    }

    [Fact]
    public async Task Note_SavedUneditedAfterAColleagueWroteOne_KeepsIt()
    {
        var id = Guid.NewGuid();
        await SaveAttendeeAsync(id, "Ada Byron", "ada@example.org");
        await using var page = await OpenAsync($"people/{id}");
        await page.ClickAsync("Note for the door");
        await using var colleague = await OpenAsync($"people/{id}");
        await colleague.ClickAsync("Note for the door");
        await colleague.FillAsync("Note for the door", "Step-free entrance");
        await colleague.SubmitAsync();

        await page.SubmitAsync();

        page.ShouldShow("Step-free entrance");
    }

    [Fact]
    public async Task SignUpDraft_SavedWithoutALimit_OpensWithoutOneAndKeepsAColleaguesChange()
    {
        await using var first = await OpenAsync("sign-up");
        Assert.Equal(["200"], GetValues(first, "Number of places"));
        await first.FillAsync("Number of places", "");
        await SaveDraftAsync(first);
        await using var second = await OpenAsync("sign-up");
        Assert.Equal([""], GetValues(second, "Number of places"));
        await first.FillAsync("Maximum places per sign-up", "2");
        await SaveDraftAsync(first);

        await second.FillAsync("Hours to accept an offered place", "6");
        await SaveDraftAsync(second);

        var saved = (await host.GetAsync($"{Route}/sign-up"))["settings"]!;
        Assert.Equal((null, 2, 6), ((int?)saved["limit"], (int?)saved["maxPlaces"], (int?)saved["offerHours"]));

        static async Task SaveDraftAsync(ConsolePage page)
        {
            await page.ClickAsync("Save as a draft");
            if (page.ShowsText("Check the consequences"))
            {
                await page.SubmitAsync();
            }
        }
    }

    [Fact]
    public async Task TicketEmail_AfterAColleagueChangedTheSubject_IsNotSentUnseenButSavedWithIt()
    {
        await SaveAttendeeAsync(Guid.NewGuid(), "Ada Byron", "ada@example.org");
        await using var colleague = await OpenAsync("tickets");
        await colleague.SubmitAsync("Save");
        await using var page = await OpenAsync("tickets");
        await colleague.FillAsync("Subject", "Your place at the fair");
        await colleague.SubmitAsync("Save");
        await page.RefreshUntilAsync(() => page.ShowsText("Not sent yet"));

        await page.ClickAsync("Send tickets");
        await page.SubmitExpectingErrorAsync(Outdated);
        await page.ClickAsync("Cancel");
        await page.FillAsync("Message", "See you there.");
        await page.SubmitAsync("Save");

        var saved = await host.GetAsync($"{Route}/mailing");
        Assert.Equal(("Your place at the fair", "See you there."), ((string?)saved["subject"], (string?)saved["text"]));
    }

    [Fact]
    public async Task Validity_OfTicketsWithDifferentEnds_KeepsThemAndOpensAgainAsStored()
    {
        await IssueAsync("Ada", "2037-06-30");
        await IssueAsync("Bob", "2037-09-30");
        await using var page = await OpenAsync("people");
        await page.RefreshUntilAsync(() => page.ShowsText("Ada") && page.ShowsText("Bob"));
        await page.TickRowAsync("Select Ada");
        await page.TickRowAsync("Select Bob");
        await page.ClickAsync("Change validity");
        page.ShouldShow("Each ticket keeps its own last day");

        await page.FillAsync("First day", "2037-08-01");
        await page.SubmitExpectingErrorAsync("The last day must not be before the first day.");
        await page.FillAsync("First day", "2037-01-05");
        await page.SubmitAsync();

        await page.TickRowAsync("Select Bob");
        await page.ClickAsync("Change validity");
        Assert.Equal(["2037-01-05", "2037-09-30"], GetValues(page, "First day", "Last day"));

        Task<JsonNode> IssueAsync(string name, string validityEnd) =>
            host.PutAsync($"{Route}/certificates/{Guid.NewGuid()}", new { data = new { name }, validityEnd });
    }

    [Fact]
    public async Task ShortBarcodes_AppliedUneditedAfterAColleaguesChoice_KeepAndShowIt()
    {
        await using var import = await OpenAsync("import");
        await import.ChooseFileAsync("shop.csv", "Barcode;Product\n73914628;Regular"u8.ToArray());
        await import.SelectAsync("Short barcodes", "Also check offline, and accept the risk");
        await import.SubmitAsync();
        await using var page = await OpenAsync("settings");
        await using var colleague = await OpenAsync("settings");
        await colleague.SelectAsync("Short barcodes", "Check online only");
        await colleague.SubmitAsync("Apply this choice");

        await page.SubmitAsync("Apply this choice");

        Assert.Equal(["online"], GetValues(page, "Short barcodes"));
    }

    [Fact]
    public async Task Preset_OpenedAfterAnother_ShowsItsOwnNumberOfEntries()
    {
        await using var page = await OpenAsync("rules");
        await page.ClickAsync("Preview", within: "Fixed number of entries");
        await page.FillAsync("Number of entries", "6");
        await page.SubmitAsync();

        await page.ClickAsync("Preview", within: "Cards and season passes");
        Assert.Equal(["10"], GetValues(page, "Number of entries"));
        await page.ClickAsync("Cancel");
        await page.ClickAsync("Preview", within: "Fixed number of entries");
        Assert.Equal(["6"], GetValues(page, "Number of entries"));
    }

    [Theory]
    [InlineData("Choose days", null)]
    [InlineData("Preview", "Several days")]
    public async Task TypeDays_AfterAColleagueChangedAnotherType_KeepBoth(string button, string? within)
    {
        const string Guest = "Guest, Monday 5 January 2037";
        const string Press = "Press, Tuesday 6 January 2037";
        await host.PutAsync(
            Route,
            new
            {
                name = "Fair",
                startDate = "2037-01-05",
                endDate = "2037-01-06",
            }
        );
        await host.PutAsync($"{Route}/ticket-types/guest", new { name = "Guest" });
        await host.PutAsync($"{Route}/ticket-types/press", new { name = "Press" });
        await using var page = await OpenAsync("rules");
        await page.ClickAsync(button, within);
        await using var colleague = await OpenAsync("rules");
        await colleague.ClickAsync("Choose days");
        await colleague.SetCheckboxAsync(Guest, isChecked: false);
        await colleague.SubmitAsync();

        await page.SetCheckboxAsync(Press, isChecked: false);
        await page.SubmitAsync();

        await page.ClickAsync("Choose days");
        Assert.False(page.FindField(Guest).HasAttribute("checked"));
        Assert.False(page.FindField(Press).HasAttribute("checked"));
    }

    [Fact]
    public async Task Scanner_RenamedAfterAColleagueWithdrewARight_StaysWithoutIt()
    {
        await host.PostAsync($"{Route}/readers", new { name = "Paul", supervisor = true });
        await using var page = await EditAsync();
        await using var colleague = await EditAsync();
        await colleague.SetCheckboxAsync("Supervisor", isChecked: false);
        await colleague.SubmitAsync();

        await page.FillAsync("Name", "Paula");
        await page.SubmitAsync();

        var saved = Assert.Single(await host.ListItemsAsync($"{Route}/readers"));
        Assert.Equal(("Paula", false), ((string?)saved["name"], (bool?)saved["supervisor"]));

        async Task<ConsolePage> EditAsync()
        {
            var opened = await OpenAsync("readers");
            await opened.ClickAsync("Paul");
            await opened.ClickAsync("Edit");
            return opened;
        }
    }

    [Fact]
    public async Task Booking_AfterAColleagueChangedTheBuyersAddress_KeepsBothChanges()
    {
        var id = Guid.NewGuid();
        await SaveAttendeeAsync(id, "Ada Byron", "ada@example.org");
        await using var page = await OpenAsync($"people/{id}");
        await page.ClickAsync("Add to a booking");
        await page.FillAsync("Buyer’s name", "Jo Falk");
        await page.FillAsync("Buyer’s email", "typo@example.org");
        await page.SubmitAsync();
        await page.RefreshUntilAsync(() => page.ShowsText("Edit booking"));
        await page.ClickAsync("Edit booking");
        await using var colleague = await OpenAsync($"people/{id}");
        await colleague.ClickAsync("Edit booking");
        await colleague.FillAsync("Buyer’s email", "jo@example.org");
        await colleague.SubmitAsync();

        await page.FillAsync("Buyer’s name", "Joanna Falk");
        await page.SubmitAsync();

        await page.ClickAsync("Edit booking");
        Assert.Equal(["Joanna Falk", "jo@example.org"], GetValues(page, "Buyer’s name", "Buyer’s email"));
    }

    private static string[] GetValues(ConsolePage page, params string[] labels) =>
        [.. labels.Select(label => page.FindField(label).GetAttribute("value") ?? "")];

    private Task<ConsolePage> OpenAsync(string page) => host.OpenPageAsync($"/console/campaigns/{_slug}/{page}");

    private Task<JsonNode> SaveAttendeeAsync(Guid id, string name, string email) =>
        host.PutAsync($"{Route}/certificates/{id}", new { data = new { name }, metadata = new { email } });
}
