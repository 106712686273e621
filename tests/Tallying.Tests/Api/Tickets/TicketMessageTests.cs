namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the content of ticket emails, and how staff preview and test them.</summary>
public sealed class TicketMessageTests(MailFixture shared) : IClassFixture<MailFixture>, IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actors-ticket-").FullName;
    private readonly TallyApi _api = shared.Api;
    private TallyCampaign _campaign = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _campaign = await _api.NewCampaignAsync();

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        Directory.Delete(_folder, recursive: true);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Calendar_OfATicket_NamesTheSenderAsItsOrganizer()
    {
        await _campaign.PutAsync(
            "",
            new
            {
                name = "The fair",
                startDate = "2036-03-16",
                endDate = "2036-03-17",
            }
        );
        var ticket = await TestTicket.IssueAsync(_campaign, "Ada");

        var file = await _campaign.AnonymousClient.GetStringAsync(ticket.GetFileUrl("event.ics"), Cancellation);

        Assert.Contains("ORGANIZER;CN=\"Montclair\":mailto:desk@example.org", file.Split("\r\n"));
    }

    [Fact]
    public async Task Mailing_DeliversABrandedTicketWithAQrCodeThatVerifies()
    {
        var ticket = await TestTicket.IssueAsync(_campaign, "Ada <i>", "ada@example.org");
        var message = new TicketMessage("{event} by {organisation}", "Hallo {name}", "de");

        Assert.Equal(HttpStatusCode.Accepted, (await PostAsync("mailing", message)).Status);

        var mail = await shared.ReadMailAsync();
        var html = (string)mail["html"]!;
        Assert.Equal("The fair by Montclair", (string?)mail["subject"]);
        Assert.Equal("Montclair", (string?)mail["sender"]!["name"]);
        Assert.Equal("hello@example.org", (string?)mail["replyTo"]![0]!["address"]);
        Assert.Contains("Hallo Ada &lt;i&gt;", html, StringComparison.Ordinal);
        Assert.Contains("Ticket anzeigen", html, StringComparison.Ordinal);
        Assert.Contains(ticket.Page.AbsoluteUri, (string)mail["text"]!, StringComparison.Ordinal);
        var pdf = Assert.Single(mail["attachments"]!.AsArray(), file => (string?)file!["type"] == "application/pdf");
        Assert.InRange((int)pdf!["size"]!, 1_000, 60_000);
        Assert.Equal(0, await VerifyQrCodeAsync(mail));
    }

    [Theory]
    [InlineData("Preferred language", "deutsch", true)]
    [InlineData("locale", "de_AT", true)]
    [InlineData("Language", "de", false)]
    public async Task Mailing_ToAnAttendeeWithALanguage_TranslatesAllButTheOrganisersWords(
        string key,
        string value,
        bool isGerman
    )
    {
        await _campaign.PutAsync(
            "",
            new
            {
                name = "The fair",
                startDate = "2036-03-16",
                endDate = "2036-03-16",
            }
        );
        var metadata = new JsonObject { ["email"] = "ada@example.org", [key] = value };
        await _campaign.PutAsync($"/certificates/{Guid.NewGuid()}", new { data = new { name = "Ada" }, metadata });

        await PostAsync("mailing", new TicketMessage("Ticket", "See you on {date}", "en"));

        var text = (string)(await shared.ReadMailAsync())["text"]!;
        Assert.Contains("See you on 16 March 2036", text, StringComparison.Ordinal);
        Assert.Equal(isGerman, text.Contains("16. März 2036", StringComparison.Ordinal));
        Assert.Equal(isGerman, text.Contains("&language=", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Mailing_SubjectThatIsEmptyForAnAttendee_IsTheEventName()
    {
        await TestTicket.IssueAsync(_campaign, "Ada", "ada@example.org");

        Assert.Equal(
            HttpStatusCode.Accepted,
            (await PostAsync("mailing", new TicketMessage("{company}", "Hello"))).Status
        );

        Assert.Equal("The fair", (string?)(await shared.ReadMailAsync())["subject"]);
    }

    [Theory]
    [InlineData("mailing")]
    [InlineData("mailing/preview")]
    public async Task Message_WithAnUnknownPlaceholder_IsRefusedWithTheValidOnes(string path)
    {
        await TestTicket.IssueAsync(_campaign, "Ada", "ada@example.org");

        var (status, body) = await PostAsync(path, new TicketMessage("Ticket", "Hello {firstname}"));

        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.Matches(@"\{firstname\}.*\{first_name\}", (string?)body["errors"]!["text"]![0]);
        Assert.Equal(1, (int)(await _campaign.GetAsync("/mailing"))["counts"]!["unsent"]!);
    }

    [Fact]
    public async Task Preview_ShowsASampleWithItsImages_AndSavesNothing()
    {
        var (_, preview) = await PostAsync("mailing/preview", new TicketMessage("For {first_name}", "Hello"));

        Assert.Equal("For Camille", (string?)preview["subject"]);
        Assert.Contains("src=\"data:image/png;base64,", (string)preview["html"]!, StringComparison.Ordinal);
        Assert.Null((await _campaign.GetAsync("/mailing"))["subject"]);
    }

    [Fact]
    public async Task SendTest_DeliversASampleThatDoesNotVerify_AndIsRateLimited()
    {
        var test = new SendTestTicket("me@example.org", new TicketMessage("Test", "Hello", "en"));

        var statuses = new List<HttpStatusCode>();
        for (var attempt = 0; attempt < 12; attempt++)
        {
            statuses.Add((await PostAsync("mailing/test", test)).Status);
        }

        Assert.Equal([HttpStatusCode.OK, HttpStatusCode.TooManyRequests], statuses.Distinct());
        var mails = await Task.WhenAll(
            statuses.Where(status => status is HttpStatusCode.OK).Select(_ => shared.ReadMailAsync())
        );
        var mail = mails[0];
        Assert.NotEqual(0, await VerifyQrCodeAsync(mail));
        var sampleUrl = (string)(await _campaign.GetAsync("/mailing"))["sampleUrl"]!;
        Assert.Contains(sampleUrl, (string)mail["text"]!, StringComparison.Ordinal);
        var page = await _campaign.AnonymousClient.GetStringAsync($"{sampleUrl}&language=en", Cancellation);
        Assert.Contains("not valid for entry", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Resend_ToSomeAttendees_EmailsOnlyThem()
    {
        var ada = await TestTicket.IssueAsync(_campaign, "Ada", "ada@example.org");
        await TestTicket.IssueAsync(_campaign, "Bo", "bo@example.org");
        await _campaign.PutAsync("/mailing/message", new TicketMessage("For {name}", "Hello"));

        var (status, queued) = await PostAsync("mailing/resend", new { certificateIds = new[] { ada.Uuid } });

        Assert.Equal((HttpStatusCode.Accepted, 1), (status, (int)queued["count"]!));
        Assert.Equal("For Ada", (string?)(await shared.ReadMailAsync())["subject"]);
        var listed = Assert.Single((await _campaign.GetAsync("/mails"))["items"]!.AsArray())!;
        Assert.Equal(ada.Uuid, (string?)listed["certificateId"]);
    }

    [Theory]
    [InlineData(3, 3)]
    [InlineData(300, 0)]
    public async Task Mailing_SeveralTicketsForOneAddress_SendsOneEmailWithAllOfThem(int count, int images)
    {
        var rows = Enumerable.Range(1, count).Select(number => $"Pupil {number};school@example.org;T{number}\n");
        using var file = new StringContent($"Name;Email;Ticket number\n{string.Concat(rows)}");
        using var imported = await _campaign.StaffClient.PostAsync(GetPath("import").ToUri(), file, Cancellation);
        imported.EnsureSuccessStatusCode();
        await _campaign.PutAsync("", new { name = "The fair", place = "Town hall" });

        var (_, queued) = await PostAsync("mailing", new TicketMessage("Tickets", "Hello {name}", "en"));

        var mail = await shared.ReadMailAsync();
        Assert.Equal((count, 1), ((int)queued["count"]!, (int)queued["emails"]!));
        Assert.Equal(count, ((string)mail["text"]!).AsSpan().Count("/ticket/"));
        Assert.Contains("Town hall", (string)mail["text"]!, StringComparison.Ordinal);
        Assert.Equal(images, ((string)mail["html"]!).AsSpan().Count("cid:qr-code"));
        var pdf = Assert.Single(mail["attachments"]!.AsArray(), part => (string?)part!["type"] == "application/pdf");
        Assert.InRange((int)pdf!["size"]!, count * 1_000, 60_000 + (count * 10_000));
    }

    [Fact]
    public async Task SendOutdated_AfterTheDatesChanged_SendsTheNewDateWithANoticeOnce()
    {
        await _campaign.PutAsync(
            "",
            new
            {
                name = "The fair",
                startDate = "2037-06-01",
                endDate = "2037-06-01",
            }
        );
        await TestTicket.IssueAsync(_campaign, "Ada", "ada@example.org");
        await PostAsync("mailing", new TicketMessage("Ticket", "Hello", "en"));
        Assert.Equal("Ticket", (string?)(await shared.ReadMailAsync())["subject"]);

        Assert.Equal(0, (int)(await _campaign.GetAsync("/mailing"))["counts"]!["outdated"]!);
        await _campaign.PutAsync(
            "",
            new
            {
                name = "The fair",
                startDate = "2037-07-01",
                endDate = "2037-07-01",
                notify = false,
            }
        );
        Assert.Equal(1, (int)(await _campaign.GetAsync("/mailing/plan"))["outdated"]!["emails"]!);

        Assert.Equal(1, (int)(await PostAsync("mailing/outdated", new { })).Body["count"]!);
        Assert.Equal(0, (int)(await PostAsync("mailing/outdated", new { })).Body["count"]!);

        var mail = await shared.ReadMailAsync();
        Assert.Equal("New date, time or place – Ticket", (string?)mail["subject"]);
        Assert.Contains("Jul", (string)mail["text"]!, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Readiness_AfterABounceAndANewPlace_NamesWhoHasNotBeenTold()
    {
        var ada = await TestTicket.IssueAsync(_campaign, "Ada", "ada@example.org");
        var bo = await TestTicket.IssueAsync(_campaign, "Bo", "nobody@example.org");
        await PostAsync("mailing", new TicketMessage("Ticket", "Hello", "en"));
        await shared.ReadMailAsync();

        await _campaign.PutAsync("", new { name = "The fair", place = "Town hall" });

        Assert.Equal(ada.Uuid, await FindAsync("tickets_outdated"));
        Assert.Equal(bo.Uuid, await FindAsync("tickets_undelivered"));
        await PostAsync("mailing/outdated", new { });
        Assert.Matches("(?s)still work.*Town hall", (string?)(await shared.ReadMailAsync())["text"]);

        async Task<string?> FindAsync(string finding)
        {
            var list = await _campaign.GetAsync($"/certificates?finding={finding}");
            return (string?)Assert.Single(list["items"]!.AsArray())!["id"];
        }
    }

    [Fact]
    public async Task Readiness_AfterAUsedCardWasReplaced_NamesTheUnsentOne()
    {
        var lost = await TestTicket.IssueAsync(_campaign, "Ada", "ada@example.org");
        await PostAsync("mailing", new TicketMessage("Ticket", "Hello", "en"));
        await shared.ReadMailAsync();
        Assert.Equal(HttpStatusCode.OK, (await PostAsync($"certificates/{lost.Uuid}/check-in", new { })).Status);

        var (_, replacement) = await PostAsync($"certificates/{lost.Uuid}/replace", new { });

        var list = await _campaign.GetAsync("/certificates?finding=tickets_unsent");
        Assert.Equal((string?)replacement["id"], (string?)Assert.Single(list["items"]!.AsArray())!["id"]);
    }

    [Fact]
    public async Task Message_ToASearchAndRepeated_SendsOneEmailWithoutATicket()
    {
        await TestTicket.IssueAsync(_campaign, "Ada Roy", "roy@example.org");
        await TestTicket.IssueAsync(_campaign, "Bo Roy", "Roy@example.org");
        await TestTicket.IssueAsync(_campaign, "Cy", "cy@example.org");
        var path = $"messages/{Guid.NewGuid()}";
        var request = new SendAttendeeMessage(new("For {name}", "Bring a coat."), new(Search: "roy"));
        var size = await _campaign.GetAsync("/messages/audience?search=roy");
        Assert.Equal((2, 1), ((int)size["attendees"]!, (int)size["emails"]!));

        Assert.Equal(HttpStatusCode.Conflict, await PutAsync(request with { Audience = new(Status: "came") }));
        Assert.Equal(HttpStatusCode.Accepted, await PutAsync(request));
        Assert.Equal(HttpStatusCode.Accepted, await PutAsync(request));
        Assert.Equal(HttpStatusCode.Conflict, await PutAsync(request with { Audience = null }));

        var mail = await shared.ReadMailAsync();
        Assert.Equal("For Ada Roy, Bo Roy", (string?)mail["subject"]);
        Assert.DoesNotContain("/ticket/", (string)mail["html"]!, StringComparison.Ordinal);
        Assert.Equal(1, (int)(await _campaign.GetAsync($"/{path}"))["counts"]!["total"]!);

        async Task<HttpStatusCode> PutAsync(SendAttendeeMessage body)
        {
            using var response = await _campaign.StaffClient.PutAsJsonAsync(GetPath(path), body, Cancellation);
            return response.StatusCode;
        }
    }

    private string GetPath(string path) => $"/api/campaigns/{_campaign.Slug}/{path}";

    private async Task<(HttpStatusCode Status, JsonNode Body)> PostAsync(string path, object body)
    {
        using var response = await _campaign.StaffClient.PostAsJsonAsync(GetPath(path), body, Cancellation);
        return (response.StatusCode, await response.ReadJsonAsync());
    }

    /// <summary>Decodes the inline QR code and checks its signature independently. Returns the exit code.</summary>
    private async Task<int> VerifyQrCodeAsync(JsonNode mail)
    {
        Assert.Contains("src=\"cid:qr-code@actors\"", (string)mail["html"]!, StringComparison.Ordinal);
        var picture = Convert.FromBase64String((string)mail["images"]!["<qr-code@actors>"]!);
        var keys = await _campaign.AnonymousClient.GetStringAsync(GetPath("keys"), Cancellation);
        var picturePath = Path.Combine(_folder, "code.png");
        var keysPath = Path.Combine(_folder, "keys.json");
        await File.WriteAllBytesAsync(picturePath, picture, Cancellation);
        await File.WriteAllTextAsync(keysPath, keys, Cancellation);
        return (await Node.RunAsync("web/tests/independent/verify.mjs", [picturePath, keysPath], Cancellation)).Code;
    }
}
