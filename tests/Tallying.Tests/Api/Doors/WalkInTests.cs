namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the right to add walk-ins, the route that issues them, and their revocation by a void.</summary>
public sealed class WalkInTests(WalkInApi api) : IClassFixture<WalkInApi>, IAsyncLifetime
{
    private readonly string _id = NewId();
    private TallyCampaign _campaign = null!;
    private string _desk = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IGrainFactory Grains => api.Services.GetRequiredService<IGrainFactory>();

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        _desk = await CreateDeskAsync();
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Right_IsKeptBySavesAndReplacements_UntilTheReaderStopsRecordingScans()
    {
        await SaveReaderAsync(_desk, new { enable_tallying = true });
        await _campaign.ChangeReaderAsync(_desk, new { name = "Desk" });
        var link = await PostAsync($"readers/{_desk}/replace", status: HttpStatusCode.Created);
        var replacement = ((string)link["url"]!).Split('/')[^1];
        Assert.True(await HasRightAsync(replacement));

        await SaveReaderAsync(replacement, new { enable_tallying = false });
        Assert.False(await HasRightAsync(replacement));

        var body = new { name = "Desk", walkIns = true };
        await TallyCampaign.AssertErrorAsync(
            await _campaign.StaffClient.PostAsJsonAsync($"/qrcode/{_campaign.Slug}/save-reader", body, Cancellation),
            HttpStatusCode.BadRequest,
            "invalid"
        );
        using var updated = await _campaign.StaffClient.PatchAsJsonAsync(
            $"/api/campaigns/{_campaign.Slug}/readers/{replacement}",
            body,
            Cancellation
        );
        await updated.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Issue_Cancelled_RevokesTheTicket(bool wasIssued)
    {
        if (wasIssued)
        {
            await IssueAsync(CreateItem(_id));
        }

        Assert.Equal(
            "issued",
            await IssueAsync(
                new
                {
                    certificate = _id,
                    surname = "Erreur",
                    cancelled = true,
                }
            )
        );
        Assert.True((await Grains.GetCertificateGrain(Guid.Parse(_id)).GetAsync())!.Revoked);
    }

    [Fact]
    public async Task Issue_CancelledByAnotherReader_ChangesNothing()
    {
        await IssueAsync(CreateItem(_id));
        _desk = await CreateDeskAsync();

        await IssueAsync(
            new
            {
                certificate = _id,
                surname = "Erreur",
                cancelled = true,
            }
        );

        Assert.False((await Grains.GetCertificateGrain(Guid.Parse(_id)).GetAsync())!.Revoked);
    }

    [Fact]
    public async Task Issue_RepeatedConcurrently_CreatesOneTicketAndOneMail()
    {
        var item = CreateItem(_id, "ada@example.org", "day-pass");

        var outcomes = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => IssueAsync(item)));

        Assert.All(outcomes, outcome => Assert.Equal("issued", outcome));
        var line = Assert.Single(await ListAsync("certificates"));
        Assert.Equal("Ada Lovelace", (string?)line["name"]);
        Assert.Equal("ada@example.org", (string?)line["email"]);
        Assert.Equal("day-pass", (string?)line["type"]);
        Assert.Equal("Desk", (string?)line["walkInReaderName"]);
        Assert.Single(await ListAsync("mails"));
        Assert.Equal(1, (await FindCertificateAsync(_id))!.Revision);

        var export = await _campaign.StaffClient.GetStringAsync(
            $"/api/campaigns/{_campaign.Slug}/attendance.csv?status=all&language=en".ToUri(),
            Cancellation
        );
        Assert.Contains("\"Ticket type\",\"Walk-in added by\"", export, StringComparison.Ordinal);
        Assert.Contains("\"day-pass\",\"Desk\"", export, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Issue_IsAudited_WithoutPersonalDataOrTheReadersLink()
    {
        await IssueAsync(CreateItem(_id, "lovelace@example.org"));

        var who = $"Desk (reader {await _campaign.GetPublicIdAsync(_desk)})";
        var log = await _campaign.StaffClient.GetFromJsonAsync<JsonNode>("/api/audit?limit=1000", Cancellation);
        var record = Assert.Single(log!["items"]!.AsArray(), line => (string?)line!["who"] == who)!.ToJsonString();
        Assert.Contains("walk-in", record, StringComparison.Ordinal);
        Assert.DoesNotContain("lovelace", record, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain(_desk, record, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Issue_WithAForgedHostHeader_DoesNotPutThatHostInTheMail()
    {
        _campaign.AnonymousClient.DefaultRequestHeaders.Host = "evil.example";

        Assert.Equal("issued", await IssueAsync(CreateItem(_id, "ada@example.org")));

        var mails = api.Services.GetRequiredService<TicketMailStore>();
        Assert.Equal("", (await mails.FindTemplateAsync(_campaign.Slug, Cancellation))!.Site);
    }

    [Fact]
    public async Task Scan_MadeBeforeTheTicketWasIssued_IsAdmittedWithoutAConflict()
    {
        var times = await DoorEvent.CreatePastTimesAsync(1);
        await IssueAsync(CreateItem(_id));

        var scan = new DoorEvent(_id, "admitted") { Timestamp = times[0] };
        var outcome = await new TestDoor(_campaign, _desk).SendAsync(scan);

        Assert.Equal("first", (string?)outcome["outcome"]);
        Assert.Equal("inside", (string?)Assert.Single(await ListAsync("certificates"))["status"]);
        Assert.Empty(await ListAsync("conflicts?resolved=false"));
    }

    [Fact]
    public async Task Issue_UuidOfAnExistingTicket_NeitherChangesNorClaimsIt()
    {
        using var other = await api.NewCampaignAsync();
        await IssueAsync(CreateItem(_id), await CreateDeskAsync());
        string[] existing = [await _campaign.NewCertificateAsync(), await other.NewCertificateAsync(), _id];

        foreach (var id in existing)
        {
            Assert.Equal("rejected uuid_in_use", await IssueAsync(CreateItem(id, "mallory@example.org")));
        }

        Assert.Equal(0, await VoidAsync());
        Assert.Empty(await ListAsync("mails"));
        foreach (var id in existing)
        {
            Assert.Equal(1, (await FindCertificateAsync(id))!.Revision);
        }
    }

    [Fact]
    public async Task Issue_BadItems_DoNotAffectTheOthers()
    {
        var derived = HashedUuid.Create("replacement"u8).ToString();
        string[] ids = [.. Enumerable.Range(0, 8).Select(_ => NewId())];
        var json = $$"""
            {"walkIns":[null,7,{"surname":"No UUID"},
            {"certificate":"{{derived}}","surname":"Derived"},
            {"certificate":"{{ids[0]}}","firstName":" ","surname":""},
            {"certificate":"{{ids[1]}}","surname":"Two\nlines"},
            {"certificate":"{{ids[2]}}","surname":"\ud83d"},
            {"certificate":"{{ids[3]}}","surname":"{{new string('a', 101)}}"},
            {"certificate":"{{ids[4]}}","surname":"Ada","email":"ada at home"},
            {"certificate":"{{ids[5]}}","surname":"Ada","type":"Not an ID"},
            {"certificate":"{{ids[7]}}","firstName":"\u200b","surname":"\u3164\ufe0f"},
            {"certificate":"{{ids[6]}}","surname":"Ada","email":null}]}
            """;

        var outcomes = (await TallyCampaign.ReadDataAsync(await SendAsync(_desk, json)))["outcomes"]!;

        Assert.Equal("rejected uuid_invalid", Describe(outcomes[derived]));
        Assert.All(ids.Take(4), id => Assert.Equal("rejected name_invalid", Describe(outcomes[id])));
        Assert.Equal("rejected name_invalid", Describe(outcomes[ids[7]]));
        Assert.Equal("issued email_invalid", Describe(outcomes[ids[4]]));
        Assert.Equal("issued type_invalid", Describe(outcomes[ids[5]]));
        Assert.Equal("issued", Describe(outcomes[ids[6]]));
        Assert.Equal(3, (await ListAsync("certificates")).Count);
        Assert.Empty(await ListAsync("mails"));
    }

    [Fact]
    public async Task Issue_MoreThanFiftyItems_IsRefused()
    {
        var json = JsonSerializer.Serialize(new { walkIns = Enumerable.Repeat(CreateItem(_id), 51) });

        await TallyCampaign.AssertErrorAsync(await SendAsync(_desk, json), HttpStatusCode.BadRequest, "invalid");
    }

    [Fact]
    public async Task Issue_OverTheLimits_StopsMailingAndThenIssuing()
    {
        string[] expected = ["issued", "issued", "issued too_many_mails", "issued too_many_mails"];
        var items = Array.ConvertAll(expected, _ => CreateItem(NewId(), "victim@example.org"));
        for (var index = 0; index < items.Length; index++)
        {
            Assert.Equal(expected[index], await IssueAsync(items[index]));
        }

        Assert.Equal("rejected too_many_walk_ins", await IssueAsync(CreateItem(_id)));
        Assert.Equal("issued", await IssueAsync(items[0]));
        Assert.Equal(2, (await ListAsync("mails")).Count);
    }

    [Fact]
    public async Task Issue_AfterTheRightWasRemoved_ConfirmsOnlyEarlierWalkIns()
    {
        await IssueAsync(CreateItem(_id));
        await SaveReaderAsync(_desk, new { enable_tallying = true, walk_ins = false });

        Assert.Equal("issued", await IssueAsync(CreateItem(_id)));
        Assert.Equal("rejected walk_ins_not_allowed", await IssueAsync(CreateItem(NewId())));
    }

    [Fact]
    public async Task Issue_RetriedAfterStaffChanges_ChangesNothing()
    {
        var item = CreateItem(_id, "ada@example.org");
        await IssueAsync(item);
        using var stopped = await _campaign.StaffClient.DeleteAsync(
            $"/api/campaigns/{_campaign.Slug}/mailing".ToUri(),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.NoContent, stopped.StatusCode);
        Assert.Equal("issued", await IssueAsync(item));
        Assert.Empty(await ListAsync("mails"));

        await SaveCertificateAsync("Ada King");
        Assert.Equal("issued", await IssueAsync(item));
        await _campaign.RevokeAsync(_id);
        Assert.Equal("issued", await IssueAsync(item));

        var line = Assert.Single(await ListAsync("certificates"));
        Assert.Equal("Ada King", (string?)line["name"]);
        Assert.Equal("revoked", (string?)line["status"]);
    }

    [Fact]
    public async Task Issue_InterruptedBeforeTheMail_IsCompletedByARetry()
    {
        var item = CreateItem(_id, "ada@example.org");
        FailSigningOnce();
        var json = JsonSerializer.Serialize(new { walkIns = new[] { item, CreateItem(NewId()) } });
        var outcomes = (await TallyCampaign.ReadDataAsync(await SendAsync(_desk, json)))["outcomes"]!.AsObject();
        Assert.Equal(["issued", "unconfirmed"], outcomes.Select(outcome => Describe(outcome.Value)).Order());

        // Leave the state of a crash just after the certificate was stored.
        await SaveCertificateAsync("Ada Lovelace");

        Assert.Equal("issued", await IssueAsync(item));
        Assert.Single(await ListAsync("mails"));
    }

    [Fact]
    public async Task Void_SinceATime_RevokesLaterWalkInsAndTheirReplacements()
    {
        var earlier = NewId();
        await IssueAsync(CreateItem(earlier));
        var since = DateTimeOffset.UnixEpoch.AddSeconds((await DoorEvent.CreatePastTimesAsync(1))[0]);
        await IssueAsync(CreateItem(_id));
        var second = await Grains.GetTicketReplacementGrain(Guid.Parse(_id)).ReplaceAsync(_campaign.Slug);
        var third = await Grains.GetTicketReplacementGrain(second!.Value).ReplaceAsync(_campaign.Slug);

        Assert.Equal(1, await VoidAsync(new { since }));

        Assert.True((await FindCertificateAsync($"{third}"))!.Revoked);
        Assert.False((await FindCertificateAsync(earlier))!.Revoked);

        // Staff may let a voided walk-in come after all. A second void must not revoke the new ticket.
        var reinstated = await Grains.GetTicketReplacementGrain(third!.Value).ReplaceAsync(_campaign.Slug);
        Assert.Equal(1, await VoidAsync());
        Assert.False((await FindCertificateAsync($"{reinstated}"))!.Revoked);
    }

    [Fact]
    public async Task Void_WhileAWalkInIsBeingSigned_RevokesIt()
    {
        var voiding = Grains.GetVoidGrain(_campaign.Slug, ReaderRules.GetPublicId(Guid.Parse(_desk)));
        var command = BulkScanCommand.CreateVoid(_campaign.Slug, Guid.Parse(_desk), since: null);
        api.Interrupt(_id, nameof(ICampaignGrain.SignAsync), () => voiding.StartAsync(command));

        Assert.Equal("issued", await IssueAsync(CreateItem(_id)));

        await Poll.UntilAsync(async () => (await FindCertificateAsync(_id))!.Revoked, Cancellation);
    }

    [Fact]
    public async Task Issue_ReaderEndedAfterTheClaim_CreatesNoTicket()
    {
        var reader = Grains.GetReaderGrain(Guid.Parse(_desk));
        api.Interrupt(_id, nameof(IReaderGrain.GetAsync), reader.EndAsync, skip: 1);

        Assert.Equal("unconfirmed", await IssueAsync(CreateItem(_id)));

        Assert.Null(await FindCertificateAsync(_id));
    }

    [Fact]
    public async Task Issue_RetriedAfterAVoidOfTheInterruptedAttempt_IsRejected()
    {
        FailSigningOnce();
        Assert.Equal("unconfirmed", await IssueAsync(CreateItem(_id)));

        Assert.Equal(0, await VoidAsync());

        Assert.Equal("rejected walk_in_voided", await IssueAsync(CreateItem(_id)));
        Assert.Null(await FindCertificateAsync(_id));
    }

    [Fact]
    public async Task Import_OfABuyerWithAWalkInsName_DoesNotGiveTheWalkInThatTicket()
    {
        await IssueAsync(CreateItem(_id, "attacker@example.org"));

        using var imported = await _campaign.StaffClient.PostAsync(
            $"/api/campaigns/{_campaign.Slug}/import".ToUri(),
            TallyCampaign.CreateJsonContent("Name;Secret\nAda Lovelace;zzndgffgyw4tdgcacx6bb3bgemq69cxj", "text/csv"),
            Cancellation
        );

        imported.EnsureSuccessStatusCode();
        Assert.Equal(2, (await ListAsync("certificates")).Count);
        Assert.Null((await FindCertificateAsync(_id))!.Barcodes);
    }

    [Theory]
    [InlineData("en")]
    [InlineData("fr")]
    public async Task Import_OfTheOwnExportWithNamesakes_ChangesNothing(string language)
    {
        await IssueAsync(CreateItem(_id));
        await IssueAsync(CreateItem(NewId()));
        var route = $"/api/campaigns/{_campaign.Slug}";
        var export = await _campaign.StaffClient.GetStringAsync(
            $"{route}/attendance.csv?status=all&language={language}".ToUri(),
            Cancellation
        );

        using var imported = await _campaign.StaffClient.PostAsync(
            $"{route}/import?suggestions=true".ToUri(),
            TallyCampaign.CreateJsonContent(export, "text/csv"),
            Cancellation
        );

        imported.EnsureSuccessStatusCode();
        Assert.Equal(2, (await ListAsync("certificates")).Count);
        Assert.Equal(1, (await FindCertificateAsync(_id))!.Revision);
    }

    private static string NewId() => Guid.NewGuid().ToString();

    private static object CreateItem(string certificate, string? email = null, string? type = null) =>
        new
        {
            certificate,
            firstName = " Ada",
            surname = "Lovelace ",
            email,
            type,
        };

    private static string Describe(JsonNode? outcome) => $"{outcome!["outcome"]} {outcome["code"]}".Trim();

    private void FailSigningOnce() =>
        api.Interrupt(_id, nameof(ICampaignGrain.SignAsync), () => Task.FromException(new IOException("No silo.")));

    private Task<string> CreateDeskAsync() =>
        _campaign.NewReaderAsync(
            new
            {
                name = "Desk",
                enable_tallying = true,
                walk_ins = true,
            }
        );

    private Task<JsonNode> SaveReaderAsync(string reader, object body) => SaveAsync($"save-reader/{reader}", body);

    private Task<JsonNode> SaveCertificateAsync(string name) =>
        SaveAsync($"save-certificate/{_id}", new { data = new { name }, metadata = new { email = "ada@example.org" } });

    private async Task<JsonNode> SaveAsync(string path, object body) =>
        await TallyCampaign.ReadDataAsync(
            await _campaign.StaffClient.PostAsJsonAsync($"/qrcode/{_campaign.Slug}/{path}", body, Cancellation)
        );

    private async Task<bool> HasRightAsync(string reader)
    {
        var uri = $"/qrcode/{_campaign.Slug}/get-reader/{reader}".ToUri();
        var settings = await TallyCampaign.ReadDataAsync(await _campaign.StaffClient.GetAsync(uri, Cancellation));
        return (bool)settings["walk_ins"]!;
    }

    private Task<HttpResponseMessage> SendAsync(string reader, string json) =>
        _campaign.AnonymousClient.PostAsync(
            $"/pointage/walk-ins?uuid={reader}".ToUri(),
            TallyCampaign.CreateJsonContent(json),
            Cancellation
        );

    /// <summary>Uploads one walk-in, and returns its outcome and code.</summary>
    private async Task<string> IssueAsync(object item, string? reader = null)
    {
        var json = JsonSerializer.Serialize(new { walkIns = new[] { item } });
        var data = await TallyCampaign.ReadDataAsync(await SendAsync(reader ?? _desk, json));
        return Describe(Assert.Single(data["outcomes"]!.AsObject()).Value);
    }

    /// <summary>Voids the desk, and returns the number of revoked walk-ins.</summary>
    private async Task<int> VoidAsync(object? body = null) =>
        (int)(await PostAsync($"readers/{_desk}/void", body))["revokedWalkIns"]!;

    private async Task<JsonNode> PostAsync(string path, object? body = null, HttpStatusCode status = HttpStatusCode.OK)
    {
        var uri = $"/api/campaigns/{_campaign.Slug}/{path}";
        using var response = await _campaign.StaffClient.PostAsJsonAsync(uri, body ?? new { }, Cancellation);
        Assert.Equal(status, response.StatusCode);
        return await response.ReadJsonAsync();
    }

    private async Task<List<JsonNode>> ListAsync(string path) =>
        [.. (await _campaign.GetAsync($"/{path}"))["items"]!.AsArray().OfType<JsonNode>()];

    private Task<CertificateInfo?> FindCertificateAsync(string id) =>
        Grains.GetCertificateGrain(Guid.Parse(id)).GetAsync();
}
