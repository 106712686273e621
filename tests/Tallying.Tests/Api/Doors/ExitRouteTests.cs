namespace Actors.Tallying.Tests.Api;

/// <summary>Tests exits, undos, refused codes, gates and directions over HTTP.</summary>
public sealed class ExitRouteTests(SharedApiFactory api)
{
    [Fact]
    public async Task Sync_VisitWithAnUndoneScan_LogsEveryEventInOrder()
    {
        using var campaign = await api.NewCampaignAsync();
        var certificate = await campaign.NewCertificateAsync();
        var door = await campaign.NewReaderAsync(
            new
            {
                enable_tallying = true,
                gate = "Nord",
                direction = "both",
            }
        );
        var (wrong, entry) = (Guid.NewGuid().ToString(), Guid.NewGuid().ToString());

        Assert.Equal(
            "first",
            await SyncScanAndGetOutcomeAsync(
                campaign,
                door,
                new
                {
                    certificate,
                    @event = wrong,
                    timestamp = TallyCampaign.UnixSecondsNow,
                }
            )
        );
        Assert.Equal(
            "undone",
            await SyncScanAndGetOutcomeAsync(
                campaign,
                door,
                new
                {
                    certificate,
                    @event = Guid.NewGuid(),
                    timestamp = TallyCampaign.UnixSecondsNow,
                    type = "undo",
                    related = wrong,
                }
            )
        );
        Assert.Equal(
            "first",
            await SyncScanAndGetOutcomeAsync(
                campaign,
                door,
                new
                {
                    certificate,
                    @event = entry,
                    timestamp = TallyCampaign.UnixSecondsNow,
                }
            )
        );
        Assert.Equal(
            "left",
            await SyncScanAndGetOutcomeAsync(
                campaign,
                door,
                new
                {
                    certificate,
                    @event = Guid.NewGuid(),
                    timestamp = TallyCampaign.UnixSecondsNow,
                    type = "exit",
                }
            )
        );
        Assert.Equal(
            "absent",
            await SyncScanAndGetOutcomeAsync(
                campaign,
                door,
                new
                {
                    certificate,
                    @event = Guid.NewGuid(),
                    timestamp = TallyCampaign.UnixSecondsNow,
                    type = "exit",
                }
            )
        );
        Assert.Equal(
            "forged",
            await SyncScanAndGetOutcomeAsync(
                campaign,
                door,
                new
                {
                    @event = Guid.NewGuid(),
                    timestamp = TallyCampaign.UnixSecondsNow,
                    type = "refused",
                    reason = "forged",
                }
            )
        );

        var log = (await campaign.SyncAsync(door, new { since = "" }))["events"]!.AsArray();
        Assert.Equal(["seen", "undo", "seen", "exit", "exit", "refused"], log.Select(row => (string)row!["type"]!));
        Assert.Equal(wrong, (string)log[1]!["related"]!);
        Assert.All(log, row => Assert.Equal("Nord", (string)row!["gate"]!));

        // A request with a numeric cursor comes from Passerelle's page, so its response omits undos, exits and refusals.
        Assert.Equal(
            ["seen", "seen"],
            (await campaign.SyncAsync(door, new { since = 1 }))["events"]!
                .AsArray()
                .Select(row => (string)row!["type"]!)
        );
    }

    [Fact]
    public async Task OccupancyAndCapacity_AppearInReaderPagesAndStatistics()
    {
        using var campaign = await api.NewCampaignAsync();
        using var limited = await campaign.StaffClient.PutAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}".ToUri(),
            new { name = "Expo", capacity = 1 },
            TestContext.Current.CancellationToken
        );
        Assert.Equal(1, (int)(await limited.ReadJsonAsync())["capacity"]!);
        var door = await campaign.NewReaderAsync(new { enable_tallying = true, gate = "Nord" });
        await using var page = await ReaderPage.ConnectAsync(api, door);

        Assert.Equal(
            "first",
            await SyncScanAndGetOutcomeAsync(
                campaign,
                door,
                new
                {
                    certificate = await campaign.NewCertificateAsync(),
                    @event = Guid.NewGuid(),
                    timestamp = TallyCampaign.UnixSecondsNow,
                }
            )
        );

        JsonNode counters;
        do
        {
            counters = await page.WaitForPushAsync("Counters");
        } while ((int)counters["inside"]! == 0);
        Assert.Equal((1, 1), ((int)counters["inside"]!, (int)counters["limit"]!));
        Assert.Equal(("Nord", 1), ((string)counters["gates"]![0]!["gate"]!, (int)counters["gates"]![0]!["entries"]!));
        Assert.Equal(1, (int)(await campaign.SyncAsync(door, new { since = 0 }))["counters"]!["inside"]!);

        using var csv = await campaign.StaffClient.GetAsync(
            $"/api/campaigns/{campaign.Slug}/statistics.csv".ToUri(),
            TestContext.Current.CancellationToken
        );
        Assert.Equal("text/csv", csv.Content.Headers.ContentType!.MediaType);
        Assert.Matches(
            "^start,seen,entries,exits,refused,inside\r\n[0-9T:Z-]+,1,1,0,0,1\r\n$",
            await csv.Content.ReadAsStringAsync(TestContext.Current.CancellationToken)
        );
        Assert.Matches(
            "^Début .+;Entrées;.+\r\n[0-9 :-]+;1;1;0;0;1\r\n$",
            await campaign.StaffClient.GetStringAsync(
                $"/api/campaigns/{campaign.Slug}/statistics.csv?language=fr".ToUri(),
                TestContext.Current.CancellationToken
            )
        );

        // Renaming the campaign keeps its capacity limit. Setting the capacity to 0 removes the limit.
        using var renamed = await campaign.StaffClient.PutAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}".ToUri(),
            new { name = "Expo 2" },
            TestContext.Current.CancellationToken
        );
        Assert.Equal(1, (int)(await renamed.ReadJsonAsync())["capacity"]!);
        using var unlimited = await campaign.StaffClient.PutAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}".ToUri(),
            new { name = "Expo 2", capacity = 0 },
            TestContext.Current.CancellationToken
        );
        Assert.Null((await unlimited.ReadJsonAsync())["capacity"]);
        using var wrong = await campaign.StaffClient.PutAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}".ToUri(),
            new { name = "Expo", capacity = -1 },
            TestContext.Current.CancellationToken
        );
        Assert.Equal(HttpStatusCode.BadRequest, wrong.StatusCode);
    }

    [Fact]
    public async Task Conflict_ResolvedByTheStaff_IsLoggedOnceAndHiddenFromOldClients()
    {
        var token = TestContext.Current.CancellationToken;
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        var (certificate, door) = (await campaign.NewCertificateAsync(), await campaign.NewReaderAsync());
        var (later, earlier) = (Guid.NewGuid().ToString(), Guid.NewGuid().ToString());
        await SyncScanAndGetOutcomeAsync(campaign, door, TallyCampaign.CreateScan(certificate, later));
        await SyncScanAndGetOutcomeAsync(
            campaign,
            await campaign.NewOldReaderAsync(),
            TallyCampaign.CreateScan(certificate, earlier, TallyCampaign.UnixSecondsNow - 600)
        );

        var resolve = new
        {
            certificate,
            @event = Guid.NewGuid(),
            timestamp = TallyCampaign.UnixSecondsNow,
            type = "resolve",
            related = later,
        };
        Assert.Equal("foreign", await SyncScanAndGetOutcomeAsync(other, await other.NewReaderAsync(), resolve));
        Assert.Equal(HttpStatusCode.NotFound, await ResolveAsync(other, later));
        Assert.Equal(HttpStatusCode.NotFound, await ResolveAsync(campaign, earlier));
        var open = await ConflictAsync();
        Assert.Equal((later, earlier), ((string)open["id"]!, (string)open["firstEventId"]!));
        Assert.Null(open["resolvedTime"]);

        Assert.Equal(HttpStatusCode.OK, await ResolveAsync(campaign, later));
        Assert.Equal(HttpStatusCode.OK, await ResolveAsync(campaign, later));
        Assert.NotNull((await ConflictAsync())["resolvedTime"]);
        Assert.Equal(["seen", "seen", "reorder", "resolve"], await TypesAsync(since: ""));
        Assert.Equal(["seen", "seen", "reorder"], await TypesAsync(since: 0));

        async Task<HttpStatusCode> ResolveAsync(TallyCampaign of, string id)
        {
            using var response = await of.StaffClient.PostAsync(
                $"/api/campaigns/{of.Slug}/conflicts/{id}/resolve".ToUri(),
                content: null,
                token
            );
            return response.StatusCode;
        }

        async Task<JsonNode> ConflictAsync()
        {
            using var response = await campaign.StaffClient.GetAsync(
                $"/api/campaigns/{campaign.Slug}/conflicts".ToUri(),
                token
            );
            return Assert.Single((await response.ReadJsonAsync())["items"]!.AsArray())!;
        }

        async Task<IEnumerable<string>> TypesAsync(object since) =>
            (await campaign.SyncAsync(door, new { since }))["events"]!.AsArray().Select(row => (string)row!["type"]!);
    }

    [Theory]
    [InlineData(
        """{"event":"11111111-1111-4111-8111-111111111111","timestamp":1,"certificate":"11111111-1111-4111-8111-111111111111","type":"enter"}""",
        "type"
    )]
    [InlineData(
        """{"event":"11111111-1111-4111-8111-111111111111","timestamp":1,"certificate":"11111111-1111-4111-8111-111111111111","type":7}""",
        "type"
    )]
    [InlineData(
        """{"event":"11111111-1111-4111-8111-111111111111","timestamp":1,"certificate":"11111111-1111-4111-8111-111111111111","type":"undo"}""",
        "related"
    )]
    [InlineData("""{"event":"11111111-1111-4111-8111-111111111111","timestamp":1,"type":"exit"}""", "certificate")]
    [InlineData(
        """{"event":"11111111-1111-4111-8111-111111111111","timestamp":1,"type":"refused","certificate":"x","reason":"forged"}""",
        "certificate"
    )]
    [InlineData(
        """{"event":"11111111-1111-4111-8111-111111111111","timestamp":1,"type":"refused","reason":"ugly"}""",
        "reason"
    )]
    public async Task Sync_WithAnInvalidEvent_NamesTheProperty(string item, string member)
    {
        using var campaign = await api.NewCampaignAsync();
        var response = await campaign.PostSyncAsync(await campaign.NewReaderAsync(), $$"""{"events":[{{item}}]}""");
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains($"'{member}'", (string)(await response.ReadJsonAsync())["err_desc"]!, StringComparison.Ordinal);
    }

    private static async Task<string> SyncScanAndGetOutcomeAsync(TallyCampaign campaign, string reader, object scan)
    {
        var outcomes = (await campaign.SyncAsync(reader, new { events = new[] { scan } }))["outcomes"]!.AsObject();
        return (string)Assert.Single(outcomes).Value!["outcome"]!;
    }
}
