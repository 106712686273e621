namespace Actors.Tallying.Tests.Api;

/// <summary>
/// Tests that a reader's direction (entry, exit or both) at the time of a scan decides whether the scan is accepted.
/// </summary>
public sealed class DirectionTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/pointage/?uuid=READER")]
    [InlineData("/qrcode/CAMPAIGN/tally/READER")]
    public async Task Sync_ExitAtAnEntryReader_RejectsOnlyThatScanAndKeepsTheAttendeeInside(string route)
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await NewReaderAsync(campaign, "entry");
        var ticket = await campaign.NewCertificateAsync();
        var entry = CreateScanEvent(ticket);
        var exit = CreateScanEvent(ticket, "exit");
        var path = new StringBuilder(route).Replace("READER", reader).Replace("CAMPAIGN", campaign.Slug).ToString();
        ScanEvent[] events = [entry, exit, CreateScanEvent(ticket) with { Timestamp = exit.Timestamp + 1 }];

        var response = await TallyCampaign.ReadDataAsync(
            await campaign.AnonymousClient.PostAsJsonAsync(path.ToUri(), new { events }, Cancellation)
        );

        Assert.Equal(["first", "absent", "duplicate"], events.Select(scan => GetOutcome(response, scan)));
        Assert.Equal("direction", (string?)response["outcomes"]![exit.Event]!["reason"]);
        var logged = response["events"]!.AsArray().Single(row => (string?)row!["event"] == exit.Event)!;
        Assert.Equal(("refused", "direction"), ((string?)logged["type"], (string?)logged["reason"]));
        var statistics = await campaign.StaffClient.GetFromJsonAsync<JsonNode>(
            $"/api/campaigns/{campaign.Slug}/statistics",
            Cancellation
        );
        Assert.Equal(1, (int)statistics!["inside"]!);
        Assert.Equal(1, statistics["quarters"]!.AsArray().Sum(quarter => (int)quarter!["refused"]!));
    }

    [Fact]
    public async Task HubScan_ExitAtAnEntryReader_IsRefused()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await NewReaderAsync(campaign, "entry");
        var ticket = await campaign.NewCertificateAsync();
        await using var page = await ReaderPage.ConnectAsync(api, reader);
        await SyncScanAndGetOutcomeAsync(campaign, reader, CreateScanEvent(ticket));
        var exit = new
        {
            certificate = ticket,
            @event = Guid.NewGuid(),
            timestamp = TallyCampaign.UnixSecondsNow,
            type = "exit",
        };

        var (result, _) = await page.CallHubMethodAsync("Scan", exit);

        Assert.Equal("direction", (string?)result!["reason"]);
        Assert.Equal("duplicate", await SyncScanAndGetOutcomeAsync(campaign, reader, CreateScanEvent(ticket)));
    }

    [Fact]
    public async Task Sync_EntryAtAnExitReader_DoesNotUseUpTheTicket()
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await campaign.NewCertificateAsync();

        Assert.Equal(
            "absent",
            await SyncScanAndGetOutcomeAsync(campaign, await NewReaderAsync(campaign, "exit"), CreateScanEvent(ticket))
        );
        Assert.Equal(
            "first",
            await SyncScanAndGetOutcomeAsync(campaign, await NewReaderAsync(campaign, "entry"), CreateScanEvent(ticket))
        );
    }

    [Theory]
    [InlineData("both", "entry", "left", "absent")]
    [InlineData("entry", "both", "absent", "left")]
    public async Task Sync_OfflineExitsAroundADirectionChange_UseTheDirectionAtScanTime(
        string before,
        string after,
        string earlierOutcome,
        string laterOutcome
    )
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await NewReaderAsync(campaign, before);
        var (ada, grace) = (await campaign.NewCertificateAsync(), await campaign.NewCertificateAsync());
        await campaign.SyncAsync(reader, new { events = new[] { CreateScanEvent(ada), CreateScanEvent(grace) } });
        var earlier = CreateScanEvent(ada, "exit");
        await SetDirectionAsync(campaign, reader, after);
        var later = CreateScanEvent(grace, "exit");

        var response = await campaign.SyncAsync(reader, new { events = new[] { earlier, later } });
        var retried = await campaign.SyncAsync(reader, new { events = new[] { earlier, later } });

        Assert.Equal((earlierOutcome, laterOutcome), (GetOutcome(response, earlier), GetOutcome(response, later)));
        Assert.Equal((earlierOutcome, laterOutcome), (GetOutcome(retried, earlier), GetOutcome(retried, later)));
    }

    [Fact]
    public async Task Sync_BackdatedEntryAndExit_CannotCancelALaterCheckInAtAnotherReader()
    {
        using var campaign = await api.NewCampaignAsync();
        var (attacker, door) = (await NewReaderAsync(campaign, "both"), await NewReaderAsync(campaign, "entry"));
        var ticket = await campaign.NewCertificateAsync();
        ScanEvent[] backdated = [CreateScanEvent(ticket), CreateScanEvent(ticket, "exit")];
        await SetDirectionAsync(campaign, attacker, "entry");
        await SyncScanAndGetOutcomeAsync(campaign, door, CreateScanEvent(ticket));

        await campaign.SyncAsync(attacker, new { events = backdated });

        Assert.Equal("duplicate", await SyncScanAndGetOutcomeAsync(campaign, door, CreateScanEvent(ticket)));
    }

    [Fact]
    public async Task Sync_ExitQuestionBackdatedToAFormerDirection_IsRefused()
    {
        using var campaign = await api.NewCampaignAsync();
        var attacker = await TestDoor.CreateAsync(campaign);
        var door = await TestDoor.CreateAsync(campaign);
        var ticket = await campaign.NewCertificateAsync();
        var backdated = new DoorEvent(ticket, "ask", "exit");
        await SetDirectionAsync(campaign, attacker.Reader, "entry");
        await door.AskAsync(ticket);

        var outcome = await attacker.SendAsync(backdated);

        Assert.Equal("direction", (string?)outcome["answer"]);
        Assert.Equal("duplicate", await door.AskAsync(ticket));
    }

    [Fact]
    public async Task Sync_UndoingTwoBackdatedEntries_CannotCancelACheckInAtAnotherReader()
    {
        using var campaign = await api.NewCampaignAsync();
        var (attacker, door) = (await NewReaderAsync(campaign, "entry"), await NewReaderAsync(campaign, "entry"));
        var earliestTime = TallyCampaign.UnixSecondsNow;
        var ticket = await campaign.NewCertificateAsync();
        var (earlier, earliest) = (CreateScanEvent(ticket), CreateScanEvent(ticket) with { Timestamp = earliestTime });
        await SyncScanAndGetOutcomeAsync(campaign, door, CreateScanEvent(ticket));

        foreach (var scan in new[] { earlier, earliest, CreateUndoEvent(earlier), CreateUndoEvent(earliest) })
        {
            await campaign.SyncAsync(attacker, new { events = new[] { scan }, more = true });
        }

        Assert.Equal("duplicate", await SyncScanAndGetOutcomeAsync(campaign, door, CreateScanEvent(ticket)));
    }

    [Theory]
    [InlineData("entry", "unknown", "duplicate")]
    [InlineData("both", "undone", "first")]
    public async Task Sync_ThirdUndoOfOneTicket_IsRefusedAtAnEntryReader(string direction, string undo, string next)
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await NewReaderAsync(campaign, direction);
        var ticket = await campaign.NewCertificateAsync();
        var outcomes = new List<string?>();

        for (var i = 0; i < 3; i++)
        {
            var entry = CreateScanEvent(ticket);
            await SyncScanAndGetOutcomeAsync(campaign, reader, entry);
            outcomes.Add(await SyncScanAndGetOutcomeAsync(campaign, reader, CreateUndoEvent(entry)));
        }

        Assert.Equal(["undone", "undone", undo], outcomes);
        Assert.Equal(next, await SyncScanAndGetOutcomeAsync(campaign, reader, CreateScanEvent(ticket)));
    }

    private static Task<string> NewReaderAsync(TallyCampaign campaign, string direction) =>
        campaign.NewReaderAsync(new { enable_tallying = true, direction });

    private static async Task SetDirectionAsync(TallyCampaign campaign, string reader, string direction) =>
        await TallyCampaign.ReadDataAsync(
            await campaign.StaffClient.PostAsJsonAsync(
                $"/qrcode/{campaign.Slug}/save-reader/{reader}",
                new { enable_tallying = true, direction },
                Cancellation
            )
        );

    private static ScanEvent CreateScanEvent(string ticket, string type = "seen") =>
        new(ticket, Guid.NewGuid().ToString(), TallyCampaign.UnixSecondsNow, type);

    private static ScanEvent CreateUndoEvent(ScanEvent scan) =>
        CreateScanEvent(scan.Certificate, "undo") with
        {
            Related = scan.Event,
        };

    private static string? GetOutcome(JsonNode response, ScanEvent scan) =>
        (string?)response["outcomes"]![scan.Event]!["outcome"];

    private static async Task<string?> SyncScanAndGetOutcomeAsync(
        TallyCampaign campaign,
        string reader,
        ScanEvent scan
    ) => GetOutcome(await campaign.SyncAsync(reader, new { events = new[] { scan } }), scan);

    private sealed record ScanEvent(
        string Certificate,
        string Event,
        double Timestamp,
        string Type,
        string? Related = null
    );
}
