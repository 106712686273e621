using System.Security.Cryptography;

namespace Actors.Tallying.Tests.Api;

public sealed class PeerTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task PeerCredential_IsSigned_LastsTwelveHours_AndOmitsTheReaderSecret()
    {
        using var campaign = await api.NewCampaignAsync();
        using var phone = await SimulatedPhone.CreateAsync(campaign, "Nord");

        var report = await phone.SendHeartbeatAsync();

        using var key = ECDsa.Create();
        key.ImportSubjectPublicKeyInfo(Convert.FromBase64String((string)report["passKey"]!), out _);
        Assert.True(
            key.VerifyData(
                Encoding.UTF8.GetBytes((string)report["pass"]!["text"]!),
                Convert.FromBase64String((string)report["pass"]!["signature"]!),
                HashAlgorithmName.SHA256
            )
        );
        var pass = ParsePayload(report["pass"]!);
        Assert.Equal(
            ("Nord", await campaign.GetPublicIdAsync(phone.Reader)),
            ((string?)pass["name"], (string?)pass["reader"])
        );
        Assert.Equal(12 * 3600, (decimal)pass["expires"]! - (decimal)pass["issued"]!);
        Assert.DoesNotContain(phone.Reader, report.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task PeerCredential_RequestedWithAnotherPhonesKey_GetsANewPhoneId_AndExpiresWithItsReader()
    {
        using var campaign = await api.NewCampaignAsync();
        using var phone = await SimulatedPhone.CreateAsync(campaign, "Nord");
        var end = (long)TallyCampaign.UnixSecondsNow + 600;
        var thief = await campaign.NewReaderAsync(
            new { enable_tallying = true, validity_end = DateTimeOffset.FromUnixTimeSeconds(end) }
        );

        var issued = await TallyCampaign.ReadDataAsync(
            await PostAsync(campaign, "peers", thief, new { key = phone.PublicKey })
        );
        var pass = ParsePayload(issued["pass"]!);

        Assert.NotEqual(phone.Id, (string?)pass["phone"]);
        Assert.Equal(end, (decimal)pass["expires"]!);
    }

    [Fact]
    public async Task LinkCode_IsDeliveredOnceAndOnlyWithinTheCampaign()
    {
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        using var north = await SimulatedPhone.CreateAsync(campaign, "Nord");
        using var south = await SimulatedPhone.CreateAsync(campaign, "Sud");
        using var stranger = await SimulatedPhone.CreateAsync(other, "Ailleurs");

        Assert.Empty(
            (await stranger.SendHeartbeatAsync(new { phone = south.Id, code = "strange" }))["phones"]!.AsArray()
        );
        var report = await north.SendHeartbeatAsync(
            new
            {
                phone = south.Id,
                code = "mine",
                answers = "yours",
            }
        );

        Assert.Equal(south.Id, (string?)Assert.Single(report["phones"]!.AsArray()));
        var reader = await campaign.GetPublicIdAsync(north.Reader);
        Assert.Equal(
            $$"""[{"phone":"{{north.Id}}","code":"mine","answers":"yours","reader":"{{reader}}"}]""",
            (await south.SendHeartbeatAsync())["calls"]!.ToJsonString()
        );
        Assert.Empty((await south.SendHeartbeatAsync())["calls"]!.AsArray());
    }

    [Fact]
    public async Task PeerDirectory_FloodedByOneReader_StillServesOtherPhones()
    {
        using var campaign = await api.NewCampaignAsync();
        var doors = new List<SimulatedPhone>();
        for (var i = 0; i < 8; i++)
        {
            doors.Add(await SimulatedPhone.CreateAsync(campaign, $"Door {i}"));
        }

        var attacker = await campaign.NewReaderAsync();
        for (var i = 0; i < 60; i++)
        {
            using var invented = new SimulatedPhone(campaign, attacker);
            await invented.SendHeartbeatAsync(new { phone = doors[0].Id, code = "noise" });
        }

        var report = await doors[1].SendHeartbeatAsync(new { phone = doors[0].Id, code = "honest" });
        var calls = (await doors[0].SendHeartbeatAsync())["calls"]!.AsArray();

        var proposed = report["phones"]!.AsArray().Select(phone => (string?)phone).ToList();
        Assert.Multiple(
            () => Assert.Contains(calls, call => (string?)call!["code"] == "honest"),
            () => Assert.InRange(calls.Count, 1, 1 + 4),
            () => Assert.InRange(proposed.Count, 7, 7 + 3),
            () => Assert.All(doors.Except([doors[1]]), door => Assert.Contains(door.Id, proposed.Take(8)))
        );
        doors.ForEach(door => door.Dispose());
    }

    [Theory]
    [InlineData("peers", """{}""")]
    [InlineData("peers", """{"key":"no base64"}""")]
    [InlineData("peers", """{"key":"AAAA"}""")]
    [InlineData("peers", """{"key":"P384"}""")]
    [InlineData("peers", """{"key":"P256","calls":[null]}""")]
    [InlineData("peers", """{"key":"P256","calls":[{"phone":"x","code":"c"}]}""")]
    [InlineData("peers", """{"key":"P256","calls":[{"phone":"7c9e6679-7425-80de-944b-e07fc1f90ae7","code":"LONG"}]}""")]
    [InlineData("relay", """{"passes":[]}""")]
    [InlineData("relay", """{"passes":[{"text":null,"signature":""}],"scans":[]}""")]
    [InlineData("relay", """{"passes":[],"scans":[MANY null]}""")]
    public async Task Request_WithAnInvalidBody_IsRejected(string route, string body)
    {
        using var campaign = await api.NewCampaignAsync();
        using var p256 = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var p384 = ECDsa.Create(ECCurve.NamedCurves.nistP384);
        var json = new StringBuilder(body)
            .Replace("LONG", new string('c', 601))
            .Replace("MANY", string.Concat(Enumerable.Repeat("null,", 500)))
            .Replace("P256", Convert.ToBase64String(p256.ExportSubjectPublicKeyInfo()))
            .Replace("P384", Convert.ToBase64String(p384.ExportSubjectPublicKeyInfo()));

        var response = await campaign.AnonymousClient.PostAsync(
            $"/pointage/{route}?uuid={await campaign.NewReaderAsync()}".ToUri(),
            TallyCampaign.CreateJsonContent(json.ToString()),
            Cancellation
        );

        await TallyCampaign.AssertErrorAsync(response, HttpStatusCode.BadRequest, "invalid");
    }

    [Fact]
    public async Task RelayedScans_AreAppliedOnceInTimeOrder_AndAttributedToTheirOriginalReaders()
    {
        using var campaign = await api.NewCampaignAsync();
        using var north = await SimulatedPhone.CreateWithOldReaderAsync(campaign, "Nord", ReaderDirection.Entry);
        using var south = await SimulatedPhone.CreateWithOldReaderAsync(campaign, "Sud", ReaderDirection.Exit);
        using var carrier = await SimulatedPhone.CreateAsync(campaign, "Est");
        var ada = await campaign.NewCertificateAsync();
        var now = TallyCampaign.UnixSecondsNow;
        JsonNode[] scans = [north.Sign(ada, now - 10), south.Sign(ada, now - 20, "exit"), north.Sign(ada, now - 30)];

        var outcomes = await carrier.RelayAsync([south.PeerCredential, north.PeerCredential], scans);

        Assert.Equal(["first", "left", "first"], scans.Select(scan => (string?)outcomes[GetEventId(scan)]));
        Assert.Equal(
            outcomes.ToJsonString(),
            (await south.RelayAsync([south.PeerCredential, north.PeerCredential], scans)).ToJsonString()
        );
        var log = (
            await campaign.SyncAsync(
                north.Reader,
                new { events = new[] { TallyCampaign.CreateScan(ada, GetEventId(scans[0]), now - 10) } }
            )
        )["events"]!.AsArray();
        Assert.Equal(["Nord", "Sud", "Nord"], log.Select(row => (string?)row!["reader_name"]));
        Assert.Equal(now - 30, (double)log[0]!["timestamp"]!, precision: 2);

        // Relaying a scan must not make the reader that made the scan appear recently online.
        var contacts = await WaitForTextAsync(
            async () =>
                (
                    await campaign.AnonymousClient.GetFromJsonAsync<JsonNode>(
                        $"/pointage/readers?uuid={north.Reader}",
                        Cancellation
                    )
                )!.ToJsonString(),
            "Nord"
        );
        Assert.DoesNotContain("Sud", contacts, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Relay_ScanThatClaimsAnotherZoneAndItsOwnTerms_IsJudgedByItsReadersZone()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/zones/lounge", new { policy = "once" });
        var door = await TestDoor.CreateAsync(campaign, "lounge");
        using var phone = new SimulatedPhone(campaign, door.Reader);
        var pass = (await phone.SendHeartbeatAsync())["pass"]!;
        var ada = await campaign.NewCertificateAsync();
        var phoneId = (string?)ParsePayload(pass)["phone"];
        var scan = ParsePayload(phone.Sign(ada, TallyCampaign.UnixSecondsNow, phone: phoneId));
        scan["answer"] = "admitted";
        scan["zone"] = "main";
        scan["override"] = new JsonArray("duplicate");
        scan["terms"] = new JsonObject { ["policy"] = "unlimited" };

        await phone.RelayAsync([pass], [phone.Sign(scan)]);

        Assert.Equal("lounge", (string?)ParsePayload(pass)["zone"]);
        Assert.Equal(["lounge"], ParsePayload(pass)["zones"]!.AsArray().GetValues<string>());
        Assert.False((bool)ParsePayload(pass)["supervisor"]!);
        var logged = Assert.Single(await door.ListAsync());
        Assert.Equal("lounge", (string?)logged["zone"]);
        Assert.Equal("once", (string?)logged["terms"]!["policy"]);
        Assert.Null(logged["override"]);
    }

    [Fact]
    public async Task Relay_ExitFromAnEntryReader_IsRefusedWhicheverReaderRelaysIt()
    {
        using var campaign = await api.NewCampaignAsync();
        using var north = await SimulatedPhone.CreateAsync(campaign, "Nord");
        using var carrier = await SimulatedPhone.CreateAsync(campaign, "Est", "both");
        var ada = await campaign.NewCertificateAsync();
        var now = TallyCampaign.UnixSecondsNow;
        JsonNode[] scans = [north.Sign(ada, now), north.Sign(ada, now + 1, "exit")];

        var outcomes = await carrier.RelayAsync([north.PeerCredential], scans);

        Assert.Equal(["first", "absent"], scans.Select(scan => (string?)outcomes[GetEventId(scan)]));
        Assert.Equal("entry", (string?)ParsePayload(north.PeerCredential)["direction"]);
    }

    [Fact]
    public async Task Relay_ScansWithoutAValidPass_AreSkippedWithoutBlockingOthers()
    {
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        using var north = await SimulatedPhone.CreateAsync(campaign, "Nord");
        using var forger = await SimulatedPhone.CreateAsync(campaign, "Faux");
        using var stranger = await SimulatedPhone.CreateAsync(other, "Ailleurs");
        var ada = await campaign.NewCertificateAsync();
        var now = TallyCampaign.UnixSecondsNow;
        var genuine = north.Sign(ada, now - 5);
        var changed = north.Sign(ada, now - 9);
        var ownPass = ParsePayload(north.PeerCredential);
        changed["text"] = ((string)changed["text"]!).Replace("seen", "exit", StringComparison.Ordinal);
        ownPass["key"] = forger.PublicKey;
        ownPass["expires"] = now + 1e6;

        var outcomes = await forger.RelayAsync(
            [
                forger.Sign(ownPass),
                north.PeerCredential,
                forger.PeerCredential,
                stranger.PeerCredential,
                (await forger.SendHeartbeatAsync())["revocations"],
                null,
            ],
            [
                forger.Sign(ada, now - 9, phone: north.Id),
                changed,
                stranger.Sign(ada, now - 9),
                north.Sign(ada, now + 13 * 3600),
                north.Sign(ada, now - 9, kind: "head"),
                north.Sign(new JsonArray()),
                new JsonObject { ["text"] = "{", ["signature"] = "?" },
                null,
                genuine,
            ]
        );

        Assert.Equal($$"""{"{{GetEventId(genuine)}}":"first"}""", outcomes.ToJsonString());
        Assert.Single((await campaign.SyncAsync(north.Reader, new { }))["events"]!.AsArray());
    }

    [Fact]
    public async Task Relay_AfterAnotherDeviceSyncedWithTheLink_KeepsTheTimesSinceThePass()
    {
        using var campaign = await api.NewCampaignAsync();
        using var north = await SimulatedPhone.CreateWithOldReaderAsync(campaign, "Nord", ReaderDirection.Entry);
        var issued = (double)ParsePayload(north.PeerCredential)["issued"]!;
        var honest = north.Sign(await campaign.NewCertificateAsync(), issued + 0.0001);
        var backdated = north.Sign(await campaign.NewCertificateAsync(), issued - 3600);
        await campaign.SyncAsync(north.Reader, new { });

        await north.RelayAsync([north.PeerCredential], [honest, backdated]);

        var logged = (await campaign.SyncAsync(north.Reader, new { }))["events"]!.AsArray();
        var times = logged.Select(row => (double)row!["timestamp"]!).Order().ToList();
        Assert.Equal(issued, times[0], tolerance: 0.00002);
        Assert.Equal(issued + 0.0001, times[1], tolerance: 0.00002);
    }

    [Fact]
    public async Task Relay_ScanOlderThanItsReader_IsClampedToTheReadersCreationTime()
    {
        using var campaign = await api.NewCampaignAsync();
        var before = TallyCampaign.UnixSecondsNow;
        using var north = await SimulatedPhone.CreateAsync(campaign, "Nord");

        await north.RelayAsync([north.PeerCredential], [north.Sign(await campaign.NewCertificateAsync(), 1e9)]);

        var logged = Assert.Single((await campaign.SyncAsync(north.Reader, new { }))["events"]!.AsArray())!;
        Assert.InRange((double)logged["timestamp"]!, before, TallyCampaign.UnixSecondsNow);
        Assert.Equal((decimal)logged["timestamp"]!, (decimal?)ParsePayload(north.PeerCredential)["notBefore"]);
    }

    [Fact]
    public async Task EndedReader_GetsNoPeerCredential_AndItsRelayedScansAreRefusedUntilItIsReopened()
    {
        using var campaign = await api.NewCampaignAsync();
        using var lost = await SimulatedPhone.CreateAsync(campaign, "Perdu");
        using var carrier = await SimulatedPhone.CreateAsync(campaign, "Nord");
        var id = await campaign.GetPublicIdAsync(lost.Reader);
        var scan = lost.Sign(await campaign.NewCertificateAsync(), TallyCampaign.UnixSecondsNow);

        using var ended = await campaign.StaffClient.PostAsync(
            $"/api/campaigns/{campaign.Slug}/readers/{id}/end".ToUri(),
            content: null,
            Cancellation
        );
        ended.EnsureSuccessStatusCode();

        await TallyCampaign.AssertErrorAsync(
            await PostAsync(campaign, "peers", lost.Reader, new { key = lost.PublicKey }),
            HttpStatusCode.Forbidden,
            "reader_expired"
        );
        Assert.Equal(
            "reader_ended",
            (string?)(await carrier.RelayAsync([lost.PeerCredential], [scan]))[GetEventId(scan)]
        );
        Assert.Equal(
            $"[\"{id}\"]",
            await WaitForTextAsync(
                async () =>
                    ParsePayload((await carrier.SendHeartbeatAsync())["revocations"]!)["readers"]!.ToJsonString(),
                id
            )
        );

        using var reopened = await campaign.StaffClient.PostAsync(
            $"/api/campaigns/{campaign.Slug}/readers/{id}/reopen".ToUri(),
            content: null,
            Cancellation
        );
        reopened.EnsureSuccessStatusCode();
        Assert.Equal("first", (string?)(await carrier.RelayAsync([lost.PeerCredential], [scan]))[GetEventId(scan)]);
    }

    [Theory]
    [InlineData("peers")]
    [InlineData("relay")]
    public async Task Reader_WithoutCheckInPermission_IsForbidden(string route)
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync(new { enable_tallying = false });

        await TallyCampaign.AssertErrorAsync(
            await PostAsync(campaign, route, reader, new { }),
            HttpStatusCode.Forbidden,
            "reader_not_tallying"
        );
    }

    private static async Task<string> WaitForTextAsync(Func<Task<string>> fetch, string part)
    {
        var response = "";
        await Eventually.TrueAsync(
            async () =>
            {
                response = await fetch();
                return response.Contains(part, StringComparison.Ordinal);
            },
            () => $"{part} is not in {response}"
        );
        return response;
    }

    private static JsonNode ParsePayload(JsonNode signed) => JsonNode.Parse((string)signed["text"]!)!;

    private static string GetEventId(JsonNode scan) => (string)ParsePayload(scan)["event"]!;

    private static Task<HttpResponseMessage> PostAsync(
        TallyCampaign campaign,
        string route,
        string reader,
        object body
    ) => campaign.AnonymousClient.PostAsJsonAsync($"/pointage/{route}?uuid={reader}".ToUri(), body, Cancellation);

    /// <summary>
    /// A simulated phone with its own reader, a signing key and a peer credential (what phones show each
    /// other).
    /// </summary>
    internal sealed class SimulatedPhone(TallyCampaign campaign, string reader) : IDisposable
    {
        private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

        public string Reader => reader;

        public string PublicKey => Convert.ToBase64String(_key.ExportSubjectPublicKeyInfo());

        public JsonNode PeerCredential { get; private set; } = null!;

        public string Id => (string)ParsePayload(PeerCredential)["phone"]!;

        public static async Task<SimulatedPhone> CreateAsync(
            TallyCampaign campaign,
            string name,
            string direction = "entry"
        )
        {
            var reader = await campaign.NewReaderAsync(
                new
                {
                    name,
                    enable_tallying = true,
                    direction,
                }
            );
            var peer = new SimulatedPhone(campaign, reader);
            peer.PeerCredential = (await peer.SendHeartbeatAsync())["pass"]!;
            return peer;
        }

        /// <summary>Creates a phone whose reader is old enough for backdated scans.</summary>
        public static async Task<SimulatedPhone> CreateWithOldReaderAsync(
            TallyCampaign campaign,
            string name,
            ReaderDirection direction
        )
        {
            var peer = new SimulatedPhone(campaign, await campaign.NewOldReaderAsync(name, direction));
            peer.PeerCredential = (await peer.SendHeartbeatAsync())["pass"]!;
            return peer;
        }

        public async Task<JsonNode> SendHeartbeatAsync(params object[] calls) =>
            await TallyCampaign.ReadDataAsync(
                await PostAsync(campaign, "peers", reader, new { key = PublicKey, calls })
            );

        public async Task<JsonNode> RelayAsync(JsonNode?[] passes, JsonNode?[] scans)
        {
            var data = await TallyCampaign.ReadDataAsync(
                await PostAsync(campaign, "relay", reader, new { passes, scans })
            );
            return data["outcomes"]!;
        }

        public JsonObject Sign(
            string certificate,
            double timestamp,
            string type = "seen",
            string? phone = null,
            string kind = "scan"
        ) =>
            Sign(
                JsonSerializer.SerializeToNode(
                    new
                    {
                        kind,
                        phone = phone ?? Id,
                        @event = Guid.NewGuid(),
                        certificate,
                        timestamp,
                        type,
                        offline = true,
                    }
                )!
            );

        public JsonObject Sign(JsonNode value) =>
            new()
            {
                ["text"] = value.ToJsonString(),
                ["signature"] = Convert.ToBase64String(
                    _key.SignData(Encoding.UTF8.GetBytes(value.ToJsonString()), HashAlgorithmName.SHA256)
                ),
            };

        public void Dispose() => _key.Dispose();
    }
}
