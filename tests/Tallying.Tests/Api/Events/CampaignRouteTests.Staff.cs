namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the campaign routes that the console's pages use.</summary>
public sealed partial class CampaignRouteTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Create_ByName_IsListed_AndNeverOverwritesAnotherCampaign()
    {
        using var staff = api.CreateClientWithToken();
        using var created = await staff.PostAsJsonAsync(
            "/api/campaigns",
            new { name = "Noël à l’école" },
            Cancellation
        );
        using var again = await staff.PostAsJsonAsync("/api/campaigns", new { name = "NOEL a l'ecole" }, Cancellation);
        using var nameless = await staff.PostAsJsonAsync("/api/campaigns", new { name = (string?)null }, Cancellation);

        Assert.Equal(HttpStatusCode.BadRequest, nameless.StatusCode);
        await again.ShouldBeProblemAsync(HttpStatusCode.Conflict, "campaign_exists");
        Assert.Equal(
            ["noel-a-l-ecole"],
            GetPropertyOfEachItem(
                (await staff.GetFromJsonAsync<JsonNode>("/api/campaigns?search=ecole", Cancellation))!,
                "slug"
            )
        );
    }

    [Theory]
    [InlineData("GET", "/certificates?status=away", "", 400, "invalid")]
    [InlineData("GET", "/certificates?zone=moon", "", 400, "invalid")]
    [InlineData("GET", "/certificates?type=a%00", "", 400, "invalid")]
    [InlineData("GET", "/visits?groupBy=hour", "", 400, "invalid")]
    [InlineData("GET", "/visits?from=2026-02-01&to=2026-01-31", "", 400, "invalid")]
    [InlineData("GET", "/visits?from=2020-01-01&to=2026-01-01", "", 400, "invalid")]
    [InlineData("GET", "/attendance?day=0001-01-01", "", 400, "invalid")]
    [InlineData("GET", "/attendance.csv?day=monday", "", 400, "invalid")]
    [InlineData("GET", "/certificates?sort=code", "", 400, "invalid")]
    [InlineData("GET", "/attendance.csv?language=xx", "", 400, "invalid")]
    [InlineData("GET", "-none/attendance.xlsx", "", 404, "campaign_unknown")]
    [InlineData("GET", "/zones/attic/roll", "", 404, "zone_unknown")]
    [InlineData("GET", "/zones/main/roll?state=inside", "", 400, "invalid")]
    [InlineData("GET", "/zones/main/roll.pdf?details=a&details=b&details=c&details=d&details=e", "", 400, "invalid")]
    [InlineData("GET", "-none/readers", "", 404, "campaign_unknown")]
    [InlineData("GET", "/certificates/x/scans", "", 404, "certificate_unknown")]
    [InlineData("PUT", "", """{"name":"a","gates":[null]}""", 400, "invalid")]
    [InlineData("POST", "/readers", """{"name":"a","direction":"up"}""", 400, "invalid")]
    [InlineData("POST", "/readers", """{"name":"a\u0000"}""", 400, "invalid")]
    [InlineData("POST", "/readers/x/end", "", 404, "reader_unknown")]
    public async Task Request_WithAnInvalidValue_IsRefused(
        string method,
        string path,
        string body,
        int status,
        string code
    )
    {
        using var campaign = await api.NewCampaignAsync();
        using var request = new HttpRequestMessage(new HttpMethod(method), $"/api/campaigns/{campaign.Slug}{path}")
        {
            Content = TallyCampaign.CreateJsonContent(body),
        };
        using var response = await campaign.StaffClient.SendAsync(request, Cancellation);

        await response.ShouldBeProblemAsync((HttpStatusCode)status, code);
    }

    [Fact]
    public async Task CampaignSettings_CanRestrictAReadersOwnPermissions_ButNotExtendThem()
    {
        using var campaign = await api.NewCampaignAsync();
        var ada = await campaign.NewCertificateAsync();
        var own = await campaign.NewReaderAsync(new { readable_metadatas = "seat", offline_roster = true });
        var following = GetReaderUuid(await PostAsync(campaign, "readers", new { name = "Marie" }));
        var before = await AsReaderAsync($"/pointage/certificates?uuid={following}");
        Assert.Null(before["certificates"]![0]!["data"]);

        await SetAsync("""{"name":"a","readableMetadata":["diet"],"offlineRoster":true}""");
        var after = await AsReaderAsync($"/pointage/certificates?uuid={following}&cursor={before["cursor"]}");
        Assert.NotNull(after["certificates"]![0]!["data"]);

        await SetAsync("""{"name":"a","offlineRoster":false}""");
        Assert.Null((await AsReaderAsync($"/pointage/certificates?uuid={own}"))["certificates"]![0]!["data"]);
        Assert.Equal(
            "{}",
            (await AsReaderAsync($"/qrcode/{campaign.Slug}/read-metadata/{own}?certificate={ada}")).ToJsonString()
        );

        // Without search, a reader that follows the campaign reads only a ticket that it was shown.
        var metadata = $"/qrcode/{campaign.Slug}/read-metadata/{following}?certificate={ada}";
        using var unseen = await campaign.AnonymousClient.GetAsync($"{metadata}&scanned=00".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.Forbidden, unseen.StatusCode);
        var ticket = await api
            .Services.GetRequiredService<IGrainFactory>()
            .GetCertificateGrain(Guid.Parse(ada))
            .GetAsync();
        var hash = Convert.ToHexStringLower(
            System.Security.Cryptography.SHA256.HashData(Encoding.UTF8.GetBytes(ticket!.QrText))
        );
        Assert.Equal("""{"diet":"none"}""", (await AsReaderAsync($"{metadata}&scanned={hash}")).ToJsonString());
        await campaign.SyncAsync(following, new { events = new[] { TallyCampaign.CreateScan(ada) } });
        Assert.Equal("""{"diet":"none"}""", (await AsReaderAsync(metadata)).ToJsonString());

        async Task<JsonNode> AsReaderAsync(string path) =>
            await TallyCampaign.ReadDataAsync(await campaign.AnonymousClient.GetAsync(path.ToUri(), Cancellation));
        async Task SetAsync(string json) =>
            (
                await campaign.StaffClient.PutAsync(
                    $"/api/campaigns/{campaign.Slug}".ToUri(),
                    TallyCampaign.CreateJsonContent(json),
                    Cancellation
                )
            ).Dispose();
    }

    [Fact]
    public async Task ReplaceCertificate_OfACheckedInAttendee_CountsTheAttendeeOnce_AndIsIdempotent()
    {
        using var campaign = await api.NewCampaignAsync();
        var (lost, reader) = (await campaign.NewCertificateAsync(), await campaign.NewReaderAsync());
        await campaign.SyncAsync(reader, new { events = new[] { TallyCampaign.CreateScan(lost) } });
        var entered = GetPropertyOfEachItem(await GetAsync(campaign, "certificates"), "firstEntry");

        var second = (
            await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => PostAsync(campaign, $"certificates/{lost}/replace")))
        )[0];
        Assert.Equal(second.ToJsonString(), (await PostAsync(campaign, $"certificates/{lost}/replace")).ToJsonString());
        var third = await PostAsync(campaign, $"certificates/{second["id"]}/replace");

        Assert.Equal("12", (string?)third["metadata"]!["seat"]);
        Assert.Equal(entered, GetPropertyOfEachItem(await GetAsync(campaign, "certificates"), "firstEntry"));
        var (code, _) = await campaign.GetShortCodeAndQrUrlAsync($"{third["id"]}");
        Assert.Equal(
            [$"{third["id"]}"],
            GetPropertyOfEachItem(await GetAsync(campaign, $"certificates?status=inside&search={code}"), "id")
        );
        var counts = await GetAsync(campaign, "statistics");
        JsonNode?[] figures =
        [
            counts["inside"],
            counts["entries"],
            counts["seen"],
            counts["checkIns"],
            counts["readers"]![0]!["checkIns"],
        ];
        Assert.All(figures.Append(counts["quarters"]![0]!["seen"]), figure => Assert.Equal(1, (int)figure!));
        Assert.Equal(
            ["moved", "revoked", "moved", "revoked", "seen"],
            GetPropertyOfEachItem(await GetAsync(campaign, $"certificates/{lost}/scans"), "type")
        );
        using var readOnlyClient = await api.CreateClientWithScopesAsync("tally.read");
        var found = await readOnlyClient.GetFromJsonAsync<JsonNode>(
            $"/api/campaigns/{campaign.Slug}/certificates?search={code}",
            Cancellation
        );
        Assert.Empty(GetPropertyOfEachItem(found!, "id"));
    }

    [Fact]
    public async Task UndoScan_OfAnyEntryOrExit_IsIdempotent_AndReducesTheGateCounts()
    {
        using var campaign = await api.NewCampaignAsync();
        var certificate = await campaign.NewCertificateAsync();
        var reader = await campaign.NewReaderAsync(
            new
            {
                tally = true,
                gate = "North",
                direction = "both",
            }
        );
        var (entry, exit) = (Guid.NewGuid().ToString(), Guid.NewGuid().ToString());
        var events = new[]
        {
            TallyCampaign.CreateScan(certificate, entry),
            new
            {
                certificate,
                @event = exit,
                timestamp = TallyCampaign.UnixSecondsNow,
                type = "exit",
            },
        };
        await campaign.SyncAsync(reader, new { events });

        foreach (var (scan, status) in new[] { ("x", 404), (entry, 204), (exit, 204), (exit, 204), (entry, 204) })
        {
            using var response = await campaign.StaffClient.PostAsync(
                $"/api/campaigns/{campaign.Slug}/certificates/{certificate}/scans/{scan}/undo".ToUri(),
                content: null,
                Cancellation
            );
            Assert.Equal(status, (int)response.StatusCode);
        }

        Assert.Equal(
            ["none", "none", "checkedOut", "checkedIn"],
            GetPropertyOfEachItem(await GetAsync(campaign, $"certificates/{certificate}/scans"), "effect")
        );
        var counts = await GetAsync(campaign, "statistics");
        Assert.Equal((0, 0, 0), ((int)counts["inside"]!, (int)counts["entries"]!, (int)counts["exits"]!));
        Assert.Empty(counts["gates"]!.AsArray());
    }

    [Fact]
    public async Task UndoExit_AfterTheTicketWasReplaced_MarksTheNewTicketAsCheckedIn()
    {
        using var campaign = await api.NewCampaignAsync();
        var (certificate, exit) = (await campaign.NewCertificateAsync(), Guid.NewGuid());
        var reader = await campaign.NewReaderAsync(new { tally = true, direction = "both" });
        var events = new[]
        {
            TallyCampaign.CreateScan(certificate),
            new
            {
                certificate,
                @event = exit,
                timestamp = TallyCampaign.UnixSecondsNow,
                type = "exit",
            },
        };
        await campaign.SyncAsync(reader, new { events });
        var replacement = (string)(await PostAsync(campaign, $"certificates/{certificate}/replace"))["id"]!;

        using var response = await campaign.StaffClient.PostAsync(
            $"/api/campaigns/{campaign.Slug}/certificates/{replacement}/scans/{exit}/undo".ToUri(),
            content: null,
            Cancellation
        );
        await campaign.SyncAsync(reader, new { events = new[] { TallyCampaign.CreateScan(replacement) } });

        Assert.Equal(
            "duplicate",
            GetPropertyOfEachItem(await GetAsync(campaign, $"certificates/{replacement}/scans"), "answer")[0]
        );
        Assert.Equal(1, (int)(await GetAsync(campaign, "statistics"))["inside"]!);
    }

    [Fact]
    public async Task ReplaceCertificate_OfAUsedUpPassWithALongHistory_DoesNotRefillIt()
    {
        const int Entries = TicketReplacementGrain.MaxEventsPerCall / 2 + 1;
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/zones/main", new { policy = "limited", max = Entries });
        var lost = await campaign.NewCertificateAsync();
        var reader = await campaign.NewReaderAsync();
        var events = Enumerable.Range(0, Entries).Select(_ => TallyCampaign.CreateScan(lost));
        await campaign.SyncAsync(reader, new { events });

        var replacement = (string)(await PostAsync(campaign, $"certificates/{lost}/replace"))["id"]!;
        await campaign.StaffClient.GetUntilAsync($"/api/campaigns/{campaign.Slug}/statistics", counts =>
            (int)counts["entries"]! == Entries && (int)counts["inside"]! == 1
        );
        await campaign.SyncAsync(reader, new { events = new[] { TallyCampaign.CreateScan(replacement) } });

        var refusal = (await GetAsync(campaign, $"certificates/{replacement}/scans"))["items"]![0]!;
        Assert.Equal("duplicate", (string?)refusal["answer"]);
        Assert.Empty(GetPropertyOfEachItem(await GetAsync(campaign, "conflicts?resolved=false"), "id"));
        using var undo = await campaign.StaffClient.PostAsync(
            $"/api/campaigns/{campaign.Slug}/certificates/{replacement}/scans/{refusal["eventId"]}/undo".ToUri(),
            content: null,
            Cancellation
        );
        await undo.ShouldBeProblemAsync(HttpStatusCode.Conflict, "scan_not_undoable");
    }

    [Fact]
    public async Task ReplaceCertificate_KeepsTheTypeTheBlockAndTheNote()
    {
        using var campaign = await api.NewCampaignAsync();
        var lost = Guid.Parse(await campaign.NewCertificateAsync());
        var grains = api.Services.GetRequiredService<IGrainFactory>();
        await grains.GetCertificateGrain(lost).ChangeAsync(campaign.Slug, new("vip", Blocked: true, "Check ID"));

        var replacement = (Guid)(await PostAsync(campaign, $"certificates/{lost}/replace"))["id"]!;

        Assert.True(
            await grains.GetCertificateGrain(replacement).GetAsync() is { Type: "vip", Blocked: true, Note: "Check ID" }
        );
        var line = Assert.Single((await GetAsync(campaign, "certificates?type=vip"))["items"]!.AsArray())!;
        Assert.True((bool)line["blocked"]!);
    }

    [Fact]
    public async Task OfflineEntryAndItsUndo_UploadedAfterTheReplacement_AreMovedToTheNewTicket()
    {
        using var campaign = await api.NewCampaignAsync();
        var lost = await campaign.NewCertificateAsync();
        var reader = await campaign.NewOldReaderAsync();
        var entry = Guid.NewGuid().ToString();
        var inside = $"/api/campaigns/{campaign.Slug}/certificates?status=inside";
        await PostAsync(campaign, $"certificates/{lost}/replace");

        var scan = TallyCampaign.CreateScan(lost, entry, TallyCampaign.UnixSecondsNow - 600);
        await campaign.SyncAsync(reader, new { events = new[] { scan } });
        await campaign.StaffClient.GetUntilAsync(inside, page => (int)page["total"]! == 1);

        var undo = new
        {
            certificate = lost,
            @event = Guid.NewGuid(),
            timestamp = TallyCampaign.UnixSecondsNow,
            type = "undo",
            related = entry,
        };
        await campaign.SyncAsync(reader, new { events = new[] { undo } });
        await campaign.StaffClient.GetUntilAsync(inside, page => (int)page["total"]! == 0);

        Assert.Equal(["expected"], GetPropertyOfEachItem(await GetAsync(campaign, "certificates"), "status"));
    }

    [Fact]
    public async Task Attendance_WithAnEntryOfTheWrongType_ReportsTheConflictAndTheNoShow()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/ticket-types/vip", new { name = "VIP" });
        await campaign.PutAsync("/zones/main", new { types = new List<string> { "vip" } });
        var intruder = await campaign.NewCertificateAsync();
        var absent = Guid.Parse(await campaign.NewCertificateAsync());
        var grains = api.Services.GetRequiredService<IGrainFactory>();
        await grains.GetCertificateGrain(absent).ChangeAsync(campaign.Slug, new("vip"));
        var scan = new
        {
            certificate = intruder,
            @event = Guid.NewGuid(),
            timestamp = TallyCampaign.UnixSecondsNow + 1,
            offline = true,
        };

        await campaign.SyncAsync(await campaign.NewReaderAsync(), new { events = new[] { scan } });

        Assert.Equal(
            ["wrong-type"],
            GetPropertyOfEachItem(await GetAsync(campaign, "conflicts?resolved=false"), "reason")
        );
        Assert.Equal("main", (string?)(await GetAsync(campaign, "conflicts"))["items"]![0]!["zone"]);
        var breakdown = (await GetAsync(campaign, "attendance?zone=main"))["breakdown"]!.AsArray();
        Assert.Equal(
            [" 1 1 0", "vip 1 0 1"],
            breakdown.Select(count => $"{count!["type"]} {count["expected"]} {count["came"]} {count["noShows"]}")
        );
        var csv = await campaign.StaffClient.GetStringAsync(
            $"/api/campaigns/{campaign.Slug}/attendance.csv?status=no-show".ToUri(),
            Cancellation
        );
        Assert.EndsWith($"\"{absent}\",\"VIP\"\r\n", csv, StringComparison.Ordinal);
        Assert.DoesNotContain(intruder, csv, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ReplaceReader_IsIdempotent_AndDisablesTheOldReaderUntilItIsReopened()
    {
        using var campaign = await api.NewCampaignAsync();
        var lost = await PostAsync(campaign, "readers", new { name = "Marie" });

        var replacement = GetReaderUuid(await PostAsync(campaign, $"readers/{lost["id"]}/replace"));

        Assert.Equal(replacement, GetReaderUuid(await PostAsync(campaign, $"readers/{lost["id"]}/replace")));
        var listed = await GetAsync(campaign, "readers");
        Assert.Equal(["unused", "ended"], GetPropertyOfEachItem(listed, "status"));
        Assert.DoesNotContain(replacement, listed.ToJsonString(), StringComparison.Ordinal);
        await TallyCampaign.AssertErrorAsync(
            await campaign.PostSyncAsync(GetReaderUuid(lost), "{}"),
            HttpStatusCode.Forbidden,
            "reader_expired"
        );
        await PostAsync(campaign, $"readers/{GetReaderUuid(lost)}/reopen");
        await campaign.SyncAsync(GetReaderUuid(lost), new { unsent = "many" });
        using var admin = api.CreateClientWithToken();
        var log = (await admin.WaitForAuditRecordAsync("reopen")).ToJsonString();
        Assert.Contains("Marie", log, StringComparison.Ordinal);
        Assert.DoesNotContain(GetReaderUuid(lost), log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task AttendanceExport_AsFrenchCsv_HasABomAndSemicolons_AndEscapesFormulas()
    {
        using var campaign = await api.NewCampaignAsync();
        var metadata = new Dictionary<string, string> { ["@note"] = " +1;\"é\"" };
        var certificate = await campaign.NewCertificateAsync(new { data = new { name = "=1+1" }, metadata });
        await campaign.SyncAsync(
            await campaign.NewReaderAsync(),
            new { events = new[] { TallyCampaign.CreateScan(certificate) } }
        );

        var csv = Encoding.UTF8.GetString(
            await campaign.StaffClient.GetByteArrayAsync(
                $"/api/campaigns/{campaign.Slug}/attendance.csv?language=fr".ToUri(),
                Cancellation
            )
        );

        Assert.StartsWith("\uFEFF\"Nom\";", csv, StringComparison.Ordinal);
        Assert.Contains("\"'@note\";\"uuid\"\r\n\"'=1+1\";", csv, StringComparison.Ordinal);
        Assert.EndsWith($"\"'+1;\"\"é\"\"\";\"{certificate}\"\r\n", csv, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "\uFEFF\"Name\",\"First entry (")]
    [InlineData("?language=de", "\uFEFF\"Name\";\"Erster Einlass (")]
    public async Task Attendance_AsCsv_HasTheHeaderAndDelimiterOfItsLanguage(string query, string start)
    {
        using var campaign = await api.NewCampaignAsync();

        var csv = await campaign.StaffClient.GetByteArrayAsync(
            $"/api/campaigns/{campaign.Slug}/attendance.csv{query}".ToUri(),
            Cancellation
        );

        Assert.StartsWith(start, Encoding.UTF8.GetString(csv), StringComparison.Ordinal);
    }

    private static string GetReaderUuid(JsonNode link) => ((string)link["url"]!).Split('/')[^1];

    private static string[] GetPropertyOfEachItem(JsonNode page, string name) =>
        [.. page["items"]!.AsArray().Select(item => (string)item![name]!)];

    private static async Task<JsonNode> GetAsync(TallyCampaign campaign, string path) =>
        (
            await campaign.StaffClient.GetFromJsonAsync<JsonNode>(
                $"/api/campaigns/{campaign.Slug}/{path}",
                Cancellation
            )
        )!;

    private static async Task<JsonNode> PostAsync(TallyCampaign campaign, string path, object? body = null)
    {
        using var response = await campaign.StaffClient.PostAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}/{path}",
            body,
            Cancellation
        );
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }
}
