using System.Buffers.Text;
using System.IO.Compression;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests what phones download for offline use: the snapshot, the feed and the configuration.</summary>
public sealed class SnapshotTests(SharedApiFactory api)
{
    private const string Email = "Zoe@example.org";
    private const string Reference = "order-00421";
    private const string LongBarcode = "kq7x9v2m4hz8t3wp6rjc5nbd";
    private const string ShortBarcode = "T-12345";

    private static readonly object s_attendee = new
    {
        data = new { name = "Zoé O'Brien" },
        metadata = new
        {
            email = Email,
            reference = Reference,
            diet = "vegetarian",
        },
        barcodes = new[] { LongBarcode, ShortBarcode },
        type = "vip",
        validity_end = "2200-01-01T00:00:00Z",
    };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Snapshot_EmptyCampaign_HasOnePageAndCursorsForWhatFollows()
    {
        using var campaign = await api.NewCampaignAsync();
        var door = await TestDoor.CreateAsync(campaign);

        var snapshot = await DownloadedSnapshot.GetAsync(campaign, door.Reader);
        var ticket = await campaign.NewCertificateAsync();
        await door.AskAsync(ticket);

        Assert.Equal(
            """{"format":1,"kind":"--s","logCursor":"p1","feedCursor":"n0","pages":1,"tickets":0,"entryLimit":5,"""
                + "\"spare\":3,\"readers\":[],\"terms\":[],\"conflicts\":[]}\f\f\f",
            snapshot.Text
        );
        Assert.Single(await door.ListAsync(new { protocol = 2, since = "p1" }));
        var change = Assert.Single(await ReadFeedAsync(campaign, door.Reader, "n0"));
        Assert.Equal(ticket, (string?)change["certificate"]);
    }

    [Fact]
    public async Task SnapshotAndFeed_WithNames_HaveNoTraceOfAddressesOrTicketNumbers()
    {
        using var campaign = await api.NewCampaignAsync();
        var secret = await GetSecretAsync(campaign);
        var reader = await campaign.NewReaderAsync(new { offline_roster = true });
        var ticket = await campaign.NewCertificateAsync(s_attendee);
        var lost = await campaign.NewCertificateAsync();
        await campaign.RevokeAsync(lost);

        var snapshot = await DownloadedSnapshot.GetAsync(campaign, reader);
        var feed = await ReadFeedAsync(campaign, reader);

        var barcode = secret.HashBarcode(LongBarcode).Value;
        var line = snapshot.Tickets[ticket];
        Assert.Equal($" zoé o brien\t!{barcode}", snapshot.Keys[ticket]);
        Assert.Equal(["version", "revision", "type", "validityEnd", "data"], line.Select(member => member.Key));
        Assert.Equal("Zoé O'Brien", (string?)line["data"]!["name"]);
        Assert.Equal(7_258_118_400, (long)line["validityEnd"]!);
        Assert.False(feed[0].ContainsKey("lookups"));
        Assert.Equal(barcode, (string?)Assert.Single(feed[0]["barcodes"]!.AsArray()));
        Assert.False(feed[0].ContainsKey("replacedBy"));

        // A phone replaces a snapshot that has such hashes, because its kind differs.
        Assert.NotEqual("n--", (string?)snapshot.Header["kind"]);

        var replacement = secret.GetReplacementId(Guid.Parse(lost));
        Assert.True((bool)snapshot.Tickets[lost]["revoked"]!);
        Assert.Equal(replacement, (Guid)snapshot.Tickets[lost]["replacedBy"]!);
        Assert.Equal(replacement, (Guid)feed[1]["replacedBy"]!);
        Assert.False(feed[1].ContainsKey("barcodes"));

        string[] secrets = [Email, Reference, LongBarcode, ShortBarcode, "vegetarian"];
        var everything = snapshot.Text + feed[0].ToJsonString();
        Assert.All(secrets, text => Assert.DoesNotContain(text, everything, StringComparison.OrdinalIgnoreCase));
        Assert.Empty(await ReadFeedAsync(campaign, reader, (string)snapshot.Header["feedCursor"]!));
    }

    [Fact]
    public async Task SnapshotAndFeed_ReaderWithoutNamesOrScans_DoNotShareTheContentOfOtherReaders()
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await campaign.NewCertificateAsync(s_attendee);
        var desk = await campaign.NewReaderAsync(new { offline_roster = true, enable_tallying = true });
        var checker = await campaign.NewReaderAsync(new { enable_tallying = false });
        await new TestDoor(campaign, desk).AskAsync(ticket);
        Assert.Single((await DownloadedSnapshot.GetAsync(campaign, desk)).GetEvents(ticket));

        var snapshot = await DownloadedSnapshot.GetAsync(campaign, checker);

        var barcode = (await GetSecretAsync(campaign)).HashBarcode(LongBarcode).Value;
        Assert.Equal($"\t!{barcode}", snapshot.Keys[ticket]);
        Assert.Equal(["version", "revision", "type", "validityEnd"], snapshot.Tickets[ticket].Select(pair => pair.Key));
        Assert.Empty(snapshot.Header["readers"]!.AsArray());
        Assert.False(Assert.Single(await ReadFeedAsync(campaign, checker)).ContainsKey("data"));
    }

    [Fact]
    public async Task Configuration_GuessableBarcodesAllowedOffline_IsPushedWithAnotherSnapshotKind()
    {
        using var campaign = await api.NewCampaignAsync();
        var secret = await GetSecretAsync(campaign);
        var door = await TestDoor.CreateAsync(campaign);
        Assert.Null((await door.GetAsync("configuration"))["barcodes"]);
        var ticket = await campaign.NewCertificateAsync(s_attendee);
        var before = await door.GetAsync("configuration");
        await using var page = await ReaderPage.ConnectAsync(api, door.Reader, protocol: 2);

        await api
            .Services.GetRequiredService<IGrainFactory>()
            .GetCampaignGrain(campaign.Slug)
            .ConfigureAsync(new DoorSettings(null, null, null, OfflineGuessableBarcodes: true));
        JsonNode after;
        do
        {
            after = await page.WaitForPushAsync("Configuration");
        } while ((string?)after["snapshotKind"] == (string?)before["snapshotKind"]);

        Assert.Equal(Base64Url.EncodeToString(secret.GetLookupKey()), (string?)before["lookupKey"]);
        Assert.True((bool)before["barcodes"]!["hasOnlineOnly"]!);
        Assert.False((bool)after["barcodes"]!["hasOnlineOnly"]!);
        var snapshot = await DownloadedSnapshot.GetAsync(campaign, door.Reader);
        Assert.Equal((string?)after["snapshotKind"], (string?)snapshot.Header["kind"]);
        Assert.Contains(secret.HashBarcode(ShortBarcode).Value, snapshot.Keys[ticket], StringComparison.Ordinal);
        Assert.Equal(2, Assert.Single(await ReadFeedAsync(campaign, door.Reader))["barcodes"]!.AsArray().Count);
    }

    [Fact]
    public async Task Snapshot_AfterScans_HasTheEventsAsTheSyncListsThem()
    {
        using var campaign = await api.NewCampaignAsync();
        var door = await TestDoor.CreateAsync(campaign, supervisor: true);
        var other = await TestDoor.CreateAsync(campaign);
        var ticket = await campaign.NewCertificateAsync();
        var times = await DoorEvent.CreatePastTimesAsync(4);
        var entry = new DoorEvent(ticket, "admitted") { Timestamp = times[0] };
        var conflict = new DoorEvent(ticket, "admitted") { Timestamp = times[1] };
        var overridden = new DoorEvent(ticket, "admitted") { Timestamp = times[2], Override = ["duplicate"] };
        var exit = new DoorEvent(ticket, "left", "exit") { Timestamp = times[3] };
        var undo = new DoorEvent(ticket, Answer: null, "undo") { Related = exit.Event };
        await door.UploadAsync([entry, conflict, overridden, exit]);
        await door.SendAsync(undo);
        Assert.Equal("duplicate", await door.AskAsync(ticket));
        await door.AskAsync(Guid.NewGuid().ToString());

        var snapshot = await DownloadedSnapshot.GetAsync(campaign, other.Reader);

        var events = snapshot.GetEvents(ticket);
        var listed = (await other.ListAsync()).First(logged => (string?)logged["event"] == entry.Event);
        Assert.Equal(
            [entry.Event, conflict.Event, overridden.Event, undo.Event],
            events.Select(item => (string)item[0]!)
        );
        Assert.Equal(
            $"""["{entry.Event}","seen",{listed["timestamp"]!.ToJsonString()},0,"main","admitted",0]""",
            events[0].ToJsonString()
        );
        Assert.Equal("""["duplicate"]""", events[2][7]!.ToJsonString());
        Assert.Equal(["main", null, null, null, exit.Event], events[3].Skip(4).Select(member => (string?)member));
        Assert.Equal(listed["terms"]!.ToJsonString(), snapshot.Header["terms"]![0]!.ToJsonString());
        Assert.Equal((string?)listed["reader"], (string?)Assert.Single(snapshot.Header["readers"]!.AsArray())!["id"]);
        Assert.Equal(ticket, (string?)Assert.Single(snapshot.Header["conflicts"]!.AsArray()));
        Assert.DoesNotContain(door.Reader, snapshot.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Snapshot_BuiltDuringWrites_LosesNothingThatItsCursorsDoNotLeadTo()
    {
        using var campaign = await api.NewCampaignAsync();
        var door = await TestDoor.CreateAsync(campaign);
        var first = await IssueAndScanAsync();
        var writes = Enumerable.Range(0, 10).Select(_ => IssueAndScanAsync()).ToList();

        var snapshot = await DownloadedSnapshot.GetAsync(campaign, door.Reader);
        DoorEvent[] scans = [first, .. await Task.WhenAll(writes), await IssueAndScanAsync()];

        var changes = await ReadFeedAsync(campaign, door.Reader, (string)snapshot.Header["feedCursor"]!);
        var following = await door.ListAsync(new { protocol = 2, since = (string)snapshot.Header["logCursor"]! });
        var tickets = snapshot.Tickets.Keys.Union(changes.Select(change => (string)change["certificate"]!));
        var events = snapshot
            .Tickets.Keys.SelectMany(snapshot.GetEvents)
            .Select(item => (string)item[0]!)
            .Concat(following.Select(logged => (string)logged["event"]!));
        Assert.Equal(scans.Select(scan => scan.Certificate).Order(), tickets.Order());
        Assert.Equal(scans.Select(scan => scan.Event).Order(), events.Order());

        async Task<DoorEvent> IssueAndScanAsync()
        {
            var scan = new DoorEvent(await campaign.NewCertificateAsync(), "ask");
            await door.SendAsync(scan);
            return scan;
        }
    }

    [Fact]
    public async Task Snapshot_OtherReaderThatAcceptsGzip_GetsTheSameSnapshotCompressed()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.NewCertificateAsync();
        var first = await DownloadedSnapshot.GetAsync(campaign, await campaign.NewReaderAsync());
        await campaign.NewCertificateAsync();
        var uri = $"/pointage/snapshot?uuid={await campaign.NewReaderAsync()}".ToUri();
        using var request = new HttpRequestMessage(HttpMethod.Get, uri);
        request.Headers.Add("Accept-Encoding", "gzip, br");

        using var response = await campaign.AnonymousClient.SendAsync(request, Cancellation);

        Assert.Equal("gzip", Assert.Single(response.Content.Headers.ContentEncoding));
        Assert.True(response.Headers.CacheControl!.NoStore);
        var body = await response.Content.ReadAsStreamAsync(Cancellation);
        using var text = new StreamReader(new GZipStream(body, CompressionMode.Decompress));
        Assert.Equal(first.Text, await text.ReadToEndAsync(Cancellation));
    }

    [Fact]
    public async Task Snapshot_ExpiredReader_IsRefusedEvenIfItIsCached()
    {
        using var campaign = await api.NewCampaignAsync();
        await DownloadedSnapshot.GetAsync(campaign, await campaign.NewReaderAsync());
        var expired = await campaign.NewReaderAsync(new { enable_tallying = true, validity_end = "2020-01-01" });

        await TallyCampaign.AssertErrorAsync(
            await campaign.AnonymousClient.GetAsync($"/pointage/snapshot?uuid={expired}".ToUri(), Cancellation),
            HttpStatusCode.Forbidden,
            "reader_expired"
        );
    }

    private static async Task<List<JsonObject>> ReadFeedAsync(TallyCampaign campaign, string reader, string cursor = "")
    {
        var uri = $"/pointage/certificates?uuid={reader}&cursor={cursor}".ToUri();
        var page = await TallyCampaign.ReadDataAsync(await campaign.AnonymousClient.GetAsync(uri, Cancellation));
        return [.. page["certificates"]!.AsArray().Select(change => change!.AsObject())];
    }

    private async Task<CertificateSecret> GetSecretAsync(TallyCampaign campaign) =>
        (await api.Services.GetRequiredService<CertificateSecrets>().FindAsync(campaign.Slug))!;
}
