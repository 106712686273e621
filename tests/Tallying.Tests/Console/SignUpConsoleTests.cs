namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class SignUpConsoleTests(ConsoleHost host, SharedApiFactory withoutMail)
{
    private static readonly object[] s_questions = [new { text = "Diet" }];
    private readonly string _slug = $"talk-{Guid.NewGuid():N}";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Route => $"/api/campaigns/{_slug}";

    [Fact]
    public async Task Publish_WithTicketTypes_OffersOnlyTheTickedOneAndProtectsIt()
    {
        await CreateAsync(new { });
        await host.PutAsync($"{Route}/ticket-types/visitor", new { name = "Visitor" });
        await host.PutAsync($"{Route}/ticket-types/staff", new { name = "Staff" });
        await using var page = await OpenAsync("sign-up");
        await page.SetCheckboxAsync("Offer “Visitor”");

        await page.SubmitAsync("Review and publish");
        page.ShouldShow("Anyone can get a free “Visitor” ticket.");
        page.ShouldShow("Sign-up emails are not going out");
        Assert.False((bool)(await GetSettingsAsync())["isPublished"]!);
        await page.SubmitAsync("Publish");

        page.ShouldShow($"/events/{_slug}");
        Assert.Equal("visitor", (string?)Assert.Single((await GetSettingsAsync())["types"]!.AsArray())!["id"]);
        using var deletion = await host.AdminClient.DeleteAsync($"{Route}/ticket-types/visitor", Cancellation);
        Assert.Equal(HttpStatusCode.Conflict, deletion.StatusCode);
    }

    [Fact]
    public async Task Publish_WithAChoice_SavesItsLinesAndAnnouncesTheReminder()
    {
        await CreateAsync(new { });
        await using var page = await OpenAsync("sign-up");
        page.ShouldShow("Each question is asked once per form.");
        await page.FillAsync("Question 1", "Age");
        await page.SelectAsync("Kind of answer to question 1", "A choice from a list");
        await page.FillAsync("Choices for question 1", "4 to 6\r\n\n 7 to 9 \n");
        await page.FillAsync("Maximum upcoming places per email address", "2");
        Assert.Equal("1", page.FindField("Maximum upcoming places per email address").GetAttribute("min"));
        await page.SubmitExpectingErrorAsync("The maximum per sign-up (4) exceeds", "Review and publish");
        await page.FillAsync("Maximum upcoming places per email address", "6");

        await page.SubmitAsync("Review and publish");
        page.ShouldShow("get a reminder by email the day before");
        await page.SubmitAsync("Publish");

        var settings = await GetSettingsAsync();
        Assert.Equal(["4 to 6", "7 to 9"], settings["questions"]![0]!["choices"]!.AsArray().GetValues<string>());
        Assert.Equal(6, (int)settings["maxUpcomingPlaces"]!);
        Assert.True((bool)settings["sendsReminder"]!);
    }

    [Fact]
    public async Task ArchiveAndDelete_WithAWaitingList_WarnFirst()
    {
        const string Warning = "1 sign-up is still on the waiting list.";
        await CreateAsync(
            new
            {
                isPublished = true,
                limit = 0,
                questions = s_questions,
            }
        );
        await SignUpAsync("ada");
        await using var page = await OpenAsync("settings");

        await page.ClickAndConfirmAsync("Archive the event", Warning);
        page.ShouldShow("Unarchive the event");

        await page.ClickAsync("Delete the event");
        page.ShouldShow(Warning);
    }

    [Fact]
    public async Task Put_WithoutSendsReminder_LeavesItOff()
    {
        await CreateAsync(new { sendsReminder = false });

        await host.PutAsync($"{Route}/sign-up", new { limit = 5 });

        Assert.False((bool)(await GetSettingsAsync())["sendsReminder"]!);
    }

    [Fact]
    public async Task GivePlace_ToTheSecondInLine_WarnsAndBooksThatPersonOnce()
    {
        await CreateAsync(
            new
            {
                isPublished = true,
                limit = 0,
                questions = s_questions,
            }
        );
        await SignUpAsync("Ada");
        var bob = await SignUpAsync("Bob");
        await using var page = await OpenAsync("sign-up");

        await page.ClickAndConfirmAsync("Give a place", "The limit will be exceeded by 1 place.", within: "Bob");
        var waiting = await host.ListItemsAsync($"{Route}/sign-ups?state=waiting");
        await host.PostAsync($"{Route}/sign-ups/{bob}/give-place", new { });

        Assert.Equal("Ada", (string?)Assert.Single(waiting)["name"]);
        Assert.Single(await host.ListItemsAsync($"{Route}/certificates"));
    }

    [Fact]
    public async Task Page_ForAChosenSession_ShowsItsFiguresAndWaitingList()
    {
        await CreateAsync(new { isPublished = true, questions = s_questions });
        var series = new
        {
            start = "2037-01-07T14:30",
            end = "2037-01-07T16:00",
            places = 1,
            repeat = "FREQ=WEEKLY;COUNT=2",
        };
        var added = (await host.PostAsync($"{Route}/sessions", series))["items"]!.AsArray();
        Guid[] sessions = [.. added.Select(session => (Guid)session!["id"]!)];
        await SignUpAsync("Ada", type: null, sessions);
        await SignUpAsync("Bob", type: null, sessions[0]);
        await SignUpAsync("Cleo", type: null, sessions[1]);
        await using var page = await OpenAsync("sign-up");
        page.ShouldHaveRow("Bob", "Wed 7 Jan 2037");

        await page.SelectAsync("Session", "Wednesday 14 January 2037, 14:30–16:00");
        await page.WaitUntilAsync(() => !page.ShowsText("Bob"));
        await page.ClickAndConfirmAsync("Give a place", "The limit will be exceeded by 1 place.", within: "Cleo");

        await page.WaitUntilAsync(() => page.ShowsText("2 taken out of 1"));
        var next = await host.GetAsync($"{Route}/sign-up");
        Assert.Equal((sessions[0], 1), ((Guid)next["sessionId"]!, (int)next["places"]!["tickets"]!));
    }

    [Fact]
    public async Task Lists_WithFamilies_NameEachPerson()
    {
        using var talk = new Api.PublishedTalk(host.Factory);
        await talk.PublishAsync(new(IsPublished: true, Limit: 0));
        await talk.ConfirmAsync(await talk.SubmitAsync("Ada", "2", ("name2", "Tom")));
        await talk.SubmitAsync("Bob", "2", ("name2", "Eva"));

        await using var page = await host.OpenPageAsync($"/console/campaigns/{talk.Slug}/sign-up");

        page.ShouldHaveRow("Ada, Tom");
        page.ShouldHaveRow("Bob, Eva");
    }

    [Fact]
    public async Task Publish_WithoutAMailServer_IsRefused()
    {
        using var admin = withoutMail.CreateClientWithToken();
        using var created = await admin.PutAsJsonAsync(Route, new { name = "Talk" }, Cancellation);

        using var response = await admin.PutAsJsonAsync($"{Route}/sign-up", new { isPublished = true }, Cancellation);

        var problem = await response.Content.ReadFromJsonAsync<JsonNode>(Cancellation);
        Assert.Equal("no_mail_server", (string?)problem!["code"]);
    }

    [Fact]
    public async Task WaitingList_AfterARemovalAndAHigherLimit_OffersThePlaceToTheNextPerson()
    {
        await CreateAsync(
            new
            {
                isPublished = true,
                limit = 0,
                questions = s_questions,
            }
        );
        await SignUpAsync("Ada");
        await SignUpAsync("Bob");
        await using var page = await OpenAsync("sign-up");

        await page.ClickAndConfirmAsync("Remove", "Remove Ada", within: "Ada");
        await page.FillAsync("Number of places", "1");
        await page.SubmitAsync("Save");
        page.ShouldShow("1 place is offered to the waiting list");
        Assert.Empty(await host.ListItemsAsync($"{Route}/sign-ups?state=offered"));
        await page.SubmitAsync("Save changes");

        var offer = Assert.Single(await host.ListItemsAsync($"{Route}/sign-ups?state=offered"));
        Assert.Equal("Bob", (string?)offer["name"]);
        await page.ClickAndConfirmAsync("Unpublish", "1 place is held, offered or waited for.");
        page.ShouldShow("The page is not published.");
    }

    [Fact]
    public async Task WaitingList_OfATypeThatIsNoLongerPublic_GetsNoOffer()
    {
        await CreateAsync(new { });
        await host.PutAsync($"{Route}/ticket-types/vip", new { name = "VIP" });
        SignUpType[] types = [new("vip", Limit: 0)];
        await host.PutAsync(
            $"{Route}/sign-up",
            new
            {
                isPublished = true,
                types,
                questions = s_questions,
            }
        );
        await SignUpAsync("Ada", "vip");

        await host.PutAsync($"{Route}/sign-up", new { isPublished = true });

        Assert.Single(await host.ListItemsAsync($"{Route}/sign-ups?state=waiting"));
    }

    [Fact]
    public async Task Answer_CorrectedByStaff_SharesItsColumnWithTheOthers()
    {
        await CreateAsync(new { isPublished = true, questions = s_questions });
        await SignUpAsync("Ada");
        await SignUpAsync("Grace");
        await using var page = await OpenAsync("people");
        await page.ClickAsync("Ada");
        await page.WaitUntilAsync(() => page.ShowsText("=Vegan"));

        await page.ClickAsync("Edit");
        await page.FillAsync("Diet", "Halal");
        await page.SubmitAsync("Save");

        var csv = await host.AdminClient.GetStringAsync($"{Route}/attendance.csv?status=all", Cancellation);
        Assert.Matches("Diet.+\n.+Halal.+\n.+=Vegan", csv);
        Assert.DoesNotContain("Answer: Diet", csv, StringComparison.Ordinal);
    }

    [Fact]
    public async Task AddBooking_BeyondTheLimit_WarnsBeforeSaving()
    {
        await CreateAsync(new { isPublished = true, limit = 1 });
        await using var page = await OpenAsync("people");
        await page.ClickAsync("Add booking");
        Assert.False(page.ShowsText("Saving exceeds the limit"));

        await page.FillAsync("Number of tickets", "2");

        await page.WaitUntilAsync(() =>
            page.ShowsText("Saving exceeds the limit: All tickets, 2 taken or held out of 1.")
        );
    }

    [Fact]
    public async Task Move_WithAWaitingList_TellsItOnce()
    {
        await CreateAsync(
            new
            {
                isPublished = true,
                limit = 0,
                questions = s_questions,
            }
        );
        await SignUpAsync("Ada");

        await host.PostAsync($"{Route}/move", new { startDate = "2037-01-12" });

        Assert.Single(await host.ListItemsAsync($"{Route}/messages"));
        await host.PutAsync($"{Route}/ticket-types/staff", new { name = "Staff" });
        using var repeated = await host.AdminClient.PostAsJsonAsync($"{Route}/move/notice", new { }, Cancellation);

        Assert.Equal(HttpStatusCode.NoContent, repeated.StatusCode);
        Assert.Single(await host.ListItemsAsync($"{Route}/messages"));
    }

    [Fact]
    public async Task Offer_AfterAMoveToBeforeItsDeadline_EndsWhenTheEventStarts()
    {
        var settings = new
        {
            isPublished = true,
            limit = 0,
            offerHours = 168,
            questions = s_questions,
        };
        await CreateAsync(settings);
        await SignUpAsync("Ada");
        await host.PutAsync($"{Route}/sign-up", settings with { limit = 1 });
        var startDate = TimeProvider.System.GetUtcNow().AddDays(2).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

        var move = new
        {
            startDate,
            startTime = "05:00",
            endTime = "06:30",
            timeZone = "Australia/Brisbane",
        };

        var preview = await host.PostAsync($"{Route}/move/preview", move);
        await host.PostAsync($"{Route}/move", move);

        var offer = Assert.Single(await host.ListItemsAsync($"{Route}/sign-ups?state=offered"));
        Assert.Contains("emailed again", preview["warnings"]!.ToJsonString(), StringComparison.Ordinal);
        AssertTime($"{startDate}T05:00+10:00", offer["expiresAt"]);
    }

    [Fact]
    public async Task LivePage_MoreTicketsThanPlaces_SaysSo()
    {
        await CreateAsync(new { isPublished = true, questions = s_questions });
        await SignUpAsync("Ada");
        await host.PutAsync($"{Route}/sign-up", new { isPublished = true, limit = 0 });

        await using var page = await OpenAsync("");

        await page.WaitUntilAsync(() => page.ShowsText("Overbooked: All tickets, 1 taken out of 0."));
    }

    [Fact]
    public async Task LivePage_WithAnOverbookedSession_SaysSoOnce()
    {
        await CreateAsync(new { isPublished = true, questions = s_questions });
        var added = await host.PostAsync(
            $"{Route}/sessions",
            new { start = "2037-01-07T14:30", end = "2037-01-07T16:00" }
        );
        var session = (Guid)added["items"]![0]!["id"]!;
        await SignUpAsync("Ada", type: null, session);
        await SignUpAsync("Bob", type: null, session);
        using var resized = await host.AdminClient.PatchAsJsonAsync(
            $"{Route}/sessions/{session}",
            new { places = 1 },
            TestContext.Current.CancellationToken
        );

        await using var page = await OpenAsync("");
        await page.RefreshUntilAsync(() => page.ShowsText("1 session has more tickets than places."));

        page.ShouldShow("2 places taken · 0 free");
        Assert.False(page.ShowsText("Overbooked: All tickets"));
    }

    [Fact]
    public async Task Attendee_WhoSignedUp_HasNoBuyerReferenceOrCompany()
    {
        await CreateAsync(new { isPublished = true, questions = s_questions });
        await SignUpAsync("Ada");
        await using var page = await OpenAsync("people");
        await page.RefreshUntilAsync(() => page.ShowsText("Ada"));

        await page.ClickAsync("Ada");
        await page.RefreshUntilAsync(() => page.ShowsText("Answers at sign-up"));
        Assert.DoesNotMatch("Buyer|Booking|S-[0-9A-F]{16}", page.GetTexts("main")[0]);

        await page.ClickAsync("Edit");
        page.ShouldShow("Ticket number");
        Assert.False(page.ShowsText("Company"));
    }

    [Fact]
    public async Task Answers_AfterTheQuestionIsRemoved_StayInThePanelAndTheExport()
    {
        await CreateAsync(new { isPublished = true, questions = s_questions });
        var id = await SignUpAsync("Ada");
        var change = new { isPublished = true, limit = 0 };

        var preview = await host.PostAsync($"{Route}/sign-up/preview", change);
        await host.PutAsync($"{Route}/sign-up", change);

        Assert.Equal(
            [
                "The limit is already exceeded by 1 place. No ticket is cancelled.",
                "“Diet” is no longer asked. Its answers are kept under that wording.",
            ],
            preview["consequences"]!.AsArray().GetValues<string>()
        );
        var csv = await host.AdminClient.GetStringAsync($"{Route}/attendance.csv?status=all", Cancellation);
        Assert.Matches("\"Answer: Diet\"\r\n.+\"'=Vegan\"\r\n$", csv);
        await using var page = await OpenAsync("people");
        await page.ClickAsync("Ada");
        await page.WaitUntilAsync(() => page.ShowsText("=Vegan"));
        using var removal = await host.AdminClient.DeleteAsync($"{Route}/sign-ups/{id}", Cancellation);
        Assert.Equal(HttpStatusCode.Conflict, removal.StatusCode);
    }

    [Fact]
    public async Task Certificates_WithoutSignUp_AreAllowedWithoutPublishing()
    {
        await host.PutAsync(Route, new { name = "Talk", startDate = "2037-01-05" });
        await using var page = await OpenAsync("settings");

        await page.ClickAsync("Allow certificates");

        page.ShouldShow("Certificates are allowed.");
        page.ShouldShow("Write to those who came");
        page.ShouldShow("certificates name no issuer");
        Assert.False((bool)(await GetSettingsAsync())["isPublished"]!);
    }

    [Theory]
    [InlineData("2020-01-01T09:00Z", true, "2020-01-01T09:00Z", "2037-07-04T16:00Z")]
    [InlineData("2037-01-01T09:00Z", true, "2037-07-01T08:00Z", "2037-07-04T16:00Z")]
    [InlineData("2037-01-01T09:00Z", false, "2037-01-01T09:00Z", "2037-01-04T17:00Z")]
    public async Task Move_Repeated_MovesSignUpOnceAndKeepsItOpen(
        string opensAt,
        bool signUp,
        string opens,
        string closes
    )
    {
        await CreateAsync(
            new
            {
                isPublished = true,
                opensAt,
                closesAt = "2037-01-04T18:00",
            }
        );

        await host.PostAsync($"{Route}/move", new { startDate = "2037-07-05", signUp });
        await host.PostAsync($"{Route}/move", new { startDate = "2037-07-05", signUp });

        var settings = await GetSettingsAsync();
        AssertTime(opens, settings["opensAt"]);
        AssertTime(closes, settings["closesAt"]);
    }

    [Fact]
    public async Task MovePage_AfterAPlainPut_MovesTheClosingTime()
    {
        await CreateAsync(new { closesAt = "2037-01-04T18:00" });
        await host.PutAsync(
            Route,
            new
            {
                name = "Talk",
                startDate = "2037-01-07",
                startTime = "19:00",
            }
        );
        await using var page = await OpenAsync("move");

        await page.SubmitAsync("Apply the new dates");

        page.ShouldShow("The new dates are applied.");
        AssertTime("2037-01-06T17:00Z", (await GetSettingsAsync())["closesAt"]);
    }

    [Fact]
    public async Task Copy_OfAPublishedEvent_IsUnpublishedAndHasMovedTimes()
    {
        await CreateAsync(
            new
            {
                isPublished = true,
                limit = 7,
                closesAt = "2037-01-04T18:00",
            }
        );

        var copy = await host.PostAsync($"{Route}/copy", new { name = $"Next {_slug}", startDate = "2037-07-05" });

        var overview = await host.GetAsync($"/api/campaigns/{copy["slug"]}/sign-up");
        Assert.Equal("unpublished", (string?)overview["phase"]);
        Assert.Equal(7, (int)overview["places"]!["free"]!);
        AssertTime("2037-07-04T16:00Z", overview["settings"]!["closesAt"]);
    }

    [Theory]
    [InlineData("""{"limit":-1}""", "limit")]
    [InlineData("""{"maxPlaces":4,"maxUpcomingPlaces":3}""", "maxUpcomingPlaces")]
    [InlineData("""{"questions":[{"text":"Age","kind":"choice"}]}""", "questions[0].choices")]
    [InlineData("""{"questions":[{"text":"Age","kind":"choice","choices":["6","6 "]}]}""", "questions[0].choices")]
    [InlineData("""{"questions":[{"text":"Age","choices":["6","7"]}]}""", "questions[0].choices")]
    [InlineData("""{"types":[{"id":"vip"}]}""", "types[0].id")]
    [InlineData("""{"questions":[{"text":"Diet"},{"text":"Diet "}]}""", "questions[1].text")]
    [InlineData("""{"opensAt":"2037-01-02T09:00","closesAt":"2037-01-01T09:00"}""", "closesAt")]
    public async Task Put_InvalidSettings_NamesTheField(string json, string field)
    {
        await CreateAsync(new { });

        using var response = await host.AdminClient.PutAsJsonAsync(
            $"{Route}/sign-up",
            JsonNode.Parse(json),
            Cancellation
        );

        var problem = await response.Content.ReadFromJsonAsync<JsonNode>(Cancellation);
        Assert.Equal(field, Assert.Single(problem!["errors"]!.AsObject()).Key);
    }

    private static void AssertTime(string expected, JsonNode? actual) =>
        Assert.Equal(DateTimeOffset.Parse(expected, CultureInfo.InvariantCulture), (DateTimeOffset)actual!);

    private async Task CreateAsync(object settings)
    {
        await host.PutAsync(
            Route,
            new
            {
                name = "Talk",
                startDate = "2037-01-05",
                timeZone = "Europe/Paris",
            }
        );
        await host.PutAsync($"{Route}/sign-up", settings);
    }

    private Task<ConsolePage> OpenAsync(string page) => host.OpenPageAsync($"/console/campaigns/{_slug}/{page}");

    private async Task<JsonNode> GetSettingsAsync() => (await host.GetAsync($"{Route}/sign-up"))["settings"]!;

    private async Task<Guid> SignUpAsync(string name, string? type = null, params Guid[] sessions)
    {
        var grain = host.Factory.Services.GetRequiredService<IGrainFactory>().GetSignUpGrain(_slug);
        var form = new SubmitSignUp(
            Guid.NewGuid(),
            name,
            $"{name}@{_slug}.example.org",
            type,
            Places: 1,
            ["=Vegan"],
            name
        )
        {
            Sessions = [.. sessions],
        };
        Assert.Equal(SubmitSignUpStatus.Accepted, await grain.SubmitAsync(form));
        await grain.ConfirmAsync(form.Id);
        return form.Id;
    }
}
