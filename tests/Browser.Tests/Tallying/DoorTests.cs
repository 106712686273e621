using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests the reader page with misconfigured phones, hand scanners and unreliable networks.</summary>
public sealed class DoorTests : IAsyncLifetime
{
    private ApiServer _api = null!;
    private CampaignClient _door = null!;
    private Phone _phone = null!;
    private ReaderPage _reader = null!;
    private Uri _address = null!;

    public DoorTests() => Phone.RequireChromium();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private IPage Page => _phone.Page;

    public async ValueTask InitializeAsync()
    {
        _api = await SharedServer.GetAsync();
        _door = await _api.CreateCampaignAsync();
        _address = await _door.AddReaderAsync("Porte nord", Cancel, direction: "both");
        _phone = await Phone.CreateAsync();
        _reader = new ReaderPage(_phone);
    }

    public ValueTask DisposeAsync()
    {
        _door.Dispose();
        return _phone.DisposeAsync();
    }

    [Fact]
    public async Task SiteDataBlocked_StillScansAndShowsAWarning()
    {
        var (_, ada) = await _door.AddCertificateAsync("Ada Lovelace", Cancel);
        var (_, grace) = await _door.AddCertificateAsync("Grace Hopper", Cancel);
        await _phone.BlockSiteDataAsync();
        await _phone.OpenAsync(cameras: 0);
        await _reader.OpenAsync(_address);
        await _reader.ExpectTextAsync("#notices", "bloque les données du site");
        await _reader.ScanAsync(ada, "first");
        await _reader.ScanAsync(ada, "seen");

        await _phone.Browser.SetOfflineAsync(true);
        await _reader.ScanAsync(grace, "first");
        await _reader.ExpectTextAsync("#notices", "Gardez cette page ouverte");
        await _reader.SaveScreenshotAsync("site-data-blocked");
        await ReconnectAsync();
        Assert.Equal(2, (await _door.ReadEventsAsync(Cancel)).Count);
    }

    [Fact]
    public async Task PhoneClock_ChangedWhileThePageIsOpen_ValidCertificatesAreStillAccepted()
    {
        await _phone.OpenAsync(cameras: 0);
        await Page.AddInitScriptAsync(
            "{ const now = Date.now; self.hoursOff = -3; Date.now = () => now() + hoursOff * 3_600_000; }"
        );
        await _reader.OpenAsync(_address);
        await ScanAtAsync(0, 5, -3);
        await _phone.Browser.SetOfflineAsync(true);
        await ScanAtAsync(-3, 0, -2);
        await ReconnectAsync();

        var log = await _door.ReadEventsAsync(Cancel);
        Assert.Equal(Enumerable.Repeat("first", 6), log.Select(row => row.GetProperty("outcome").GetString()));

        async Task ScanAtAsync(params int[] hoursOff)
        {
            foreach (var hours in hoursOff)
            {
                var (_, code) = await _door.AddCertificateAsync(
                    "Ada Lovelace",
                    Cancel,
                    validAround: TimeSpan.FromHours(1)
                );
                await Page.EvaluateAsync("hours => self.hoursOff = hours", hours);
                await _reader.ScanAsync(code, "first");
            }
        }
    }

    [Fact]
    public async Task PhoneClock_CorrectedWhileThePageIsClosed_UnsentScansKeepTheirTime()
    {
        var (_, code) = await _door.AddCertificateAsync("Ada Lovelace", Cancel, validAround: TimeSpan.FromHours(1));
        await _phone.OpenAsync(cameras: 0);
        await Page.AddInitScriptAsync(
            "if (!sessionStorage.corrected) { const now = Date.now; Date.now = () => now() - 3 * 3_600_000; }"
        );
        // Cut the network with a TCP proxy. The browser's offline mode would not block the service worker's requests or
        // a WebSocket that is still connecting.
        using var network = TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, _address.Port));
        var address = new UriBuilder(_address) { Port = network.Endpoint.Port }.Uri;
        await _reader.OpenAsync(address);
        await _reader.WaitUntilInstalledAsync();
        await _reader.WaitUntilSynchronisedAsync();
        network.Refuse();
        await _reader.ScanAsync(code, "first");
        await Page.EvaluateAsync("sessionStorage.corrected = true");
        await Page.GotoAsync("about:blank");
        Assert.Empty(await _door.ReadEventsAsync(Cancel));

        network.Heal();
        await _reader.OpenAsync(address);
        await ReconnectAsync();

        var scan = Assert.Single(await _door.ReadEventsAsync(Cancel));
        Assert.Equal(
            TimeProvider.System.GetUtcNow(),
            scan.GetProperty("readerTime").GetDateTimeOffset(),
            TimeSpan.FromHours(1)
        );
    }

    [Fact]
    public async Task HandScanner_AtAReaderThatHasExpired_RecordsNothing()
    {
        var (_, code) = await _door.AddCertificateAsync("Ada Lovelace", Cancel);
        await _phone.OpenAsync(cameras: 0);
        await _reader.OpenAsync(_address);
        await EndAtAsync("2020-01-01");
        await Expect(Page.Locator("#app")).ToBeHiddenAsync();

        await _reader.ScanWithHandScannerAsync(code);

        await EndAtAsync("2200-01-01");
        await _reader.OpenAsync(_address);
        await _reader.ScanAsync(code, "first");

        async Task EndAtAsync(string day)
        {
            using var staff = _api.CreateClient();
            var route = _address.AbsolutePath.Replace("open-reader", "save-reader", StringComparison.Ordinal);
            using var saved = await staff.PostAsJsonAsync(
                route,
                new
                {
                    name = "Porte nord",
                    enable_tallying = true,
                    validity_end = day,
                },
                Cancel
            );
            saved.EnsureSuccessStatusCode();
        }
    }

    [Fact]
    public async Task HandScanner_WithAGermanLayoutAndAPause_IsReadWithoutChangingTheFocusedField()
    {
        var code = "";
        while (!code.Contains('+', StringComparison.Ordinal))
        {
            (_, code) = await _door.AddCertificateAsync("Ada Lovelace", Cancel);
        }

        await _phone.OpenAsync(cameras: 0);
        await _reader.OpenAsync(_address);
        await Page.Locator("#tab-search").ClickAsync();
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

        await _reader.ExpectResultAsync("first");
        await Expect(Page.Locator("#search")).ToHaveValueAsync("ada");
        await Page.EvaluateAsync("document.getElementById('answer').close()");
        await _reader.ExpectTextAsync("#search-results", "Ada Lovelace");
        await Page.CheckAppearanceAsync("reader-search");
        await Page.Locator("#counter").ClickAsync();
        await _reader.ExpectTextAsync("#counter-readers", "Aucun autre lecteur");
        await Page.CheckAppearanceAsync("reader-counter");
    }

    [Fact]
    public async Task SlowNetwork_ShowsLoadingText_AndLoadsTheDecoderInParallelWithTheConfiguration()
    {
        await _phone.OpenAsync(cameras: 0);
        var script = new TaskCompletionSource<IRoute>(TaskCreationOptions.RunContinuationsAsynchronously);
        await Page.RouteAsync("**/assets/reader-*.js", route => script.TrySetResult(route));
        await Page.RouteAsync("**/pointage/configuration*", _ => { });
        await Page.GotoAsync(_address.ToString(), new() { WaitUntil = WaitUntilState.Commit });

        await Expect(Page.GetByText("Opening the scanner")).ToBeVisibleAsync();
        await Expect(Page.Locator("button:visible")).ToHaveCountAsync(0);
        await Page.RunAndWaitForRequestAsync(async () => await (await script.Task).ContinueAsync(), "**/*.wasm");
    }

    [Fact]
    public async Task Offline_KeepsCounting_AndUndoResolvesAConflict_AtEveryScreenSize()
    {
        await _door.SetCapacityAsync(800, Cancel);
        var (_, ada) = await _door.AddCertificateAsync("Ada Lovelace", Cancel);
        var (certificate, grace) = await _door.AddCertificateAsync("Grace Hopper", Cancel);
        CameraVideo.Write(_phone.VideoPath, new CameraScene(null, 1));
        await _phone.OpenAsync();
        await _reader.OpenAsync(_address);
        await _reader.ScanAsync(ada, "first");
        await _reader.ExpectTextAsync("#counter", "Présents\u00a0: 1 sur 800");

        await _phone.Browser.SetOfflineAsync(true);
        await _reader.ExpectTextAsync("#counter", "environ 1 sur 800 (autres portes");
        await Page.Locator("#direction-exit").ClickAsync();
        await _reader.ScanAsync(ada, "left");
        await _reader.ScanAsync(ada, "left");
        await _reader.ExpectTextAsync("#counter", "environ 0 sur");
        await Page.Locator("#direction-entry").ClickAsync();
        await _reader.ScanAsync(ada, "first");
        await _reader.ExpectTextAsync("#answer-word", "Retour validé");
        await _reader.ScanAsync(grace, "first");
        await _reader.ExpectTextAsync("#counter", "environ 2 sur");
        await Page.CheckAppearanceAsync("reader-offline");
        foreach (var (width, height) in ((int, int)[])[(320, 568), (568, 320), (740, 360), (360, 740)])
        {
            await Page.SetViewportSizeAsync(width, height);
            await _reader.SaveScreenshotAsync($"camera-{width}x{height}");
            var camera = (await Page.Locator("#video").BoundingBoxAsync())!;
            Assert.True(
                Math.Min(camera.Width, camera.Height) >= 240,
                $"{camera.Width}x{camera.Height} of {width}x{height}"
            );
            await Expect(Page.Locator("#tab-search")).ToBeInViewportAsync();
            await Expect(Page.Locator("#direction")).ToBeInViewportAsync();
        }

        await _reader.StopCameraAsync();
        await ScanAtAnotherDoorAsync(certificate);
        await ReconnectAsync();
        await _reader.ExpectTextAsync("#notices", "utilisé deux fois");
        await Page.Locator("#last-scan-undo").ClickAsync();
        await Expect(_reader.ReviewButton).Not.ToBeVisibleAsync();
        await Expect(Page.Locator("#notices")).Not.ToContainTextAsync("utilisé deux fois");

        await _reader.ScanWithHandScannerAsync(ada);
        await _reader.ExpectResultAsync("seen");
        await Page.CheckAppearanceAsync("reader-answer");
        await _reader.DismissAsync();
        await ScanAtAnotherDoorAsync(certificate);
        await _reader.ReviewButton.ClickAsync();
        await _reader.ExpectTextAsync("#review-list", "Grace Hopper");
        await Page.CheckAppearanceAsync("reader-conflict");
    }

    private async Task ReconnectAsync()
    {
        await _phone.Browser.SetOfflineAsync(false);
        await _reader.ExpectTextAsync("#pending", "Tout est envoyé");
    }

    private async Task ScanAtAnotherDoorAsync(string certificate)
    {
        var other = await _door.AddReaderAsync("Porte sud", Cancel);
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
            Cancel
        );
        response.EnsureSuccessStatusCode();
    }
}
