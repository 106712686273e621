namespace Actors.Tallying.Tests.Api;

/// <summary>Tests voiding, check-ins and check-outs by staff, changes to a ticket, and the speed warning.</summary>
public sealed class StaffActionTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Void_AfterOneLinkMarkedEveryTicketAsUsed_RestoresThemAndClearsTheWarning()
    {
        using var campaign = await api.NewCampaignAsync();
        await PostAsync(campaign, "certificates/batch", Enumerable.Repeat(new { data = new { name = "Ada" } }, 150));
        var rogue = await campaign.NewReaderAsync();
        var readers = $"/api/campaigns/{campaign.Slug}/readers";

        var feed = await TallyCampaign.ReadDataAsync(
            await campaign.AnonymousClient.GetAsync($"/pointage/certificates?uuid={rogue}".ToUri(), Cancellation)
        );
        var tickets = feed["certificates"]!.AsArray().Select(entry => (string)entry!["certificate"]!).ToList();
        await campaign.SyncAsync(rogue, new { events = tickets.Select(ticket => TallyCampaign.CreateScan(ticket)) });

        await campaign.StaffClient.GetUntilAsync(readers, page => page["items"]![0]!["speedWarningAt"] is not null);
        await campaign.StaffClient.WaitForStatusProblemAsync(campaign.Slug);

        var publicId = await campaign.GetPublicIdAsync(rogue);
        var result = await PostAsync(campaign, $"readers/{publicId}/void", new { end = true });

        Assert.Equal("done", (string?)result["status"]);
        Assert.Equal(150, (int?)result["voided"]);
        var line = (await GetAsync(campaign, "readers"))["items"]![0]!;
        Assert.Equal("ended", (string?)line["status"]);
        Assert.Null(line["speedWarningAt"]);
        Assert.Equal("admitted", await ScanAsync(campaign, await campaign.NewReaderAsync(), tickets[0]));
        Assert.Equal(0, (int?)(await PostAsync(campaign, $"readers/{rogue}/void"))["voided"]);
    }

    [Fact]
    public async Task History_OfActionsThatNoScannerMade_NamesTheirAuthorAlsoInTheBackground()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var ticket = await campaign.NewCertificateAsync();
        await ScanAsync(campaign, reader, ticket);
        await PostAsync(campaign, $"readers/{reader}/void");
        await PostAsync(campaign, $"certificates/{ticket}/check-in");
        await PostAsync(campaign, "check-out");

        await PostAsync(campaign, $"certificates/{ticket}/replace");

        var lines = (await GetAsync(campaign, $"certificates/{ticket}/scans"))["items"]!
            .AsArray()
            .OfType<JsonNode>()
            .ToList();
        Assert.Equal(
            [
                "exit apiKey bulkAction",
                "moved apiKey",
                "moved apiKey",
                "revoked apiKey",
                "seen",
                "seen apiKey",
                "undo apiKey bulkAction",
            ],
            lines
                .Select(line => $"{line["type"]} {line["actor"]?["kind"]} {line["actor"]?["via"]}".TrimEnd())
                .Order(StringComparer.Ordinal)
        );
        Assert.All(lines.Select(line => line["actor"]).OfType<JsonNode>(), actor => Assert.NotNull(actor["name"]));
    }

    [Fact]
    public async Task Void_WithSince_KeepsEarlierScans_AndARepeatCatchesLaterUploads()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewOldReaderAsync(direction: ReaderDirection.Both);
        var ticket = await campaign.NewCertificateAsync();
        var since = DateTimeOffset.FromUnixTimeSeconds((long)TallyCampaign.UnixSecondsNow - 600);
        var earlier = TallyCampaign.CreateScan(ticket, at: since.ToUnixTimeSeconds() - 60);
        await campaign.SyncAsync(reader, new { events = new[] { earlier } });

        await ScanAsync(campaign, reader, ticket, "exit");
        var inSeconds = await PostAsync(campaign, $"readers/{reader}/void", new { since = since.ToUnixTimeSeconds() });
        await ScanAsync(campaign, reader, ticket, "exit");
        var asText = await PostAsync(campaign, $"readers/{reader}/void", new { since });

        Assert.Equal(1, (int?)inSeconds["voided"]);
        Assert.Equal(1, (int?)asText["voided"]);
        Assert.Equal(1, (int?)(await GetAsync(campaign, $"readers/{reader}/void"))["voided"]);
        Assert.Equal("duplicate", await ScanAsync(campaign, reader, ticket));
    }

    [Fact]
    public async Task Void_ScanBackdatedToBeforeTheReaderExisted_IsVoidedByItsUploadTime()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var ticket = await campaign.NewCertificateAsync();
        var since = DateTimeOffset.UnixEpoch.AddSeconds(TallyCampaign.UnixSecondsNow);
        await campaign.SyncAsync(reader, new { events = new[] { TallyCampaign.CreateScan(ticket, at: 1) } });

        var result = await PostAsync(campaign, $"readers/{reader}/void", new { since });

        Assert.Equal(1, (int?)result["voided"]);
    }

    [Fact]
    public async Task Void_AfterTheTicketWasReplaced_VoidsTheCopy()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var lost = await campaign.NewCertificateAsync();
        await ScanAsync(campaign, reader, lost);
        var replacement = (string)(await PostAsync(campaign, $"certificates/{lost}/replace"))["id"]!;

        var result = await PostAsync(campaign, $"readers/{reader}/void");

        Assert.Equal(1, (int?)result["voided"]);
        Assert.Equal("admitted", await ScanAsync(campaign, reader, replacement));
    }

    [Theory]
    [InlineData("", """{"since":"yesterday"}""")]
    [InlineData("", """{"since":""}""")]
    [InlineData("", """{"since":1795350000000}""")]
    [InlineData("", """{"from":"2027-01-01T00:00:00Z"}""")]
    [InlineData("?since=2027-01-01", "{}")]
    public async Task Void_WithAnInvalidTime_IsRejectedAndStartsNothing(string query, string json)
    {
        using var campaign = await api.NewCampaignAsync();
        var path = $"/api/campaigns/{campaign.Slug}/readers/{await campaign.NewReaderAsync()}/void";
        using var body = TallyCampaign.CreateJsonContent(json);

        using var response = await campaign.StaffClient.PostAsync($"{path}{query}".ToUri(), body, Cancellation);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        using var progress = await campaign.StaffClient.GetAsync(path.ToUri(), Cancellation);
        await progress.ShouldBeProblemAsync(HttpStatusCode.NotFound, "operation_unknown");
    }

    [Fact]
    public async Task Void_ForAReaderOfAnotherCampaign_IsNotFound()
    {
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();

        using var response = await SendAsync(campaign, HttpMethod.Post, $"readers/{await other.NewReaderAsync()}/void");

        await response.ShouldBeProblemAsync(HttpStatusCode.NotFound, "reader_unknown");
    }

    [Fact]
    public async Task CheckIn_OfAWrongTicketType_IsRefusedUntilItIsOverridden()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/zones/lounge", JsonNode.Parse("""{"types":["vip"]}""")!);
        var ticket = await campaign.NewCertificateAsync();
        var waived = new JsonObject { ["zone"] = "lounge", ["override"] = new JsonArray("wrong-type") };

        var refused = await PostAsync(campaign, $"certificates/{ticket}/check-in", new { zone = "lounge" });
        var admitted = await PostAsync(campaign, $"certificates/{ticket}/check-in", waived);

        Assert.Equal("wrong-type", (string?)refused["answer"]);
        Assert.True((bool?)refused["canOverride"]);
        Assert.Equal("admitted", (string?)admitted["answer"]);
        var history = (await GetAsync(campaign, $"certificates/{ticket}/scans"))["items"]!.AsArray();
        Assert.Equal(2, history.Count);
        Assert.Equal("wrong-type", (string?)history[0]!["override"]![0]);
    }

    [Fact]
    public async Task CheckIn_RepeatedWithTheSameId_CountsOnce_AndTheIdCannotBeUsedForACheckOut()
    {
        using var campaign = await api.NewCampaignAsync();
        var path = $"certificates/{await campaign.NewCertificateAsync()}";
        var body = new { eventId = Guid.NewGuid() };

        var first = await PostAsync(campaign, $"{path}/check-in", body);
        var repeated = await PostAsync(campaign, $"{path}/check-in", body);
        using var reused = await SendAsync(campaign, HttpMethod.Post, $"{path}/check-out", body);

        Assert.Equal(first.ToJsonString(), repeated.ToJsonString());
        await reused.ShouldBeProblemAsync(HttpStatusCode.Conflict, "event_id_in_use");
        Assert.Equal("left", (string?)(await PostAsync(campaign, $"{path}/check-out"))["answer"]);
    }

    [Fact]
    public async Task CheckOutEverybody_OfOneZoneAndThenOfAll_ChecksOutOnlyThoseInside()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/zones/lounge", new { name = "Lounge" });
        var inside = $"certificates/{await campaign.NewCertificateAsync()}";
        var left = $"certificates/{await campaign.NewCertificateAsync()}";
        await PostAsync(campaign, $"{inside}/check-in");
        await PostAsync(campaign, $"{inside}/check-in", new { zone = "lounge" });
        await PostAsync(campaign, $"{left}/check-in");
        await PostAsync(campaign, $"{left}/check-out");

        var lounge = await PostAsync(campaign, "check-out", new { zone = "lounge" });
        var all = await PostAsync(campaign, "check-out");
        var again = await PostAsync(campaign, "check-out");

        Assert.Equal(1, (int?)lounge["checkedOut"]);
        Assert.Equal(1, (int?)all["checkedOut"]);
        Assert.Equal(0, (int?)again["checkedOut"]);
        Assert.Equal("admitted", (string?)(await PostAsync(campaign, $"{inside}/check-in"))["answer"]);
    }

    [Fact]
    public async Task ChangeTicket_ThroughAReplacedCertificate_ChangesTheCurrentOne()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var lost = $"certificates/{await campaign.NewCertificateAsync()}";
        var current = (string)(await PostAsync(campaign, $"{lost}/replace"))["id"]!;

        var blocked = await ReadAsync(campaign, HttpMethod.Patch, lost, new { blocked = true, note = "Check ID" });
        Assert.Equal(current, (string?)blocked["id"]);
        Assert.Equal("blocked", await ScanAsync(campaign, reader, current));

        var unblocked = await ReadAsync(campaign, HttpMethod.Patch, lost, new { blocked = false, type = "vip" });
        Assert.Equal("Check ID", (string?)unblocked["note"]);
        Assert.Equal("vip", (string?)unblocked["type"]);
        Assert.Equal("admitted", await ScanAsync(campaign, reader, current));
    }

    [Theory]
    [InlineData("PATCH", "", "{}")]
    [InlineData("PATCH", "", """{"type":"Not a slug"}""")]
    [InlineData("PATCH", "", """{"note":"two\nlines"}""")]
    [InlineData("POST", "/check-in", """{"zone":"nowhere"}""")]
    [InlineData("POST", "/check-in", """{"override":["forged"]}""")]
    [InlineData("POST", "/check-out", """{"override":["duplicate"]}""")]
    public async Task TicketAction_WithAnInvalidBody_IsRejected(string method, string action, string json)
    {
        using var campaign = await api.NewCampaignAsync();
        var path = $"certificates/{await campaign.NewCertificateAsync()}{action}";

        using var response = await SendAsync(campaign, HttpMethod.Parse(method), path, JsonNode.Parse(json));

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
    }

    /// <summary>Uploads a question and returns its answer.</summary>
    private static async Task<string?> ScanAsync(
        TallyCampaign campaign,
        string reader,
        string certificate,
        string type = "seen"
    )
    {
        var id = Guid.NewGuid().ToString();
        var scan = new
        {
            @event = id,
            certificate,
            timestamp = TallyCampaign.UnixSecondsNow,
            type,
            answer = "ask",
        };
        var data = await campaign.SyncAsync(reader, new { protocol = 2, events = new[] { scan } });
        return (string?)data["outcomes"]![id]!["answer"];
    }

    private static Task<JsonNode> GetAsync(TallyCampaign campaign, string path) =>
        ReadAsync(campaign, HttpMethod.Get, path, body: null);

    private static Task<JsonNode> PostAsync(TallyCampaign campaign, string path, object? body = null) =>
        ReadAsync(campaign, HttpMethod.Post, path, body);

    private static async Task<JsonNode> ReadAsync(TallyCampaign campaign, HttpMethod method, string path, object? body)
    {
        using var response = await SendAsync(campaign, method, path, body);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        var expected = path.EndsWith("/replace", StringComparison.Ordinal) ? HttpStatusCode.Created : HttpStatusCode.OK;
        Assert.True(response.StatusCode == expected, $"{path} returned {response.StatusCode}: {text}");
        return JsonNode.Parse(text)!;
    }

    private static async Task<HttpResponseMessage> SendAsync(
        TallyCampaign campaign,
        HttpMethod method,
        string path,
        object? body = null
    )
    {
        using var request = new HttpRequestMessage(method, $"/api/campaigns/{campaign.Slug}/{path}");
        request.Content = body is null ? null : JsonContent.Create(body);
        return await campaign.StaffClient.SendAsync(request, Cancellation);
    }
}
