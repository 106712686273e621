using System.Text.RegularExpressions;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

public sealed partial class KioskPageTests
{
    private static readonly TimeSpan s_waitTimeout = TimeSpan.FromMinutes(4);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Kiosk_PairedByStaff_PrintsByPinOrShowsTheError()
    {
        await using var api = await PrintTestSetup.StartApiAsync("--Print:MonthlySheets", "3");
        using var admin = api.CreateClient();
        var tooLong = await UploadFileAsync(admin, pages: 2, options: new { pages = "2,1,1,2" });
        await using var kiosk = await Phone.CreateAsync();
        await kiosk.BlockSiteDataAsync();
        await kiosk.OpenAsync("en-GB", cameras: 0);
        await kiosk.Page.SetViewportSizeAsync(1280, 800);
        var sheets = await PrintCapture.StartAsync(kiosk.Page);

        await kiosk.Page.GotoAsync(new Uri(api.BaseAddress, "/terminal").ToString());
        await Expect(kiosk.Page.Locator("#pairing-code")).ToHaveTextAsync(PairingCodePattern());
        await kiosk.Page.AssertAccessibleAndResponsiveAsync("kiosk-pairing");
        using var confirmed = await admin.PostAsJsonAsync(
            "/api/print/terminals/pair",
            new { code = await kiosk.Page.Locator("#pairing-code").InnerTextAsync(), name = "Hall" },
            Cancellation
        );
        confirmed.EnsureSuccessStatusCode();

        await Expect(kiosk.Page.Locator("#name")).ToHaveTextAsync("Hall");
        await kiosk.Page.ReloadAsync();
        await Expect(kiosk.Page.Locator("#connection")).ToHaveAttributeAsync("data-state", "connected");
        await Expect(kiosk.Page.Locator("#qr")).ToHaveAttributeAsync("data-token", QrLinkPattern());
        await Expect(kiosk.Page.Locator(".terminal-code")).ToContainTextAsync("Terminal code");
        await Expect(kiosk.Page.Locator("#legal")).ToContainTextAsync("/print");
        await Expect(kiosk.Page.Locator("a[href]")).ToHaveCountAsync(0);
        await Expect(kiosk.Page.Locator("#keys")).ToHaveTextAsync("23456789ABCDEFGHJKLMNPQRSTUVWXYZ");

        // Type on Russian, Greek, AZERTY and QWERTZ keyboard layouts. Also type "0": new PINs never contain it, but
        // print-api PINs can.
        (string, string)[] keys =
        [
            ("ф", "KeyA"),
            ("Ψ", "KeyC"),
            ("é", "Digit2"),
            ("a", "KeyQ"),
            ("z", "KeyY"),
            ("0", "Digit0"),
        ];
        foreach (var (key, code) in keys)
        {
            await kiosk.Page.Locator("body").DispatchEventAsync("keydown", new { key, code });
        }

        await Expect(kiosk.Page.Locator("#pin")).ToHaveTextAsync("AC2AZ0");
        foreach (var name in (string[])["Erase", "Erase", "Erase", "Erase", "More keys", "0", "O", "1", "I"])
        {
            await kiosk.Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();
        }

        await Expect(kiosk.Page.Locator("#pin")).ToHaveTextAsync("AC0O1I");
        await kiosk.Page.Locator("#print").ClickAsync();
        var answer = kiosk.Page.Locator("#pin-answer");
        await Expect(answer).ToContainTextAsync("PIN not found");
        await kiosk.Page.AssertAccessibleAndResponsiveAsync("kiosk-refused");
        await EnterPinAsync(kiosk.Page, tooLong);
        await Expect(answer).ToContainTextAsync("only 3 more sheets this month");
        await Expect(kiosk.Page.Locator("#pin")).ToHaveTextAsync("");
        await EnterPinAsync(kiosk.Page, await RegisterFileAsync(admin, options: new { }));
        await Expect(answer).ToContainTextAsync("has not been uploaded yet");

        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.FillMemberDetailsAsync("Ada", "1815");
        await page.ChooseFilesAsync(("essay.pdf", PdfBuilder.WithPageCount(3)));
        await page.ExpectTextAsync("#selection-words", "3 sheets");
        var print = kiosk.Page.Locator("#print");
        var idle = await print.BoundingBoxAsync();
        await EnterPinAsync(kiosk.Page, await page.Pins.InnerTextAsync());
        await Expect(kiosk.Page.Locator("#now")).ToBeVisibleAsync();
        await Expect(kiosk.Page.Locator("#keys button")).ToHaveCountAsync(32);
        Assert.Equal(idle!.Y, (await print.BoundingBoxAsync())!.Y);
        foreach (
            var (width, height) in ((int, int)[])
                [(1024, 600), (1366, 768), (1080, 1920), (740, 360), (360, 740), (1280, 800)]
        )
        {
            await kiosk.Page.SetViewportSizeAsync(width, height);
            await kiosk.SaveScreenshotAsync($"kiosk-fits-{width}x{height}");
            await Expect(print).ToBeInViewportAsync(new() { Ratio = 1 });
        }

        await kiosk.Page.AssertAccessibleAndResponsiveAsync("kiosk-printing");
        await Expect(sheets).ToHaveCountAsync(3);
        await Expect(kiosk.Page.Locator("#tray")).ToBeHiddenAsync();
        await page.ExpectTextAsync(".job", "Hall · Your printout is ready");
        await Expect(phone.Page.Locator("#selection")).ToBeHiddenAsync();

        Assert.DoesNotContain(kiosk.BrowserLog, line => line.StartsWith("error:", StringComparison.Ordinal));
        await api.StopAsync();
        await EnterPinAsync(kiosk.Page, "NOSUCH");
        await Expect(answer).ToContainTextAsync("No connection");
    }

    [Fact]
    public async Task Kiosk_Idle_CountsDownWithoutAnAnimation()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var browser = await SharedBrowser.NewContextAsync(new() { Locale = "en-GB" });
        var page = await browser.NewPageAsync();

        await page.GotoAsync(new Uri(api.BaseAddress, $"/terminal#token={token}").ToString());

        await Expect(page.Locator("#qr")).ToHaveAttributeAsync("data-token", QrLinkPattern());
        await Expect(page.Locator("#ring")).Not.ToHaveCSSAsync("stroke-dashoffset", "0px");
        await page.AssertAtRestAsync("kiosk-idle");
    }

    [Fact]
    public async Task SampleKiosk_OnATablet_ShowsTheWholeQrCodeAndItsTexts()
    {
        await using var api = await TestApi.StartAsync();
        using var admin = api.CreateClient();
        var links = await SampleLinks.AddAsync(admin);
        await using var browser = await SharedBrowser.NewContextAsync(new() { Locale = "fr-FR" });
        var page = await browser.NewPageAsync();
        await page.GotoAsync(links["terminal"]);
        await Expect(page.Locator("#qr")).ToHaveAttributeAsync("data-token", QrLinkPattern());

        foreach (var (width, height) in ((int, int)[])[(768, 1024), (1024, 768)])
        {
            await page.SetViewportSizeAsync(width, height);
            foreach (var selector in (string[])["#qr", ".code h2", ".terminal-code", "#scan-help"])
            {
                await Expect(page.Locator(selector)).ToBeInViewportAsync(new() { Ratio = 0.99f });
            }

            Assert.InRange((await page.Locator("#qr").BoundingBoxAsync())!.Height, 150, height);
        }
    }

    [Fact]
    public async Task Kiosk_PrintingThroughTheBrowser_AddsNoHeaderAndExecutesCommands()
    {
        Prerequisites.Require(Prerequisite.Browser, Prerequisite.Display, Prerequisite.Shell, Prerequisite.Poppler);
        await using var printer = await CupsPrinter.StartAsync(Cancellation);
        await using var api = await PrintTestSetup.StartApiAsync();
        using var admin = api.CreateClient();
        var pin = await UploadFileAsync(admin, pages: 4, options: new { pages = "4,2", copies = 2 });
        using var made = await admin.PostAsJsonAsync("/api/print/terminals", new { name = "Hall" }, Cancellation);
        var terminal = await made.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        var token = terminal.GetProperty("token").GetString()!;
        await QueueJobAsync(api, admin, token, pin);

        await using var kiosk = new KioskProcess(api.BaseAddress, token, printer, printing: "browser");
        await WaitForPrintStateAsync(admin, pin, "done", () => kiosk.Output);

        // The A4 pages arrive as pictures on Letter paper, so any text would be the browser's header or footer.
        var output = await printer.WaitForOutputAsync(1, Cancellation);
        var texts = await new Printout(output.Pdf).ReadPageTextsAsync();
        Assert.Equal(4, texts.Length);
        Assert.All(texts, text => Assert.Equal("", text.Trim()));
        var terminals = await admin.GetFromJsonAsync<JsonNode>("/api/print/terminals", Cancellation);
        Assert.False((bool)terminals!["items"]![0]!["abilities"]!["twoSided"]!);

        using var sent = await admin.PostAsJsonAsync(
            $"/api/print/terminals/{terminal.GetProperty("id").GetString()}/commands",
            new { command = "reboot" },
            Cancellation
        );
        sent.EnsureSuccessStatusCode();
        await WaitUntilAsync(
            () => Task.FromResult(File.Exists(kiosk.RebootMarkerPath)),
            () => $"the machine was not restarted: {kiosk.Output}"
        );
    }

    /// <summary>
    /// Leaves a print job in a terminal's queue. To do so, it connects as the terminal, submits the job with the
    /// terminal's QR token, and disconnects without fetching the job.
    /// </summary>
    private static async Task QueueJobAsync(ApiServer api, HttpClient client, string token, string pin)
    {
        await using var before = await WindowsTerminal.ConnectAsync(api.BaseAddress, token, Cancellation);
        var code = (string)(await before.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!;
        using var printed = await client.PostAsJsonAsync(
            "/print/qr",
            new { qr_token = code, files = new[] { pin } },
            Cancellation
        );
        printed.EnsureSuccessStatusCode();
    }

    private static async Task EnterPinAsync(IPage kiosk, string pin)
    {
        await kiosk.Locator("#clear").ClickAsync();
        await kiosk.Keyboard.TypeAsync(pin.ToLowerInvariant());
        await kiosk.Keyboard.PressAsync("Enter");
    }

    private static async Task<string> RegisterFileAsync(HttpClient admin, object options)
    {
        using var registered = await admin.PostAsJsonAsync(
            "/print/file",
            new
            {
                surname = "Ada",
                number = "1815",
                filename = "a.pdf",
                options,
            },
            Cancellation
        );
        return (await registered.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("pin").GetString()!;
    }

    private static async Task<string> UploadFileAsync(HttpClient admin, int pages, object options)
    {
        using var put = await admin.PostAsJsonAsync(
            "/print/is_union_member",
            new
            {
                users = new[]
                {
                    new
                    {
                        username = "ADA",
                        union_number = "1815",
                        student_number = (string?)null,
                    },
                },
            },
            Cancellation
        );
        put.EnsureSuccessStatusCode();
        var pin = await RegisterFileAsync(admin, options);
        using var part = new ByteArrayContent(PdfBuilder.WithPageCount(pages))
        {
            Headers = { ContentType = MediaTypeHeaderValue.Parse("application/pdf") },
        };
        using var body = new MultipartFormDataContent { { part, "file", "a.pdf" } };
        using var uploaded = await admin.PostAsync($"/print/file/{pin}", body, Cancellation);
        uploaded.EnsureSuccessStatusCode();
        return pin;
    }

    private static async Task WaitForPrintStateAsync(
        HttpClient client,
        string pin,
        string state,
        Func<string>? getDiagnostics = null
    )
    {
        var job = default(JsonElement);
        await WaitUntilAsync(
            async () =>
            {
                var file = await client.GetFromJsonAsync<JsonElement>($"/api/print/files/{pin}", Cancellation);
                job = file.GetProperty("job").Clone();
                return job.ValueKind is JsonValueKind.Object && job.GetProperty("state").GetString() == state;
            },
            () => $"the job is not {state} but {job}\n{getDiagnostics?.Invoke()}"
        );
    }

    private static async Task WaitUntilAsync(Func<Task<bool>> condition, Func<string> describeFailure)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(s_waitTimeout);
        while (!await condition())
        {
            Assert.False(timeout.IsCancellationRequested, timeout.IsCancellationRequested ? describeFailure() : "");
            await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, Cancellation);
        }
    }

    // The browser evaluates these patterns, so they must also be valid in JavaScript.
    [GeneratedRegex("^[0-9A-Z]{4}-[0-9A-Z]{4}$", RegexOptions.None, 1_000)]
    private static partial Regex PairingCodePattern();

    [GeneratedRegex("^http://[^/]+/print#qr=[A-Z2-9]{6}$", RegexOptions.None, 1_000)]
    private static partial Regex QrLinkPattern();
}
