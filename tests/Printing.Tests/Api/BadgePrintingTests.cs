using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests that a check-in at a paired reader prints one badge, and that staff can print it again.</summary>
public sealed class BadgePrintingTests(BadgePrintingApi api) : IClassFixture<BadgePrintingApi>, IAsyncLifetime
{
    private TallyCampaign _campaign = null!;
    private TestDoor _door = null!;
    private (string Id, string Token) _terminal;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string CampaignPath => $"/api/campaigns/{_campaign.Slug}";

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        _terminal = await CreateTerminalAsync();
        _door = await CreatePairedDoorAsync(_terminal.Id);
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task CheckIn_AtAPairedReader_GivesOnlyItsTerminalThePdf_AndIsNotCounted()
    {
        await using var kiosk = await ConnectKioskAsync();
        await CheckInNewAttendeeAsync(_door);

        var job = await WaitForJobAsync(kiosk);
        var id = job.GetProperty("id").GetString()!;
        var url = $"/print/static/{job.GetProperty("files")[0].GetProperty("filename").GetString()}";
        Assert.True(job.GetProperty("isBadge").GetBoolean());
        using var own = api.CreateClientWithToken(_terminal.Token);
        using var other = api.CreateClientWithToken((await CreateTerminalAsync()).Token);
        await AssertNotFoundAsync(_campaign.AnonymousClient, url);
        await AssertNotFoundAsync(other, url);
        await kiosk.InvokeAsync("Acknowledge", Cancellation, id);
        var pdf = await own.GetByteArrayAsync(url, Cancellation);
        Assert.Equal("%PDF", Encoding.ASCII.GetString(pdf, 0, 4));

        await kiosk.InvokeAsync("Progress", Cancellation, new { id, state = "done" });
        await AssertNotFoundAsync(own, url);
        var statistics = await _campaign.StaffClient.GetStringAsync("/api/print/statistics?by=terminal", Cancellation);
        Assert.DoesNotContain(_terminal.Id, statistics, StringComparison.Ordinal);
    }

    [Fact]
    public async Task CheckIn_RepeatedInEveryWay_PrintsOneBadge()
    {
        await _campaign.PutAsync("/zones/vip", new { name = "VIP" });
        var secondDoor = await CreatePairedDoorAsync(_terminal.Id);
        var vipDoor = await CreatePairedDoorAsync(_terminal.Id, "vip");
        var ticket = await _campaign.NewCertificateAsync();
        var entry = new DoorEvent(ticket, "admitted");

        await Task.WhenAll(_door.SendAsync(entry), secondDoor.SendAsync(new DoorEvent(ticket, "admitted")));
        await _door.SendAsync(entry);
        await _door.SendAsync(new DoorEvent(ticket, "left", "exit"));
        Assert.Equal("admitted", await _door.AskAsync(ticket));
        Assert.Equal("admitted", await vipDoor.AskAsync(ticket));

        await AssertBadgesAsync(ticket);
    }

    [Fact]
    public async Task CheckIn_WithAReplacementTicket_PrintsNoSecondBadge()
    {
        var lost = await CheckInNewAttendeeAsync(_door);
        await WaitForBadgeAsync(_terminal.Id, lost);
        var replacement = (string)(await PostAsync($"certificates/{lost}/replace", new { }))["id"]!;

        await _door.SendAsync(new DoorEvent(replacement, "left", "exit"));
        Assert.Equal("admitted", await _door.AskAsync(replacement));

        await AssertBadgesAsync(lost);
    }

    [Fact]
    public async Task CheckIn_WithATransferredTicket_PrintsTheNewHoldersBadge()
    {
        var former = await CheckInNewAttendeeAsync(_door);
        await WaitForBadgeAsync(_terminal.Id, former);
        var transferred = await PostAsync($"certificates/{former}/transfer", new { data = new { name = "Bo" } });
        var current = (string)transferred["id"]!;

        await _door.SendAsync(new DoorEvent(current, "left", "exit"));
        Assert.Equal("admitted", await _door.AskAsync(current));

        await AssertBadgesAsync(former, current);
    }

    [Fact]
    public async Task Print_ByStaffForALostOrBlockedTicket_IsRefused()
    {
        await using var kiosk = await ConnectKioskAsync();
        await Eventually.TrueAsync(async () => (await GetTerminalAsync(_terminal.Id)).IsConnected);
        var lost = await _campaign.NewCertificateAsync();
        await PostAsync($"certificates/{lost}/replace", new { });
        var blocked = await _campaign.NewCertificateAsync(new { data = new { name = "Bo" }, blocked = true });

        foreach (var (ticket, code) in new[] { (lost, "conflict"), (blocked, "certificate_blocked") })
        {
            var path = $"{CampaignPath}/certificates/{ticket}/badge";
            using var response = await _campaign.StaffClient.PostAsJsonAsync(path, new { }, Cancellation);
            await response.ShouldBeProblemAsync(HttpStatusCode.Conflict, code);
        }

        await _door.SendAsync(new DoorEvent(blocked, "admitted"));
        await AssertBadgesAsync();
    }

    [Fact]
    public async Task Scan_RefusedOrExitOrBeforeThePairing_PrintsNothing()
    {
        var revoked = await _campaign.NewCertificateAsync();
        await _campaign.RevokeAsync(revoked);
        var lateDoor = await TestDoor.CreateAsync(_campaign);

        Assert.Equal("revoked", await _door.AskAsync(revoked));
        await _door.SendAsync(new DoorEvent(await _campaign.NewCertificateAsync(), "absent", "exit"));
        await CheckInNewAttendeeAsync(lateDoor);
        await PairAsync(lateDoor.Reader, _terminal.Id);
        await RestartGrainsAsync();

        await AssertBadgesAsync();
    }

    [Fact]
    public async Task CheckIn_WhilePrintingIsOff_QueuesABadgeThatPrintsOnceItIsOn()
    {
        await SwitchPrintingAsync(isEnabled: false);
        try
        {
            await WaitForBadgeAsync(_terminal.Id, await CheckInNewAttendeeAsync(_door));
            Assert.False(await PrintsBadgesAsync(_door));
        }
        finally
        {
            await SwitchPrintingAsync(isEnabled: true);
        }

        await using var kiosk = await ConnectKioskAsync();

        Assert.True((await WaitForJobAsync(kiosk)).GetProperty("isBadge").GetBoolean());
    }

    [Fact]
    public async Task CheckIn_OfAWalkIn_PrintsABadge()
    {
        var desk = await _campaign.NewReaderAsync(new { enable_tallying = true, walk_ins = true });
        await PairAsync(desk, _terminal.Id);
        var certificate = Guid.NewGuid().ToString();
        var walkIn = new
        {
            certificate,
            firstName = "Ada",
            surname = "Lovelace",
        };
        await TallyCampaign.ReadDataAsync(
            await _campaign.AnonymousClient.PostAsJsonAsync(
                $"/pointage/walk-ins?uuid={desk}",
                new { walkIns = new[] { walkIn } },
                Cancellation
            )
        );

        await new TestDoor(_campaign, desk).SendAsync(new DoorEvent(certificate, "admitted"));

        await AssertBadgesAsync(certificate);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task CheckIn_InterruptedWhileQueuing_PrintsOneBadgeAfterARestart(bool wasQueued)
    {
        var interrupted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        api.InterceptNextJob(_terminal.Id, async queue =>
        {
            if (wasQueued)
            {
                await queue();
            }

            interrupted.SetResult();
            throw new InvalidOperationException("Simulated crash.");
        });
        var ticket = await CheckInNewAttendeeAsync(_door);
        await interrupted.Task.WaitAsync(Poll.Timeout, Cancellation);

        await RestartGrainsAsync();

        await AssertBadgesAsync(ticket);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Badge_AcknowledgedButNotFinished_IsSentAgainOnTheNextConnection(bool isStarted)
    {
        await CheckInNewAttendeeAsync(_door);
        string id;
        await using (var lost = await ConnectKioskAsync())
        {
            id = (await WaitForJobAsync(lost)).GetProperty("id").GetString()!;
            await lost.InvokeAsync("Acknowledge", Cancellation, id);
            if (isStarted)
            {
                await lost.InvokeAsync("Progress", Cancellation, new { id, state = "printing" });
            }
        }

        await Eventually.TrueAsync(async () => !(await GetTerminalAsync(_terminal.Id)).IsConnected);
        await using var kiosk = await ConnectKioskAsync();

        Assert.Equal(id, (await WaitForJobAsync(kiosk)).GetProperty("id").GetString());
    }

    [Fact]
    public async Task CheckIn_WhileAnotherTerminalIsFull_Prints_AndThatTerminalCatchesUpLater()
    {
        var full = (await CreateTerminalAsync()).Id;
        var fullDoor = await CreatePairedDoorAsync(full);
        for (var count = 0; count < BadgePrintingApi.QueueLength; count++)
        {
            await CheckInNewAttendeeAsync(fullDoor);
        }

        var waiting = await CheckInNewAttendeeAsync(fullDoor);
        await AssertBadgesAsync();

        await Eventually.TrueAsync(async () => (await GetTerminalAsync(full)).Waiting == BadgePrintingApi.QueueLength);
        await api.Grains.GetTerminalGrain(full).ForceCancelJobAsync((await GetTerminalAsync(full)).Jobs[0].Id);
        await api.Grains.GetBadgeDispatcherGrain().WakeAsync();
        await WaitForBadgeAsync(full, waiting);
    }

    [Fact]
    public async Task Reprint_RepeatedWithOneRequestId_PrintsOneMoreBadge()
    {
        await using var kiosk = await ConnectKioskAsync();
        var ticket = await CheckInNewAttendeeAsync(_door);
        await WaitForJobAsync(kiosk);
        var requestId = Guid.NewGuid();

        var first = await TallyCampaign.ReadDataAsync(await ReprintAsync(_door.Reader, ticket, requestId));
        var second = await TallyCampaign.ReadDataAsync(await ReprintAsync(_door.Reader, ticket, requestId));

        Assert.Equal((string?)first["jobId"], (string?)second["jobId"]);
        Assert.Equal((string?)first["jobId"], (await WaitForJobAsync(kiosk)).GetProperty("id").GetString());
        Assert.Equal(2, (await GetTerminalAsync(_terminal.Id)).Jobs.Length);
    }

    [Fact]
    public async Task Reprint_ThatCannotBePrinted_SaysWhy()
    {
        var ticket = await CheckInNewAttendeeAsync(_door);
        using var otherCampaign = await api.NewCampaignAsync();
        var foreign = await otherCampaign.NewCertificateAsync();
        await (await TestDoor.CreateAsync(otherCampaign)).AskAsync(foreign);

        await AssertRefusedAsync(await _campaign.NewReaderAsync(), ticket, "badge_printer_none");
        await AssertRefusedAsync(_door.Reader, await _campaign.NewCertificateAsync(), "not_checked_in");
        await AssertRefusedAsync(_door.Reader, foreign, "not_checked_in");
        await AssertRefusedAsync(_door.Reader, ticket, "terminal_offline");

        await using var kiosk = await ConnectKioskAsync();
        var id = (await WaitForJobAsync(kiosk)).GetProperty("id").GetString()!;
        await kiosk.InvokeAsync("Acknowledge", Cancellation, id);
        var report = new
        {
            id,
            state = "stopped",
            reason = "paper-out",
        };
        await kiosk.InvokeAsync("Progress", Cancellation, report);
        await AssertRefusedAsync(_door.Reader, ticket, "printer_out_of_paper");

        async Task AssertRefusedAsync(string reader, string certificate, string code) =>
            await TallyCampaign.AssertErrorAsync(
                await ReprintAsync(reader, certificate, Guid.NewGuid()),
                HttpStatusCode.Conflict,
                code
            );
    }

    [Fact]
    public async Task Reprint_TooOften_IsRateLimited()
    {
        await using var kiosk = await ConnectKioskAsync();
        var ticket = await CheckInNewAttendeeAsync(_door);
        await WaitForJobAsync(kiosk);

        // The count decays while the requests are sent, so the limit is reached a little later than its value.
        var status = HttpStatusCode.OK;
        for (var count = 0; status == HttpStatusCode.OK && count < 2 * BadgeRequestQueue.MaxRequests; count++)
        {
            using var response = await ReprintAsync(_door.Reader, ticket, Guid.NewGuid());
            status = response.StatusCode;
        }

        Assert.Equal(HttpStatusCode.TooManyRequests, status);
    }

    [Fact]
    public async Task Print_ByStaffBeforeTheCheckIn_ReplacesTheAutomaticBadge()
    {
        await using var kiosk = await ConnectKioskAsync();
        await Eventually.TrueAsync(async () => (await GetTerminalAsync(_terminal.Id)).IsConnected);
        var ticket = await _campaign.NewCertificateAsync();

        var printed = (Guid)(await PostAsync($"certificates/{ticket}/badge", new { }))["jobId"]!;
        await _door.AskAsync(ticket);

        var next = await CheckInNewAttendeeAsync(_door);
        var jobs = await WaitForBadgeAsync(_terminal.Id, next);
        Assert.Equal(2, jobs.Count);
        Assert.Contains(printed, jobs);
    }

    [Fact]
    public async Task Coordinator_WithoutAPrintingRight_CanUseAndEndAPairing_ButNoOtherTerminal()
    {
        using var coordinator = await api.CreateLimitedClientAsync(_campaign.Slug, "tally.read", "tally.write");
        var body = new { terminalId = (await CreateTerminalAsync()).Id };
        var pairing = $"{CampaignPath}/readers/{_door.Reader}/badge-printer";
        var badge = $"{CampaignPath}/certificates/{await _campaign.NewCertificateAsync()}/badge";

        using var paired = await coordinator.PutAsJsonAsync(pairing, body, Cancellation);
        using var printed = await coordinator.PostAsJsonAsync(badge, body, Cancellation);
        using var ended = await coordinator.DeleteAsync(pairing, Cancellation);

        Assert.Equal(HttpStatusCode.Forbidden, paired.StatusCode);
        await printed.ShouldBeProblemAsync(HttpStatusCode.Conflict, "badge_printer_none");
        Assert.Equal(HttpStatusCode.NoContent, ended.StatusCode);
        Assert.False(await PrintsBadgesAsync(_door));
    }

    [Fact]
    public async Task Pair_Twice_CreatesThenReplacesThePairingAtAPublicLocation()
    {
        var staff = _campaign.StaffClient;
        var path = $"{CampaignPath}/readers/{_door.Reader}/badge-printer";
        var body = new { terminalId = _terminal.Id, format = "roll" };
        using var ended = await staff.DeleteAsync(path, Cancellation);
        using var missing = await staff.GetAsync(path, Cancellation);

        using var created = await staff.PutAsJsonAsync(path, body, Cancellation);
        using var replaced = await staff.PutAsJsonAsync(path, body with { format = "a6" }, Cancellation);

        await missing.ShouldBeProblemAsync(HttpStatusCode.NotFound, "not_found");
        Assert.Equal((HttpStatusCode.Created, HttpStatusCode.OK), (created.StatusCode, replaced.StatusCode));
        var location = created.Headers.Location!.OriginalString;
        Assert.DoesNotContain(_door.Reader, location, StringComparison.Ordinal);
        Assert.Equal("a6", (string?)(await staff.GetFromJsonAsync<JsonNode>(location, Cancellation))!["format"]);
    }

    [Theory]
    [InlineData("unknown", null)]
    [InlineData(null, "l7160")]
    public async Task Pair_WithAnUnknownTerminalOrASheetFormat_IsRejected(string? terminal, string? format)
    {
        using var response = await _campaign.StaffClient.PutAsJsonAsync(
            $"{CampaignPath}/readers/{_door.Reader}/badge-printer",
            new { terminalId = terminal ?? _terminal.Id, format },
            Cancellation
        );

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
    }

    [Fact]
    public async Task Pairing_SurvivesANewReaderLink_AndEndsWithTheTerminal()
    {
        var link = await PostAsync($"readers/{_door.Reader}/replace", new { });
        var replacement = new TestDoor(_campaign, ((string)link["url"]!).Split('/')[^1]);

        Assert.True(await PrintsBadgesAsync(replacement));
        var listed = Assert.Single((await _campaign.GetAsync("/badge-printers"))["items"]!.AsArray())!;
        Assert.Equal((string?)link["id"], (string?)listed["readerId"]);
        Assert.Equal("offline", (string?)listed["status"]);

        var terminalPath = $"/api/print/terminals/{_terminal.Id}";
        using var removed = await _campaign.StaffClient.DeleteAsync(terminalPath, Cancellation);

        Assert.False(await PrintsBadgesAsync(replacement));
        Assert.Empty((await _campaign.GetAsync("/badge-printers"))["items"]!.AsArray());
    }

    private static Guid GetJobId(string ticket) => BadgeJob.GetId(Guid.Parse(ticket), request: null);

    private static async Task<bool> PrintsBadgesAsync(TestDoor door) =>
        (bool)(await door.GetAsync("configuration"))["reader"]!["printsBadges"]!;

    private static async Task AssertNotFoundAsync(HttpClient client, string url)
    {
        using var response = await client.GetAsync(url, Cancellation);
        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
    }

    private static async Task<JsonElement> WaitForJobAsync(HubClient kiosk)
    {
        while (true)
        {
            var message = await kiosk.Events.ReadAsync(Cancellation).AsTask().WaitAsync(Poll.Timeout, Cancellation);
            if (message.Method == "Job")
            {
                return message.Argument;
            }
        }
    }

    /// <summary>
    /// Asserts that the terminal got exactly these tickets' badges. Badges are queued in the order of the log, so the
    /// badge of one more check-in shows that all earlier scans have been handled.
    /// </summary>
    private async Task AssertBadgesAsync(params string[] tickets)
    {
        var last = await CheckInNewAttendeeAsync(_door);
        var jobs = await WaitForBadgeAsync(_terminal.Id, last);
        Assert.Equal(tickets.Append(last).Select(GetJobId).Order(), jobs.Order());
    }

    /// <returns>The IDs of all of the terminal's jobs.</returns>
    private async Task<List<Guid>> WaitForBadgeAsync(string terminal, string ticket)
    {
        await Eventually.TrueAsync(async () =>
            await api.Grains.GetTerminalGrain(terminal).GetJobAsync(GetJobId(ticket)) is not null
        );
        return [.. (await GetTerminalAsync(terminal)).Jobs.Select(job => job.Id)];
    }

    private Task<TerminalInfo> GetTerminalAsync(string terminal) => api.Grains.GetTerminalGrain(terminal).GetAsync();

    private async Task SwitchPrintingAsync(bool isEnabled)
    {
        using var admin = api.CreateClientWithToken();
        var body = new { enabled = isEnabled };
        using var response = await admin.PutAsJsonAsync("/api/organisation/modules/printing", body, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    private async Task RestartGrainsAsync()
    {
        await api.Grains.GetGrain<IManagementGrain>(0).ForceActivationCollection(TimeSpan.Zero);
        await api.Grains.GetBadgeDispatcherGrain().WakeAsync();
    }

    private async Task<string> CheckInNewAttendeeAsync(TestDoor door)
    {
        var ticket = await _campaign.NewCertificateAsync();
        Assert.Equal("admitted", await door.AskAsync(ticket));
        return ticket;
    }

    private async Task<(string Id, string Token)> CreateTerminalAsync()
    {
        var body = new { name = "Hall" };
        using var response = await _campaign.StaffClient.PostAsJsonAsync("/api/print/terminals", body, Cancellation);
        var terminal = await response.ReadJsonAsync();
        return ((string)terminal["id"]!, (string)terminal["token"]!);
    }

    private async Task<TestDoor> CreatePairedDoorAsync(string terminal, string zone = "main")
    {
        var door = await TestDoor.CreateAsync(_campaign, zone);
        await PairAsync(door.Reader, terminal);
        return door;
    }

    private Task PairAsync(string reader, string terminalId) =>
        _campaign.PutAsync($"/readers/{reader}/badge-printer", new { terminalId });

    private async Task<HubClient> ConnectKioskAsync() =>
        await HubClient.ConnectAsync(
            new Uri($"http://localhost/hubs/terminals?access_token={_terminal.Token}"),
            Cancellation,
            api.Server.CreateWebSocketClient().ConnectAsync
        );

    private Task<HttpResponseMessage> ReprintAsync(string reader, string certificate, Guid requestId) =>
        _campaign.AnonymousClient.PostAsJsonAsync(
            $"/pointage/badge?uuid={reader}",
            new { certificate, requestId },
            Cancellation
        );

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await _campaign.StaffClient.PostAsJsonAsync($"{CampaignPath}/{path}", body, Cancellation);
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }
}
