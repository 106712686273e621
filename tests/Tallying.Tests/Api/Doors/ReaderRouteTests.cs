namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the HTTP routes that reader pages call.</summary>
public sealed class ReaderRouteTests(SharedApiFactory api)
{
    [Fact]
    public async Task Sync_TwoReaders_ReceiveEachOthersScans()
    {
        using var campaign = await api.NewCampaignAsync();
        var certificate = await campaign.NewCertificateAsync();
        var (north, south) = (
            await campaign.NewReaderAsync(new { name = "North", enable_tallying = true }),
            await campaign.NewReaderAsync(new { name = "South", pointage = true })
        );
        var (first, second) = (Guid.NewGuid().ToString(), Guid.NewGuid().ToString());
        var at = TallyCampaign.UnixSecondsNow;

        var seen = await campaign.SyncAsync(
            north,
            new { events = new[] { TallyCampaign.CreateScan(certificate, first, at) } }
        );
        var again = await campaign.SyncAsync(
            south,
            new { events = new[] { TallyCampaign.CreateScan(certificate, second) } }
        );

        Assert.Equal("first", (string?)seen["outcomes"]![first]!["outcome"]);
        var outcome = again["outcomes"]![second]!;
        Assert.Equal("duplicate", (string?)outcome["outcome"]);
        Assert.Equal(
            (first, await campaign.GetPublicIdAsync(north), "North"),
            (
                (string)outcome["first"]!["event"]!,
                (string)outcome["first"]!["reader"]!,
                (string)outcome["first"]!["reader_name"]!
            )
        );
        Assert.InRange((double)outcome["first"]!["timestamp"]!, at - 1, TallyCampaign.UnixSecondsNow + 1);

        var events = again["events"]!.AsArray();
        Assert.Equal([first, second], events.Select(e => (string)e!["event"]!));
        Assert.Equal(["first", "duplicate"], events.Select(e => (string)e!["outcome"]!));
        Assert.All(events, e => Assert.Equal((certificate, "seen"), ((string)e!["certificate"]!, (string)e["type"]!)));
        Assert.False((bool)again["more"]!);

        // Syncing from a cursor returns only newer events, including those of the other reader.
        var delta = await campaign.SyncAsync(north, new { since = (string)seen["timestamp"]! });
        Assert.Equal([second], delta["events"]!.AsArray().Select(e => (string)e!["event"]!));
        Assert.Empty(
            (await campaign.SyncAsync(north, new { since = (string)delta["timestamp"]! }))["events"]!.AsArray()
        );
    }

    [Fact]
    public async Task Sync_PasserellePage_CanUseItsFieldNamesAndNumericCursors()
    {
        using var campaign = await api.NewCampaignAsync();
        var (certificate, reader) = (await campaign.NewCertificateAsync(), await campaign.NewReaderAsync());
        var id = Guid.NewGuid().ToString();
        var scan = new
        {
            certificate_uuid = certificate.Replace("-", "", StringComparison.Ordinal),
            event_uuid = id,
            sent = 0,
            timestamp = (long)TallyCampaign.UnixSecondsNow,
        };

        var response = await campaign.SyncAsync(reader, new { events = new[] { scan }, since = 0 });

        Assert.Equal(System.Text.Json.JsonValueKind.Number, response["timestamp"]!.GetValueKind());
        var cursor = response["timestamp"]!.ToJsonString();
        Assert.Equal(TallyCampaign.UnixSecondsNow, double.Parse(cursor, CultureInfo.InvariantCulture), tolerance: 60);
        Assert.Equal(id, (string?)Assert.Single(response["events"]!.AsArray())!["event"]);
        using var later = await campaign.PostSyncAsync(reader, $$"""{"events":[],"since":{{cursor}}}""");
        Assert.Empty((await TallyCampaign.ReadDataAsync(later))["events"]!.AsArray());
        using var earlier = await campaign.PostSyncAsync(
            reader,
            $$"""{"events":[],"since":{{(long)TallyCampaign.UnixSecondsNow - 100}}}"""
        );
        Assert.Single((await TallyCampaign.ReadDataAsync(earlier))["events"]!.AsArray());
    }

    [Fact]
    public async Task Sync_SameScanOnBothSyncRoutes_ReturnsTheSameOutcome()
    {
        using var campaign = await api.NewCampaignAsync();
        var (certificate, reader) = (await campaign.NewCertificateAsync(), await campaign.NewReaderAsync());
        var id = Guid.NewGuid();
        var body = $$"""{"events":[{"certificate":"{{certificate}}","event":"{{id}}","timestamp":1.5}]}""";

        var response = await TallyCampaign.ReadDataAsync(
            await campaign.AnonymousClient.PostAsync(
                $"/qrcode/{campaign.Slug}/tally/{reader}".ToUri(),
                TallyCampaign.CreateJsonContent(body),
                TestContext.Current.CancellationToken
            )
        );
        var repeated = await TallyCampaign.ReadDataAsync(await campaign.PostSyncAsync(reader, body));

        Assert.Equal("first", (string?)response["outcomes"]![id.ToString()]!["outcome"]);
        Assert.Equal("first", (string?)repeated["outcomes"]![id.ToString()]!["outcome"]);
    }

    [Fact]
    public async Task Sync_ScansWithAnyOutcome_AreLoggedAndReturned()
    {
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var revoked = await campaign.NewCertificateAsync();
        await campaign.RevokeAsync(revoked);
        var cases = new (string Certificate, double? At, string Outcome)[]
        {
            (Guid.NewGuid().ToString(), null, "unknown"),
            (await other.NewCertificateAsync(), null, "foreign"),
            (await campaign.NewCertificateAsync(new { validity_end = "2020-01-01" }), null, "expired"),
            (await campaign.NewCertificateAsync(new { validity_start = "2200-01-01T00:00:00Z" }), null, "early"),
            (revoked, null, "revoked"),
            (await campaign.NewCertificateAsync(), 4e9, "first"),
            (await campaign.NewCertificateAsync(), -1e300, "first"),
            (await campaign.NewCertificateAsync(), 1e300, "first"),
        };
        var scans = cases.Select(c => (Id: Guid.NewGuid().ToString(), c.Certificate, c.At, c.Outcome)).ToList();

        var response = await campaign.SyncAsync(
            reader,
            new { events = scans.Select(s => TallyCampaign.CreateScan(s.Certificate, s.Id, s.At)).ToArray() }
        );

        Assert.All(scans, scan => Assert.Equal(scan.Outcome, (string?)response["outcomes"]![scan.Id]!["outcome"]));
        Assert.Equal(
            scans.Select(s => s.Id).Order(StringComparer.Ordinal),
            response["events"]!.AsArray().Select(e => (string)e!["event"]!).Order(StringComparer.Ordinal)
        );
        Assert.All(response["events"]!.AsArray(), e =>
            Assert.True((double)e!["timestamp"]! <= TallyCampaign.UnixSecondsNow + 1)
        );
    }

    [Theory]
    [InlineData(1, 100)]
    [InlineData(4, 400)]
    [InlineData(50, 1_000)]
    public void GetNextBatch_ReturnsAtMostAHundredScansPerCertificate(int certificates, int expected)
    {
        var ids = Enumerable.Range(0, certificates).Select(_ => Guid.NewGuid()).ToList();
        var scans = Enumerable
            .Range(0, 2_000)
            .Select(i => new ScanReport(
                EventId: Guid.NewGuid(),
                CertificateId: ids[i % certificates],
                ReaderTime: default
            ));

        Assert.Equal(expected, Actors.Api.Tallying.Doors.TallySync.GetNextBatch([.. scans]).Length);
    }

    [Fact]
    public async Task Sync_MoreEventsThanOneBatch_ComeBackInPages()
    {
        using var campaign = await api.NewCampaignAsync();
        var (reader, other) = (await campaign.NewReaderAsync(), await campaign.NewReaderAsync());
        var certificates = await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => campaign.NewCertificateAsync()));
        var ids = Enumerable.Range(0, 1_100).Select(_ => Guid.NewGuid().ToString()).ToList();
        // The first 250 scans are of one ticket, as if its QR code had been left in front of the camera.
        var events = ids.Select(
                (id, i) => TallyCampaign.CreateScan(certificates[i < 250 ? 0 : i % certificates.Length], id, at: 1_000)
            )
            .ToArray();

        var response = await campaign.SyncAsync(reader, new { events, limit = 1 });
        Assert.Equal(ids.Count, response["outcomes"]!.AsObject().Count);
        Assert.True((bool)response["more"]!);
        Assert.Single(response["events"]!.AsArray());

        var seen = new HashSet<string>(StringComparer.Ordinal);
        JsonNode? cursor = null;
        bool more;
        do
        {
            var page = await campaign.SyncAsync(
                other,
                cursor is null ? new { limit = 1_000 } : new { limit = 1_000, since = (string)cursor! }
            );
            seen.UnionWith(
                page["events"]!.AsArray().Where(e => (string?)e!["type"] == "seen").Select(e => (string)e!["event"]!)
            );
            cursor = page["timestamp"];
            more = (bool)page["more"]!;
        } while (more);
        Assert.True(seen.SetEquals(ids));
    }

    [Theory]
    [InlineData("", "invalid")]
    [InlineData("{", "invalid")]
    [InlineData("[]", "invalid")]
    [InlineData("null", "invalid")]
    [InlineData("{\"events\":{}}", "invalid")]
    [InlineData("{\"events\":[1]}", "invalid")]
    [InlineData("{\"events\":[{}]}", "invalid")]
    [InlineData("{\"events\":[],\"events\":[]}", "invalid")]
    [InlineData(
        "{\"events\":[{\"certificate\":\"x\",\"event\":\"00112233-4455-6677-8899-aabbccddeeff\",\"timestamp\":1}]}",
        "invalid"
    )]
    [InlineData(
        "{\"events\":[{\"certificate\":\"00112233-4455-6677-8899-aabbccddeeff\",\"event\":\"x\",\"timestamp\":1}]}",
        "invalid"
    )]
    [InlineData(
        "{\"events\":[{\"certificate\":\"00112233-4455-6677-8899-aabbccddeeff\",\"event\":\"00112233-4455-6677-8899-aabbccddeeff\"}]}",
        "invalid"
    )]
    [InlineData(
        "{\"events\":[{\"certificate\":\"00112233-4455-6677-8899-aabbccddeeff\",\"event\":\"00112233-4455-6677-8899-aabbccddeeff\",\"timestamp\":\"now\"}]}",
        "invalid"
    )]
    [InlineData(
        "{\"events\":[{\"certificate\":\"\\ud800\",\"event\":\"00112233-4455-6677-8899-aabbccddeeff\",\"timestamp\":1}]}",
        "invalid"
    )]
    [InlineData("{\"since\":\"yesterday\"}", "invalid")]
    [InlineData("{\"since\":[]}", "invalid")]
    [InlineData("{\"now\":\"x\"}", "invalid")]
    [InlineData("{\"protocol\":\"two\"}", "invalid")]
    [InlineData("{\"limit\":0}", "invalid")]
    [InlineData("{\"limit\":1001}", "invalid")]
    [InlineData("{\"a\":[[[[[[[[[[]]]]]]]]]]}", "invalid")]
    public async Task Sync_WithAnInvalidBody_ReturnsAJsonError(string body, string code)
    {
        using var campaign = await api.NewCampaignAsync();
        await TallyCampaign.AssertErrorAsync(
            await campaign.PostSyncAsync(await campaign.NewReaderAsync(), body),
            HttpStatusCode.BadRequest,
            code
        );
    }

    [Fact]
    public async Task Sync_WithAnOversizedBody_ReturnsAJsonError()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        await TallyCampaign.AssertErrorAsync(
            await campaign.PostSyncAsync(reader, new string(' ', 9 << 20)),
            HttpStatusCode.RequestEntityTooLarge,
            "too_large"
        );
        var events = string.Join(
            ',',
            Enumerable.Repeat(
                """{"certificate":"00112233-4455-6677-8899-aabbccddeeff","event":"00112233-4455-6677-8899-aabbccddeeff","timestamp":1}""",
                10_001
            )
        );
        await TallyCampaign.AssertErrorAsync(
            await campaign.PostSyncAsync(reader, $$"""{"events":[{{events}}]}"""),
            HttpStatusCode.BadRequest,
            "invalid"
        );
    }

    [Fact]
    public async Task Sync_FromAnUnauthorizedReader_ReturnsAJsonError()
    {
        using var campaign = await api.NewCampaignAsync();
        var nonTallying = await campaign.NewReaderAsync(new { name = "Silent" });
        var expired = await campaign.NewReaderAsync(
            new { enable_tallying = true, validity_end = "2020-01-01T00:00:00+02:00" }
        );
        var early = await campaign.NewReaderAsync(new { enable_tallying = true, validity_start = "2200-01-01" });

        await TallyCampaign.AssertErrorAsync(
            await campaign.PostSyncAsync(Guid.NewGuid().ToString(), "{}"),
            HttpStatusCode.NotFound,
            "reader_unknown"
        );
        await TallyCampaign.AssertErrorAsync(
            await campaign.PostSyncAsync("x", "{}"),
            HttpStatusCode.NotFound,
            "reader_unknown"
        );
        await TallyCampaign.AssertErrorAsync(
            await campaign.PostSyncAsync(nonTallying, "{}"),
            HttpStatusCode.Forbidden,
            "reader_not_tallying"
        );
        await TallyCampaign.AssertErrorAsync(
            await campaign.PostSyncAsync(expired, "{}"),
            HttpStatusCode.Forbidden,
            "reader_expired"
        );
        await TallyCampaign.AssertErrorAsync(
            await campaign.PostSyncAsync(early, "{}"),
            HttpStatusCode.Forbidden,
            "reader_early"
        );
        await TallyCampaign.AssertErrorAsync(
            await campaign.AnonymousClient.GetAsync(
                $"/pointage/configuration?uuid={expired}".ToUri(),
                TestContext.Current.CancellationToken
            ),
            HttpStatusCode.Forbidden,
            "reader_expired"
        );
        await TallyCampaign.AssertErrorAsync(
            await campaign.AnonymousClient.GetAsync(
                $"/pointage/certificates?uuid={early}".ToUri(),
                TestContext.Current.CancellationToken
            ),
            HttpStatusCode.Forbidden,
            "reader_early"
        );
        await TallyCampaign.AssertErrorAsync(
            await campaign.AnonymousClient.GetAsync(
                "/pointage/configuration".ToUri(),
                TestContext.Current.CancellationToken
            ),
            HttpStatusCode.NotFound,
            "reader_unknown"
        );
    }

    [Fact]
    public async Task Configuration_OfAReader_HasItsCampaignAndKeys()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync(
            new
            {
                name = "Gate",
                readable_metadatas = new[] { "seat" },
                enable_tallying = true,
                validity_end = "2200-01-01",
            }
        );

        using var response = await campaign.AnonymousClient.GetAsync(
            $"/pointage/configuration?uuid={reader}".ToUri(),
            TestContext.Current.CancellationToken
        );
        var configuration = await response.ReadJsonAsync();

        Assert.Equal(
            $$"""{"uuid":"{{reader}}","id":"{{await campaign.GetPublicIdAsync(reader)}}","name":"Gate","tally":true,"readableMetadata":["seat"],"gate":null,"direction":"entry","validityStart":null,"validityEnd":"2200-01-01T23:00:00Z","zone":"main","supervisor":false,"holdsNames":false,"walkIns":false,"printsBadges":false}""",
            configuration["reader"]!.ToJsonString()
        );
        Assert.Equal($$"""{"slug":"{{campaign.Slug}}","name":"The fair"}""", configuration["campaign"]!.ToJsonString());
        Assert.Equal(
            ("EC", "P-256", 11),
            (
                (string)configuration["keys"]![0]!["kty"]!,
                (string)configuration["keys"]![0]!["crv"]!,
                ((string)configuration["keys"]![0]!["kid"]!).Length
            )
        );
        Assert.Equal(TallyCampaign.UnixSecondsNow, (double)configuration["now"]!, tolerance: 60);
    }

    [Fact]
    public async Task Certificates_AreListedInTheOrderOfTheirLastChange()
    {
        using var campaign = await api.NewCampaignAsync();
        var (one, two) = (
            await campaign.NewCertificateAsync(),
            await campaign.NewCertificateAsync(new { data = new { name = "Grace" }, validity_end = "2200-01-01" })
        );
        var (plain, roster) = (
            await campaign.NewReaderAsync(),
            await campaign.NewReaderAsync(new { offline_roster = true })
        );

        var page = await GetAsync(plain, "&limit=1");
        Assert.Equal(
            (one, true, false),
            (
                (string)page["certificates"]![0]!["certificate"]!,
                (bool)page["more"]!,
                (bool)page["certificates"]![0]!["revoked"]!
            )
        );
        Assert.Null(page["certificates"]![0]!["data"]);
        page = await GetAsync(plain, $"&cursor={(string)page["cursor"]!}");
        Assert.Equal(
            (two, "2200-01-01T23:00:00Z"),
            (
                (string)Assert.Single(page["certificates"]!.AsArray())!["certificate"]!,
                (string)page["certificates"]![0]!["validityEnd"]!
            )
        );
        await campaign.RevokeAsync(one);
        page = await GetAsync(plain, $"&cursor={(string)page["cursor"]!}");
        Assert.Equal(
            (one, true),
            (
                (string)Assert.Single(page["certificates"]!.AsArray())!["certificate"]!,
                (bool)page["certificates"]![0]!["revoked"]!
            )
        );
        Assert.Equal("Grace", (string?)(await GetAsync(roster, ""))["certificates"]![0]!["data"]!["name"]);
        await TallyCampaign.AssertErrorAsync(
            await campaign.AnonymousClient.GetAsync(
                $"/pointage/certificates?uuid={plain}&cursor=x".ToUri(),
                TestContext.Current.CancellationToken
            ),
            HttpStatusCode.BadRequest,
            "invalid"
        );

        async Task<JsonNode> GetAsync(string reader, string query) =>
            await TallyCampaign.ReadDataAsync(
                await campaign.AnonymousClient.GetAsync(
                    $"/pointage/certificates?uuid={reader}{query}".ToUri(),
                    TestContext.Current.CancellationToken
                )
            );
    }

    [Fact]
    public async Task ShortCode_FindsItsCertificate()
    {
        using var campaign = await api.NewCampaignAsync();
        var (certificate, reader) = (await campaign.NewCertificateAsync(), await campaign.NewReaderAsync());
        var (code, _) = await campaign.GetShortCodeAndQrUrlAsync(certificate);

        var found = await TallyCampaign.ReadDataAsync(
            await campaign.AnonymousClient.GetAsync(
                $"/pointage/code/{code.ToLowerInvariant()}?uuid={reader}".ToUri(),
                TestContext.Current.CancellationToken
            )
        );

        Assert.Equal(
            (certificate, "Ada", false),
            ((string)found["certificate"]!, (string)found["data"]!["name"]!, (bool)found["revoked"]!)
        );
        await TallyCampaign.AssertErrorAsync(
            await campaign.AnonymousClient.GetAsync(
                $"/pointage/code/00000000?uuid={reader}".ToUri(),
                TestContext.Current.CancellationToken
            ),
            HttpStatusCode.NotFound,
            "code_unknown"
        );
        await TallyCampaign.AssertErrorAsync(
            await campaign.AnonymousClient.GetAsync(
                $"/pointage/code/U?uuid={reader}".ToUri(),
                TestContext.Current.CancellationToken
            ),
            HttpStatusCode.NotFound,
            "code_unknown"
        );
        await TallyCampaign.AssertErrorAsync(
            await campaign.AnonymousClient.GetAsync(
                $"/pointage/code/{code}?uuid={Guid.NewGuid()}".ToUri(),
                TestContext.Current.CancellationToken
            ),
            HttpStatusCode.NotFound,
            "reader_unknown"
        );
    }

    [Fact]
    public async Task ReadMetadata_ReturnsOnlyTheFieldsThatTheReaderMayRead()
    {
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        var (certificate, reader, foreign) = (
            await campaign.NewCertificateAsync(),
            await campaign.NewReaderAsync(),
            await other.NewCertificateAsync()
        );

        var metadata = await TallyCampaign.ReadDataAsync(await GetAsync(campaign.Slug, reader, certificate));

        Assert.Equal("""{"seat":"12"}""", metadata.ToJsonString());
        await TallyCampaign.AssertErrorAsync(
            await GetAsync(campaign.Slug, reader, foreign),
            HttpStatusCode.NotFound,
            "certificate_unknown"
        );
        await TallyCampaign.AssertErrorAsync(
            await GetAsync(campaign.Slug, reader, "x"),
            HttpStatusCode.NotFound,
            "certificate_unknown"
        );
        await TallyCampaign.AssertErrorAsync(
            await GetAsync(other.Slug, reader, foreign),
            HttpStatusCode.NotFound,
            "reader_unknown"
        );

        Task<HttpResponseMessage> GetAsync(string slug, string by, string of) =>
            campaign.AnonymousClient.GetAsync(
                $"/qrcode/{slug}/read-metadata/{by}?certificate={of}".ToUri(),
                TestContext.Current.CancellationToken
            );
    }
}
