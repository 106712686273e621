using Microsoft.AspNetCore.SignalR;

namespace Actors.Printing.Tests.Api;

/// <summary>A test that counts the sheets or files of all guests, or needs other settings, has its own API.</summary>
public sealed class GuestPrintingTests(PrintApi api) : IClassFixture<PrintApi>
{
    private const string SwitchedOff = "Guest printing is switched off. Ask a member of staff.";
    private const string NotAMember = "User is not found in trade union list";
    private const string LimitExceeded = "This print exceeds the daily sheet limit for guests";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Register_WithoutAMember_IsAcceptedOnlyWhileGuestPrintingIsOn()
    {
        await using var own = await PrintApi.StartAsync();
        var (_, token) = await own.NewTerminalAsync();
        using var guest = new Guest(own.BaseAddress);
        using var byDefault = await guest.RegisterAsync();
        await PrintApi.AssertErrorAsync(byDefault, HttpStatusCode.Forbidden, SwitchedOff);

        await SetUpGuestsAsync(own, isEnabled: true);
        var pin = await guest.NewFileAsync(pages: 1);
        var (file, _) = await own.DownloadFileAsync(pin);
        Assert.True((DateTimeOffset)file["expiresAt"]! <= TimeProvider.System.GetUtcNow().AddHours(25));
        var stranger = new
        {
            surname = "Unknown",
            number = "1",
            filename = "a.pdf",
        };
        using var wrongMember = await guest.Client.PostAsJsonAsync("/print/file", stranger, Cancellation);
        await PrintApi.AssertErrorAsync(wrongMember, HttpStatusCode.Forbidden, NotAMember);
        var withoutOwner = new { filename = "a.pdf" };
        using var withoutKey = await own.AnonymousClient.PostAsJsonAsync("/print/file", withoutOwner, Cancellation);
        await PrintApi.AssertErrorAsync(withoutKey, HttpStatusCode.Forbidden);

        await SetUpGuestsAsync(own, isEnabled: false);
        using var switchedOff = await guest.RegisterAsync();
        await PrintApi.AssertErrorAsync(switchedOff, HttpStatusCode.Forbidden, SwitchedOff);
        using var printApiClient = await own.AnonymousClient.PostAsJsonAsync("/print/file", withoutOwner, Cancellation);
        await PrintApi.AssertErrorAsync(printApiClient, HttpStatusCode.Forbidden, NotAMember);
        Assert.Equal("guest-printing-off", (string?)(await own.DownloadFileAsync(pin)).File["allowance"]!["refusal"]);
        using var earlierFile = await own.EnterPinAtTerminalAsync(token, pin);
        await PrintApi.AssertErrorAsync(earlierFile, HttpStatusCode.Forbidden, SwitchedOff);
    }

    [Theory]
    [InlineData(null, "cancelled")]
    [InlineData("stopped", "cancelled")]
    [InlineData("printing", "printing")]
    public async Task SwitchOff_CancelsTheJobsThatAreWaitingOrPaused(string? reported, string expected)
    {
        await SetUpGuestsAsync(api, isEnabled: true);
        using var guest = new Guest(api.BaseAddress);
        var pin = await guest.NewFileAsync(pages: 2);
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var job = (string)(await kiosk.PrintAsync(pin))["id"]!;
        if (reported is not null)
        {
            await kiosk.AcknowledgeAsync(job);
            await kiosk.ReportProgressAsync(job, reported, sheet: 1);
        }

        await SetUpGuestsAsync(api, isEnabled: false);

        var shown = (await api.DownloadFileAsync(pin)).File["job"]!;
        Assert.Equal(expected, (string?)shown["state"]);
        Assert.Equal(expected is "cancelled" ? "guest-printing-off" : null, (string?)shown["reason"]);
    }

    [Fact]
    public async Task Print_AtAKioskAfterGuestPrintingWasSwitchedOff_IsRefusedWithoutNamingALimit()
    {
        await SetUpGuestsAsync(api, isEnabled: true);
        var (_, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);
        using var guest = new Guest(api.BaseAddress);
        var pin = await guest.NewFileAsync(pages: 1);
        await SetUpGuestsAsync(api, isEnabled: false);

        var refused = await Assert.ThrowsAsync<HubException>(() => kiosk.PrintAsync(pin));

        Assert.Equal($"guest_printing_off: {SwitchedOff}", refused.Message);
    }

    [Fact]
    public async Task Print_BeyondTheDailyLimits_IsRefusedEvenWithANewFileOrDevice()
    {
        await using var own = await PrintApi.StartAsync();
        await SetUpGuestsAsync(own, isEnabled: true);
        var (_, token) = await own.NewTerminalAsync();
        using var first = new Guest(own.BaseAddress);
        using var second = new Guest(own.BaseAddress);
        var pin = await first.NewFileAsync(pages: 5);
        Assert.Equal(HttpStatusCode.OK, await PrintAsync(pin));
        Assert.Equal(HttpStatusCode.OK, await first.SendAsync(HttpMethod.Delete, $"/print/file/{pin}"));

        Assert.Equal(HttpStatusCode.Forbidden, await PrintAsync(await first.NewFileAsync(pages: 1)));

        // The two devices share an address, which has three sheets left.
        Assert.Equal(HttpStatusCode.Forbidden, await PrintAsync(await second.NewFileAsync(pages: 4)));
        Assert.Equal(HttpStatusCode.OK, await PrintAsync(await second.NewFileAsync(pages: 3)));
        Assert.Equal(HttpStatusCode.OK, await PrintAsync(await own.NewFileAsync(pages: 9)));
        var status = await GetStatusAsync(own);
        Assert.Equal((8, 2), ((int)status["printed"]!, (int)status["devices"]!));

        async Task<HttpStatusCode> PrintAsync(string typed)
        {
            using var response = await own.EnterPinAtTerminalAsync(token, typed);
            return response.StatusCode;
        }
    }

    [Fact]
    public async Task Print_AgainAtOnceWithMoreCopies_CountsAgainstTheDailyLimit()
    {
        await SetUpGuestsAsync(api, isEnabled: true);
        var (_, token) = await api.NewTerminalAsync();
        using var guest = new Guest(api.BaseAddress);
        var pin = await guest.NewFileAsync(pages: 1);
        using var first = await api.EnterPinAtTerminalAsync(token, pin);
        first.EnsureSuccessStatusCode();
        var change = new { options = new { copies = 20 } };
        using var changed = await guest.Client.PatchAsJsonAsync($"/print/file/{pin}", change, Cancellation);
        changed.EnsureSuccessStatusCode();

        using var second = await api.EnterPinAtTerminalAsync(token, pin);

        await PrintApi.AssertErrorAsync(second, HttpStatusCode.Forbidden, LimitExceeded);
    }

    [Fact]
    public async Task Sheets_ThatDidNotComeOutOrThatStaffRefund_CanBePrintedAgain()
    {
        await using var own = await PrintApi.StartAsync();
        await SetUpGuestsAsync(own, isEnabled: true);
        var (_, token) = await own.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(own.BaseAddress, token);
        using var guest = new Guest(own.BaseAddress);
        var pin = await guest.NewFileAsync(pages: 4);
        var job = (string)(await kiosk.PrintAsync(pin))["id"]!;
        await using var other = await KioskPage.OpenAsync(own.BaseAddress, (await own.NewTerminalAsync()).Token);
        Assert.True(await kiosk.AcknowledgeAsync(job));
        await AssertRefusedAsync(left: 1);

        await kiosk.ReportFailureAsync(job, "aborted", printed: 2);
        await AssertRefusedAsync(left: 3);
        var (failed, _) = await own.DownloadFileAsync(pin);
        Assert.Equal((5, 3), ((int)failed["allowance"]!["limit"]!, (int)failed["allowance"]!["left"]!));

        var files = await own.AdminClient.GetFromJsonAsync<JsonNode>("/api/print/desk/files", Cancellation);
        var file = files!["items"]![0]!;
        Assert.True((bool)file["isGuest"]!);
        var refund = $"/api/print/desk/files/{file["id"]}/refunds/{file["charges"]![0]!["id"]}";
        using var refunded = await own.AdminClient.PutAsync(refund.ToUri(), content: null, Cancellation);
        refunded.EnsureSuccessStatusCode();
        await kiosk.PrintAsync(pin);
        var status = await GetStatusAsync(own);
        Assert.Equal((0, 4), ((int)status["printed"]!, (int)status["held"]!));

        async Task AssertRefusedAsync(int left)
        {
            var refused = await Assert.ThrowsAsync<HubException>(() => other.PrintAsync(pin));
            Assert.Equal($"guest_quota_exceeded: {LimitExceeded}, {left} are left", refused.Message);
        }
    }

    [Fact]
    public async Task File_OfAGuest_CanBeChangedOnlyFromItsDevice()
    {
        await SetUpGuestsAsync(api, isEnabled: true);
        using var owner = new Guest(api.BaseAddress);
        using var other = new Guest(api.BaseAddress);
        var pin = await owner.NewFileAsync(pages: 2);
        var path = $"/print/file/{pin}";
        var asMember = $"{path}?surname={PrintFixture.Surname}&number={PrintFixture.UnionNumber}";

        Assert.Equal(HttpStatusCode.Forbidden, await other.SendAsync(HttpMethod.Patch, path));
        Assert.Equal(HttpStatusCode.Forbidden, await other.SendAsync(HttpMethod.Post, path));
        Assert.Equal(HttpStatusCode.Forbidden, await other.SendAsync(HttpMethod.Delete, asMember));
        Assert.Equal(HttpStatusCode.Forbidden, await other.SendAsync(HttpMethod.Delete, $"/api/print/files/{pin}/job"));
        var ofMember = $"/print/file/{await api.NewFileAsync()}";
        Assert.Equal(HttpStatusCode.Forbidden, await owner.SendAsync(HttpMethod.Delete, ofMember));

        Assert.Equal(HttpStatusCode.OK, await owner.SendAsync(HttpMethod.Patch, path));
        Assert.Equal(HttpStatusCode.OK, await owner.SendAsync(HttpMethod.Delete, path));
    }

    [Fact]
    public async Task Guest_WhileStrangersGuessPins_NeedsNoSurname()
    {
        await using var own = await PrintApi.StartAsync("--Print:TotalPinMisses=1");
        await SetUpGuestsAsync(own, isEnabled: true);
        var (_, token) = await own.NewTerminalAsync();
        await using var terminal = await WindowsTerminal.ConnectAsync(own.BaseAddress, token, Cancellation);
        var code = (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!;
        using var guest = new Guest(own.BaseAddress);
        using var stranger = new Guest(own.BaseAddress);
        await Poll.UntilAsync(
            async () =>
                await stranger.SendAsync(HttpMethod.Patch, "/print/file/NOSUCH") is HttpStatusCode.TooManyRequests,
            Cancellation
        );

        var job = new { qr_token = code, files = new[] { await guest.NewFileAsync(pages: 1) } };
        using var printed = await guest.Client.PostAsJsonAsync("/print/qr", job, Cancellation);

        Assert.Equal(HttpStatusCode.OK, printed.StatusCode);
    }

    [Fact]
    public async Task Register_AfterManyDeletedFiles_IsRefusedAndLeavesNoRecordOrPin()
    {
        await using var own = await PrintApi.StartAsync();
        await SetUpGuestsAsync(own, isEnabled: true);
        using var guest = new Guest(own.BaseAddress);
        var store = own.Server.Services.GetRequiredService<GuestStore>();
        var file = await RegisterEmptyFileAsync(own, guest);
        var record = Assert.Single(await store.ListFilesAsync([file.Id], Cancellation));
        for (var count = 1; count < 200; count++)
        {
            await store.AddFileAsync(record with { File = Guid.NewGuid() }, Cancellation);
        }

        using var refused = await guest.RegisterAsync();

        await PrintApi.AssertErrorAsync(refused, HttpStatusCode.RequestEntityTooLarge);
        Assert.Equal(200, Assert.Single(await store.CountRecordsAsync(Cancellation)).Amount);
        var expiries = own.Server.Services.GetRequiredService<FileExpiryStore>();
        Assert.Equal(file.Pin, Assert.Single(await expiries.ListPinsMissingFromFileListAsync(Cancellation)));
    }

    [Fact]
    public async Task Upload_ToAFileThatStoppedCounting_IsRefusedAtTheFileLimit()
    {
        await SetUpGuestsAsync(api, isEnabled: true);
        using var guest = new Guest(api.Server.CreateClientFromIpAddress("192.0.2.7"));
        var early = await RegisterEmptyFileAsync(api, guest);

        // This has the same effect as leaving the file empty for 15 minutes.
        await api.Server.Services.GetRequiredService<StorageUsageStore>().RemoveAsync(early.Id, Cancellation);
        for (var count = 1; count < 20; count++)
        {
            await RegisterEmptyFileAsync(api, guest);
        }

        await guest.NewFileAsync(pages: 1);
        using var content = new ByteArrayContent(PdfBuilder.WithPageCount(1));

        using var late = await guest.Client.PutAsync($"/api/print/files/{early.Pin}/document", content, Cancellation);

        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, late.StatusCode);
    }

    private static async Task<PrintFileInfo> RegisterEmptyFileAsync(PrintApi host, Guest guest)
    {
        using var registered = await guest.RegisterAsync();
        var pin = (string)(await registered.ReadJsonAsync())["pin"]!;
        return (await host.Server.Services.GetRequiredService<IGrainFactory>().GetPrintFileGrain(pin).GetAsync())!;
    }

    [Theory]
    [InlineData(true, 20)]
    [InlineData(false, 2)]
    public async Task Register_FromManyNetworksOfOneSite_CountsThemAsOneAddress(bool isGuest, int limit)
    {
        await using var own = await PrintApi.StartAsync(isGuest ? [] : [$"--Print:AddressFiles={limit}"]);
        await SetUpGuestsAsync(own, isEnabled: true);
        for (var i = 0; i < limit; i++)
        {
            Assert.True(await TryRegisterAsync($"2001:db8:1:{i:x}00::1"));
        }

        Assert.False(await TryRegisterAsync("2001:db8:1:ff00::1"));
        Assert.True(await TryRegisterAsync("2001:db8:2::1"));

        async Task<bool> TryRegisterAsync(string address)
        {
            using var client = own.Server.CreateClientFromIpAddress(address);
            client.DefaultRequestHeaders.Add("X-Guest-Key", Guid.NewGuid().ToString("N"));
            var body = new
            {
                filename = "a.pdf",
                surname = isGuest ? null : PrintApi.Surname,
                number = isGuest ? null : PrintApi.UnionNumber,
            };
            using var response = await client.PostAsJsonAsync("/print/file", body, Cancellation);
            return response.IsSuccessStatusCode;
        }
    }

    private static async Task SetUpGuestsAsync(PrintApi host, bool isEnabled)
    {
        var settings = new GuestSettings(isEnabled, SheetsPerDevice: 5, SheetsPerAddress: 8, SheetsInTotal: 100);
        using var saved = await host.AdminClient.PutAsJsonAsync("/api/print/guests", settings, Cancellation);
        saved.EnsureSuccessStatusCode();
    }

    private static async Task<JsonNode> GetStatusAsync(PrintApi host) =>
        (await host.AdminClient.GetFromJsonAsync<JsonNode>("/api/print/guests", Cancellation))!;
}
