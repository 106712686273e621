using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests the reader page with misconfigured phones, hand scanners and unreliable networks.</summary>
public sealed class DoorTests : IAsyncLifetime
{
    private ApiServer _api = null!;
    private CampaignClient _campaign = null!;
    private Phone _phone = null!;
    private ReaderPage _readerPage = null!;
    private Uri _readerUrl = null!;

    public DoorTests() => Phone.RequireChromium();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IPage Page => _phone.Page;

    public async ValueTask InitializeAsync()
    {
        _api = await SharedServer.GetAsync();
        _campaign = await _api.CreateCampaignAsync();
        _readerUrl = await _campaign.AddReaderAsync("Porte nord", Cancellation, direction: "both");
        _phone = await Phone.CreateAsync();
        _readerPage = new ReaderPage(_phone);
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return _phone.DisposeAsync();
    }

    [Fact]
    public async Task SiteDataBlocked_StillScansAndShowsAWarning()
    {
        var (_, ada) = await _campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        var (_, grace) = await _campaign.AddCertificateAsync("Grace Hopper", Cancellation);
        await _phone.BlockSiteDataAsync();
        await _phone.OpenAsync(cameras: 0);
        await _readerPage.OpenAsync(_readerUrl);
        await _readerPage.WaitUntilSynchronisedAsync();
        await _readerPage.ExpectTextAsync("#notices", "bloque les données du site");
        await _readerPage.ScanAsync(ada, "admitted");
        await _readerPage.ScanAsync(ada, "duplicate");

        await _phone.Browser.SetOfflineAsync(true);
        await _readerPage.ScanAsync(grace, "admitted");
        await _readerPage.ExpectTextAsync("#notices", "Gardez cette page ouverte");
        await _readerPage.SaveScreenshotAsync("site-data-blocked");
        await ReconnectAsync();
        var log = await _campaign.ReadEventsAsync(Cancellation);
        Assert.Equal(["first", "duplicate", "first"], log.Select(row => row.GetOutcome()));
    }

    [Fact]
    public async Task PhoneClock_ChangedWhileThePageIsOpen_ValidCertificatesAreStillAccepted()
    {
        await _phone.OpenAsync(cameras: 0);
        await Page.AddInitScriptAsync(
            "{ const now = Date.now; self.hoursOff = -3; Date.now = () => now() + hoursOff * 3_600_000; }"
        );
        await _readerPage.OpenAsync(_readerUrl);
        await _readerPage.WaitUntilSynchronisedAsync();
        await ScanWithClockOffsetsAsync(0, 5, -3);
        await _phone.Browser.SetOfflineAsync(true);
        await ScanWithClockOffsetsAsync(-3, 0, -2);
        await ReconnectAsync();

        var log = await _campaign.ReadEventsAsync(Cancellation);
        Assert.Equal(Enumerable.Repeat("first", 6), log.Select(row => row.GetOutcome()));

        async Task ScanWithClockOffsetsAsync(params int[] hoursOff)
        {
            foreach (var hours in hoursOff)
            {
                var (_, code) = await _campaign.AddCertificateAsync(
                    "Ada Lovelace",
                    Cancellation,
                    validAround: TimeSpan.FromHours(1)
                );
                await Page.EvaluateAsync("hours => self.hoursOff = hours", hours);
                await _readerPage.ScanAsync(code, "admitted");
            }
        }
    }

    [Fact]
    public async Task PhoneClock_CorrectedWhileThePageIsClosed_UnsentScansKeepTheirTime()
    {
        var (_, code) = await _campaign.AddCertificateAsync(
            "Ada Lovelace",
            Cancellation,
            validAround: TimeSpan.FromHours(1)
        );
        await _phone.OpenAsync(cameras: 0);
        await Page.AddInitScriptAsync(
            "if (!sessionStorage.corrected) { const now = Date.now; Date.now = () => now() - 3 * 3_600_000; }"
        );
        // Cut the network with a TCP proxy. The browser's offline mode would not block the service worker's requests or
        // a WebSocket that is still connecting.
        using var network = TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, _readerUrl.Port));
        var address = new UriBuilder(_readerUrl) { Port = network.Endpoint.Port }.Uri;
        await _readerPage.OpenAsync(address);
        await _readerPage.WaitForServiceWorkerAsync();
        await _readerPage.WaitUntilSynchronisedAsync();
        network.RefuseConnections();
        await _readerPage.ScanAsync(code, "admitted");
        await Page.EvaluateAsync("sessionStorage.corrected = true");
        await Page.GotoAsync("about:blank");
        Assert.Empty(await _campaign.ReadEventsAsync(Cancellation));

        network.RestoreTraffic();
        await _readerPage.OpenAsync(address);
        await ReconnectAsync();

        // The log may also hold the undo of a question that the page tried to send before it answered by itself.
        var scan = Assert.Single(await _campaign.ReadEventsAsync(Cancellation), row =>
            row.GetProperty("type").GetString() == "seen"
        );
        Assert.Equal(
            TimeProvider.System.GetUtcNow(),
            scan.GetProperty("readerTime").GetDateTimeOffset(),
            TimeSpan.FromHours(1)
        );
    }

    [Fact]
    public async Task PhoneClock_FarAheadWhenReopenedOffline_GivesNoVerdictUntilTheDateIsConfirmed()
    {
        var (_, code) = await _campaign.AddCertificateAsync("Ada Lovelace", Cancellation, TimeSpan.FromHours(1));
        await _phone.OpenAsync(cameras: 0);
        using var network = TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, _readerUrl.Port));
        var address = new UriBuilder(_readerUrl) { Port = network.Endpoint.Port }.Uri;
        await _readerPage.OpenAsync(address);
        await _readerPage.WaitForServiceWorkerAsync();
        await _readerPage.WaitUntilReadyForOfflineUseAsync();

        network.RefuseConnections();
        await Page.AddInitScriptAsync("{ const now = Date.now; Date.now = () => now() + 400 * 86_400_000; }");
        await _readerPage.OpenAsync(address);
        await _readerPage.ExpectTextAsync("#notices", "peut-être déréglée");
        await _readerPage.SaveScreenshotAsync("clock-ahead");
        await _readerPage.ScanWithHandScannerAsync(code);
        await _readerPage.ExpectResultAsync("unchecked");
        await _readerPage.SaveScreenshotAsync("answer-clock-ahead");
        await _readerPage.DismissResultAsync();

        await Page.GetByRole(AriaRole.Button, new() { Name = "La date est correcte" }).ClickAsync();
        await _readerPage.ScanAndExpectRefusalAsync(code, "expiré", "answer-relies-on-clock");
        await _readerPage.ExpectTextAsync("#answer-notes", "dépend de l’horloge");
    }

    [Fact]
    public async Task Storage_FullAtTheFirstVisit_IsReportedUntilThereIsRoom()
    {
        var (_, code) = await _campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        await _phone.OpenAsync(cameras: 0);
        var devTools = await Page.Context.NewCDPSessionAsync(Page);
        await SetQuotaAsync(1);
        await Page.GotoAsync(_readerUrl.ToString());
        await _readerPage.ExpectTextAsync("body", "Le stockage de cet appareil est plein");
        await _readerPage.SaveScreenshotAsync("storage-full");

        await SetQuotaAsync(1 << 30);
        await _readerPage.WaitUntilSynchronisedAsync();
        await Expect(Page.Locator("[data-notice=storage]")).ToBeHiddenAsync();
        await _readerPage.ScanAsync(code, "admitted");

        Task SetQuotaAsync(int bytes) =>
            devTools.SendAsync(
                "Storage.overrideQuotaForOrigin",
                new(StringComparer.Ordinal)
                {
                    ["origin"] = _readerUrl.GetLeftPart(UriPartial.Authority),
                    ["quotaSize"] = bytes,
                }
            );
    }

    [Fact]
    public async Task NewLink_WhileAClosedReaderHasUnsentScans_SaysSoAndSendsThemOnceItIsReopened()
    {
        var (_, code) = await _campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        await _phone.OpenAsync("en-GB", cameras: 0);
        await _readerPage.OpenAsync(_readerUrl);
        await _readerPage.WaitUntilSynchronisedAsync();
        await _phone.Browser.SetOfflineAsync(true);
        await _readerPage.ExpectTextAsync("#link", "Offline");
        await _readerPage.ScanAsync(code, "admitted");
        await _campaign.RevokeReaderAsync(_readerUrl, Cancellation);
        await _phone.Browser.SetOfflineAsync(false);
        await _readerPage.ExpectTextAsync("#opening-text", "reopen this scanner");

        await _readerPage.OpenAsync(await _campaign.AddReaderAsync("Porte sud", Cancellation));
        await _readerPage.WaitUntilReadyForOfflineUseAsync();
        await Expect(Page.Locator("#sync")).ToHaveAttributeAsync("aria-busy", "false");
        await _readerPage.ExpectTextAsync("#notices", "earlier link (“Porte nord”). Ask the organiser to reopen");
        await _readerPage.ExpectTextAsync("#pending", "1 scan to sync");
        await _readerPage.SaveScreenshotAsync("earlier-link");

        using var staff = _api.CreateClient();
        var route = $"/api/campaigns/{_readerUrl.Segments[^3]}readers/{_readerUrl.Segments[^1]}/reopen";
        using var reopened = await staff.PostAsync(new Uri(route, UriKind.Relative), null, Cancellation);
        reopened.EnsureSuccessStatusCode();
        await Expect(Page.Locator("#pending")).ToHaveTextAsync("All scans sent", new() { Timeout = 90_000 });
        Assert.Equal("first", Assert.Single(await _campaign.ReadEventsAsync(Cancellation)).GetOutcome());
    }

    [Fact]
    public async Task HandScanner_AtAReaderThatHasExpired_RecordsNothing()
    {
        var (_, code) = await _campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        await _phone.OpenAsync(cameras: 0);
        await _readerPage.OpenAsync(_readerUrl);
        await SetReaderExpiryAsync("2020-01-01");
        await Expect(Page.Locator("#app")).ToBeHiddenAsync();

        await _readerPage.ScanWithHandScannerAsync(code);

        await SetReaderExpiryAsync("2200-01-01");
        await _readerPage.OpenAsync(_readerUrl);
        await _readerPage.ScanAsync(code, "admitted");

        async Task SetReaderExpiryAsync(string day)
        {
            using var staff = _api.CreateClient();
            var route = _readerUrl.AbsolutePath.Replace("open-reader", "save-reader", StringComparison.Ordinal);
            using var saved = await staff.PostAsJsonAsync(
                route,
                new
                {
                    name = "Porte nord",
                    enable_tallying = true,
                    validity_end = day,
                },
                Cancellation
            );
            saved.EnsureSuccessStatusCode();
        }
    }

    [Fact]
    public async Task HandScanner_WithAGermanLayoutAndDelayedKeys_ScansWithoutTypingIntoTheFocusedField()
    {
        var code = "";
        while (!code.Contains('+', StringComparison.Ordinal))
        {
            (_, code) = await _campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        }

        await _phone.OpenAsync(cameras: 0);
        await _readerPage.OpenAsync(_readerUrl);
        await Page.Locator("#open-search").ClickAsync();
        await Page.Locator("#search").PressSequentiallyAsync("ada");
        await Page.Locator("#search")
            .EvaluateAsync(
                """
                (field, text) => [...text, 'Enter'].forEach((us, i) => {
                  const [key, code] = {
                    '+': ['Dead', 'Equal'], ':': ['Ö', 'Semicolon'], '-': ['ß', 'Minus'], '/': ['-', 'Slash'],
                    '*': ['(', 'Digit8'], Y: ['Z', 'KeyY'], Z: ['Y', 'KeyZ'],
                  }[us] ?? [us, ''];
                  const init = { key, code, shiftKey: '+:*'.includes(us), isComposing: text[i - 1] === '+', cancelable: true };
                  const stroke = new KeyboardEvent('keydown', init);
                  Object.defineProperty(stroke, 'timeStamp', { value: i + (i > 40 ? 70 : 0) });
                  if (field.dispatchEvent(stroke)) field.value += key;
                })
                """,
                code
            );

        await _readerPage.ExpectResultAsync("admitted");
        await Expect(Page.Locator("#search")).ToHaveValueAsync("ada");
        await Page.EvaluateAsync("document.getElementById('answer').close()");
        await _readerPage.ExpectTextAsync("#search-results", "Ada Lovelace");
        await Page.AssertAccessibleAndResponsiveAsync("reader-search");
        await _readerPage.OpenDetailsAsync();
        await Page.AssertAccessibleAndResponsiveAsync("reader-details");
        await Page.Locator("#counter").ClickAsync();
        await _readerPage.ExpectTextAsync("#counter-readers", "Aucun autre lecteur");
        await Page.AssertAccessibleAndResponsiveAsync("reader-counter");
    }

    [Fact]
    public async Task SlowNetwork_ShowsLoadingText_AndLoadsTheDecoderInParallelWithTheConfiguration()
    {
        await _phone.OpenAsync(cameras: 0);
        var script = new TaskCompletionSource<IRoute>(TaskCreationOptions.RunContinuationsAsynchronously);
        await Page.RouteAsync("**/assets/reader-*.js", route => script.TrySetResult(route));
        await Page.RouteAsync("**/pointage/configuration*", _ => { });
        await Page.GotoAsync(_readerUrl.ToString(), new() { WaitUntil = WaitUntilState.Commit });

        await Expect(Page.GetByText("Opening the scanner")).ToBeVisibleAsync();
        await Expect(Page.Locator("button:visible")).ToHaveCountAsync(0);
        await Page.RunAndWaitForRequestAsync(async () => await (await script.Task).ContinueAsync(), "**/*.wasm");
    }

    [Fact]
    public async Task ReaderPage_WhileOffline_CountsOccupancyFitsEveryScreenAndUndoesAConflict()
    {
        await _campaign.SetCapacityAsync(800, Cancellation);
        var (_, ada) = await _campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        var (certificate, grace) = await _campaign.AddCertificateAsync("Grace Hopper", Cancellation);
        CameraVideo.Write(_phone.VideoPath, new CameraScene(null, 1));
        await _phone.OpenAsync();
        await _readerPage.OpenAsync(_readerUrl);
        await _readerPage.WaitUntilSynchronisedAsync();
        await _readerPage.ScanAsync(ada, "admitted");
        await _readerPage.ExpectTextAsync("#counter", "Présents\u00a0: 1 sur 800");

        await _phone.Browser.SetOfflineAsync(true);
        await _readerPage.ExpectTextAsync("#counter", "environ 1 sur 800 (autres portes");
        await Page.Locator("#direction-exit").ClickAsync();
        await _readerPage.ScanAsync(ada, "left");
        await _readerPage.ScanAsync(ada, "refused");
        await _readerPage.ExpectTextAsync("#counter", "environ 0 sur");
        await Page.Locator("#direction-entry").ClickAsync();
        await _readerPage.ScanAsync(ada, "admitted");
        await _readerPage.ExpectTextAsync("#answer-word", "Retour validé");
        await _readerPage.ScanAsync(grace, "admitted");
        await _readerPage.ExpectTextAsync("#counter", "environ 2 sur");
        await Page.AssertAccessibleAndResponsiveAsync("reader-offline");
        foreach (var (width, height) in ((int, int)[])[(320, 568), (568, 320), (740, 360), (360, 740)])
        {
            await Page.SetViewportSizeAsync(width, height);
            await _readerPage.SaveScreenshotAsync($"camera-{width}x{height}");
            var camera = (await Page.Locator("#video").BoundingBoxAsync())!;
            Assert.True(
                Math.Min(camera.Width, camera.Height) >= 240,
                $"{camera.Width}x{camera.Height} of {width}x{height}"
            );
            await Expect(Page.Locator("#open-search")).ToBeInViewportAsync();
            await Expect(Page.Locator("#direction")).ToBeInViewportAsync();
        }

        await _readerPage.StopCameraAsync();
        await ScanAtAnotherDoorAsync(certificate);
        await ReconnectAsync();
        await _readerPage.ExpectTextAsync("#notices", "utilisé deux fois");
        await Page.Locator("#last-scan-undo").ClickAsync();
        await Expect(_readerPage.ReviewButton).Not.ToBeVisibleAsync();
        await Expect(Page.Locator("#notices")).Not.ToContainTextAsync("utilisé deux fois");

        await _readerPage.ScanWithHandScannerAsync(ada);
        await _readerPage.ExpectResultAsync("duplicate");
        await Page.AssertAccessibleAndResponsiveAsync("reader-answer");
        await _readerPage.DismissResultAsync();
        await ScanAtAnotherDoorAsync(certificate);
        await _readerPage.ReviewButton.ClickAsync();
        await _readerPage.ExpectTextAsync("#review-list", "Grace Hopper");
        await Page.AssertAccessibleAndResponsiveAsync("reader-conflict");
    }

    private async Task ReconnectAsync()
    {
        await _phone.Browser.SetOfflineAsync(false);
        await _readerPage.ExpectTextAsync("#pending", "Tout est envoyé");
    }

    private async Task ScanAtAnotherDoorAsync(string certificate)
    {
        var other = await _campaign.AddReaderAsync("Porte sud", Cancellation);
        var scan = new
        {
            certificate,
            @event = Guid.NewGuid(),
            timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds(),
            offline = true,
        };
        using var client = _api.CreateClient();
        using var response = await client.PostAsJsonAsync(
            $"/pointage/?uuid={other.Segments[^1]}",
            new { events = new[] { scan } },
            Cancellation
        );
        response.EnsureSuccessStatusCode();
    }
}
