using System.IO.Compression;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the page and the files that an attendee opens with a ticket's link.</summary>
public sealed class TicketPageTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Page_WithTheKey_ShowsTheTicketInTheRequestedLanguage()
    {
        using var campaign = await api.NewCampaignAsync();
        await SetDatesAsync(campaign);
        var ticket = await TestTicket.IssueAsync(campaign, "Ada <b>");

        var page = await campaign.AnonymousClient.GetStringAsync(new Uri($"{ticket.Page}&language=de"), Cancellation);

        Assert.Contains("Ada &lt;b&gt;", page, StringComparison.Ordinal);
        Assert.Contains(ticket.Code, page, StringComparison.Ordinal);
        Assert.Contains("16.–17. März 2036", WebUtility.HtmlDecode(page), StringComparison.Ordinal);
        Assert.Contains("href=\"/privacy\"", page, StringComparison.Ordinal);
        Assert.Contains("/event.ics", page, StringComparison.Ordinal);
        Assert.DoesNotContain(".pkpass", page, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "2020-03-16T17:00:00Z", "Valid until 16 Mar 2020 18:00.", "This ticket has expired")]
    [InlineData("2090-03-16T08:00:00Z", null, "Valid from 16 Mar 2090 09:00.", "This ticket is not valid yet")]
    [InlineData("2020-03-16T08:00:00Z", "2090-03-16T17:00:00Z", "09:00 until 16 Mar 2090 18:00.", null)]
    public async Task Page_WithValidityDates_ShowsThemAndWarnsOutsideThem(
        string? start,
        string? end,
        string dates,
        string? warning
    )
    {
        using var campaign = await api.NewCampaignAsync();
        var uuid = await campaign.NewCertificateAsync(
            new
            {
                data = new { name = "Ada" },
                validity_start = start,
                validity_end = end,
            }
        );
        var ticket = await TestTicket.LoadAsync(campaign, uuid);

        var page = await campaign.AnonymousClient.GetStringAsync(new Uri($"{ticket.Page}&language=en"), Cancellation);

        string[] warnings = ["This ticket has expired", "This ticket is not valid yet"];
        var visible = warnings.Where(text => page.Contains($"\">{text}", StringComparison.Ordinal));
        Assert.Equal(warning, visible.SingleOrDefault());
        Assert.Contains(dates, page, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(22)]
    [InlineData(40)]
    public async Task Page_WithACutLink_SaysThatItIsIncomplete(int lostCharacters)
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await TestTicket.IssueAsync(campaign, "Ada");
        using var request = new HttpRequestMessage(HttpMethod.Get, ticket.Page.AbsoluteUri[..^lostCharacters]);
        request.Headers.Add("Accept", "text/html");
        request.Headers.Add("Accept-Language", "en");

        using var response = await campaign.AnonymousClient.SendAsync(request, Cancellation);

        var page = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Contains("This link is incomplete", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Page_WithItsFiles_StaysWithinItsSizeBudget()
    {
        const int MaxGzippedBytes = 10_000;
        using var campaign = await api.NewCampaignAsync();
        var ticket = await TestTicket.IssueAsync(campaign, "Ada");
        string[] urls = [ticket.Page.AbsoluteUri, "/_ticket/ticket.css", "/_ticket/ticket.js", "/_ticket/icons.svg"];

        using var compressed = new MemoryStream();
        foreach (var url in urls)
        {
            await using var gzip = new GZipStream(compressed, CompressionLevel.Optimal, leaveOpen: true);
            await gzip.WriteAsync(await campaign.AnonymousClient.GetByteArrayAsync(url, Cancellation), Cancellation);
        }

        Assert.InRange(compressed.Length, 1, MaxGzippedBytes);
    }

    [Fact]
    public async Task Page_AfterTooManyWrongKeys_IsRateLimitedButOpensWithTheRightKey()
    {
        await using var limited = new TallyApi { Settings = { ["Limits:Misses"] = "2" } };
        using var campaign = await limited.NewCampaignAsync();
        var ticket = await TestTicket.IssueAsync(campaign, "Ada");
        var other = await TestTicket.IssueAsync(campaign, "Bob");
        var guess = new Uri(ticket.Page.GetLeftPart(UriPartial.Path) + other.Page.Query);

        var statuses = new List<HttpStatusCode>();
        foreach (var url in Enumerable.Repeat(guess, 5).Append(ticket.Page))
        {
            using var response = await campaign.AnonymousClient.GetAsync(url, Cancellation);
            statuses.Add(response.StatusCode);
        }

        Assert.Equal([HttpStatusCode.NotFound, HttpStatusCode.TooManyRequests, HttpStatusCode.OK], statuses.Distinct());
    }

    [Theory]
    [InlineData("POST", "/revoke", "{}", "has been cancelled")]
    [InlineData("POST", "/replace", "{}", "has been replaced")]
    [InlineData("PATCH", "", """{"blocked":true}""", "is blocked")]
    [InlineData("POST", "/erasure", "{}", "has been erased")]
    public async Task PageAndPdf_OfAnInvalidTicket_SayWhyAndHideIt(
        string method,
        string path,
        string body,
        string reason
    )
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await TestTicket.IssueAsync(campaign, "Lovelace");
        var url = $"/api/campaigns/{campaign.Slug}/certificates/{ticket.Uuid}{path}";
        using var request = new HttpRequestMessage(HttpMethod.Parse(method), url);
        request.Content = TallyCampaign.CreateJsonContent(body);
        using var changed = await campaign.StaffClient.SendAsync(request, Cancellation);
        changed.EnsureSuccessStatusCode();

        // An erasure runs in the background.
        await Eventually.TrueAsync(async () =>
        {
            using var polled = await campaign.AnonymousClient.GetAsync($"{ticket.Page}&language=en", Cancellation);
            return (await polled.Content.ReadAsStringAsync(Cancellation)).Contains(reason, StringComparison.Ordinal);
        });

        foreach (var link in new[] { ticket.Page, ticket.GetFileUrl("ticket.pdf") })
        {
            using var response = await campaign.AnonymousClient.GetAsync(new Uri($"{link}&language=en"), Cancellation);
            var page = await response.Content.ReadAsStringAsync(Cancellation);
            Assert.Equal(HttpStatusCode.Gone, response.StatusCode);
            Assert.Contains(reason, page, StringComparison.Ordinal);
            Assert.DoesNotContain("Lovelace", page, StringComparison.Ordinal);
            Assert.DoesNotContain("data:image", page, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Calendar_IsOfferedOnlyWithDates_AndKeepsItsUid()
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await TestTicket.IssueAsync(campaign, "Ada");
        var client = campaign.AnonymousClient;
        Assert.DoesNotContain(".ics", await client.GetStringAsync(ticket.Page, Cancellation), StringComparison.Ordinal);
        await SetDatesAsync(campaign);

        var first = (await client.GetStringAsync(ticket.GetFileUrl("event.ics"), Cancellation)).Split("\r\n");
        var second = (await client.GetStringAsync(ticket.GetFileUrl("event.ics"), Cancellation)).Split("\r\n");

        Assert.Contains("DTSTART;VALUE=DATE:20360316", first);
        Assert.Contains("DTEND;VALUE=DATE:20360318", first);
        Assert.Contains("LOCATION:Halle", first);
        Assert.Contains("X-WR-TIMEZONE:Europe/Paris", first);
        Assert.Contains(Assert.Single(first, line => line.StartsWith("UID:", StringComparison.Ordinal)), second);
    }

    [Fact]
    public async Task Calendar_AfterEachChange_HasTheTicketsTimesAndAHigherSequence()
    {
        using var campaign = await api.NewCampaignAsync();
        var uuid = await campaign.NewCertificateAsync(new { data = new { name = "Ada" }, type = "second" });
        var ticket = await TestTicket.LoadAsync(campaign, uuid);
        string[][] windows =
        [
            ["2036-03-17T00:00", "2036-03-18T00:00"],
        ];
        var sequence = 0;
        await SetDatesAsync(campaign);

        await ChangeAsync(
            "",
            new
            {
                name = "Fair",
                startTime = "19:30",
                endTime = "24:00",
            },
            "DTEND:20360317T230000Z"
        );
        await ChangeAsync("/ticket-types/second", new { windows }, "DTSTART:20360317T183000Z");
        await ChangeAsync("", new { name = "Show" }, "SUMMARY:Show");
        await ChangeAsync(
            "",
            new
            {
                name = "Show",
                description = "Bring <ID>",
                endTime = "",
            },
            "DESCRIPTION:Bring <ID>"
        );

        var page = await campaign.AnonymousClient.GetStringAsync(new Uri($"{ticket.Page}&language=en"), Cancellation);
        Assert.Contains(">17 March 2036, 19:30 (Europe/Paris)", page, StringComparison.Ordinal);
        Assert.Contains("Bring &lt;ID&gt;", page, StringComparison.Ordinal);
        Assert.NotEmpty(
            await campaign.AnonymousClient.GetByteArrayAsync(ticket.GetFileUrl("ticket.pdf"), Cancellation)
        );

        async Task ChangeAsync(string path, object body, string expected)
        {
            await campaign.PutAsync(path, body);
            var file = await campaign.AnonymousClient.GetStringAsync(ticket.GetFileUrl("event.ics"), Cancellation);
            var next = int.Parse(file.Split("SEQUENCE:")[1].Split('\r')[0], CultureInfo.InvariantCulture);
            Assert.Contains(expected, file, StringComparison.Ordinal);
            Assert.True(next > sequence);
            sequence = next;
        }
    }

    [Fact]
    public async Task Pass_WithACertificate_ContainsTheQrCodeAndTheCertificatesIdentifiers()
    {
        using var certificate = new TestWalletCertificate();
        await using var signing = certificate.CreateApi();
        using var campaign = await signing.NewCampaignAsync();
        var ticket = await TestTicket.IssueAsync(campaign, "Ada");

        var file = await campaign.AnonymousClient.GetByteArrayAsync(ticket.GetFileUrl("ticket.pkpass"), Cancellation);

        await using var archive = new ZipArchive(new MemoryStream(file));
        await using var json = await archive.GetEntry("pass.json")!.OpenAsync(Cancellation);
        var pass = (await JsonNode.ParseAsync(json, cancellationToken: Cancellation))!;
        Assert.Equal(ticket.QrText, (string?)pass["barcodes"]![0]!["message"]);
        Assert.Equal("pass.org.example.tickets", (string?)pass["passTypeIdentifier"]);
        Assert.Equal("TEAM123456", (string?)pass["teamIdentifier"]);
        var link = Assert.Single(pass["eventTicket"]!["backFields"]!.AsArray());
        Assert.Equal(new Uri(ticket.Page, "/privacy").AbsoluteUri, (string?)link!["value"]);
        Assert.NotNull(archive.GetEntry("icon.png"));
    }

    [Fact]
    public async Task Pass_ForASession_ShowsItsTimesWithoutTheMargins()
    {
        using var certificate = new TestWalletCertificate();
        await using var signing = certificate.CreateApi();
        using var campaign = await signing.NewCampaignAsync();
        await campaign.PutAsync("", new { name = "Clay", timeZone = "Europe/Paris" });
        var start = new DateTimeOffset(2036, 1, 9, 13, 30, 0, TimeSpan.Zero);
        var schedule = signing.Services.GetRequiredService<IGrainFactory>().GetEventSessionsGrain(campaign.Slug);
        var added = await schedule.AddAsync([new(start, start.AddHours(1))], places: 2);
        var id = Guid.NewGuid();
        await campaign.PutAsync($"/certificates/{id}", new { sessionId = added.Sessions[0].Id });
        var url = (await TestTicket.LoadAsync(campaign, $"{id}")).GetFileUrl("ticket.pkpass");

        var file = await campaign.AnonymousClient.GetByteArrayAsync(new Uri($"{url}&language=en"), Cancellation);

        await using var archive = new ZipArchive(new MemoryStream(file));
        await using var json = await archive.GetEntry("pass.json")!.OpenAsync(Cancellation);
        var pass = (await JsonNode.ParseAsync(json, cancellationToken: Cancellation))!;
        var dates = (string?)pass["eventTicket"]!["auxiliaryFields"]![0]!["value"];
        Assert.Contains("Wednesday 9 January 2036, 14:30–15:30", dates, StringComparison.Ordinal);
        Assert.Equal(start, (DateTimeOffset)pass["relevantDate"]!);
    }

    [Fact]
    public async Task Pass_WithAnExpiredCertificate_IsNotOfferedAndIsReported()
    {
        using var certificate = new TestWalletCertificate(daysLeft: -1);
        await using var signing = certificate.CreateApi();
        using var campaign = await signing.NewCampaignAsync();
        var ticket = await TestTicket.IssueAsync(campaign, "Ada");

        using var response = await campaign.AnonymousClient.GetAsync(ticket.GetFileUrl("ticket.pkpass"), Cancellation);

        Assert.Equal("text/html", response.Content.Headers.ContentType?.MediaType);
        Assert.DoesNotContain(
            "pkpass",
            await response.Content.ReadAsStringAsync(Cancellation),
            StringComparison.Ordinal
        );
        await campaign.StaffClient.WaitForStatusProblemAsync("Wallet passes has expired");
    }

    [Fact]
    public void WalletOptions_WithAWrongPasswordOrAMissingFile_NameTheSetting()
    {
        using var certificate = new TestWalletCertificate();
        var options = new WalletOptions { Certificate = certificate.CertificatePath, Password = "wrong" };
        Assert.StartsWith(
            "Wallet:Intermediate is missing",
            Assert.Single(options.Validate()),
            StringComparison.Ordinal
        );

        options.Intermediate = certificate.AuthorityPath;
        Assert.Contains("Wallet:Password", Assert.Single(options.Validate()), StringComparison.Ordinal);
    }

    private static Task SetDatesAsync(TallyCampaign campaign) =>
        campaign.PutAsync(
            "",
            new
            {
                name = "The fair",
                startDate = "2036-03-16",
                endDate = "2036-03-17",
                place = "Halle",
            }
        );
}
