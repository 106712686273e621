using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>Follows jobs from the upload page, through the kiosk launcher and CUPS, to the printer's output.</summary>
public sealed class KioskPrinterTests
{
    /// <summary>Returns the width of the ink below a page's first line, relative to the page's height.</summary>
    private const string MeasureInkScript = """
        async (source) => {
          const picture = typeof source === 'string'
            ? await createImageBitmap(new Blob([Uint8Array.from(atob(source), (byte) => byte.charCodeAt(0))]))
            : source;
          const { width, height } = picture;
          const context = new OffscreenCanvas(width, height).getContext('2d');
          context.drawImage(picture, 0, 0);
          const { data } = context.getImageData(0, 0, width, height);
          const columns = [];
          for (let i = width * Math.round(height / 4); i < width * height; i++) if (data[4 * i + 2] < 200) columns.push(i % width);
          return columns.length && (Math.max(...new Set(columns)) - Math.min(...new Set(columns))) / height;
        }
        """;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Kiosk_DuplexJobJamAndAbort_AreShownAndChargedAsTheyHappened()
    {
        Prerequisites.Require(Prerequisite.Browser, Prerequisite.Display, Prerequisite.Shell, Prerequisite.Poppler);
        await using var printer = await CupsPrinter.StartAsync(Cancellation);
        await using var api = await PrintTestSetup.StartApiAsync();
        using var staff = api.CreateClient();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var kiosk = new KioskProcess(api.BaseAddress, token, printer);
        await WaitForTerminalAsync(staff, kiosk, terminal => (bool?)terminal["abilities"]?["colour"] is true);
        var screen = await kiosk.WatchScreenAsync();
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.FillMemberDetailsAsync("Ivanov", "1015000");

        // A two-sided job reaches the printer as text, in the chosen order and on the loaded paper.
        await ChooseFileAsync(page, "duplex.pdf", pages: 5);
        await page.OpenOptionsAsync();
        await page.SetPageRangeAsync("5,1,1,2");
        await page.ExpectTextAsync("#selection-words", "4 sheets");
        await phone.Page.Locator(".file:first-child [name=two-sided]").CheckAsync();
        await page.ExpectTextAsync("#selection-words", "2 sheets");
        await PrintAsync(page, screen);
        await page.ExpectTextInNewestFileAsync(".job", "Hall · Your printout is ready");
        var duplex = await printer.WaitForOutputAsync(1, Cancellation);
        Assert.Contains("IPP_SIDES=two-sided-long-edge", duplex.Attributes, StringComparer.Ordinal);
        Assert.Contains(duplex.Attributes, line => line.Contains("x-dimension=21590", StringComparison.Ordinal));
        var texts = await new Printout(duplex.Pdf).ReadPageTextsAsync();
        var pagesInTray = Enumerable.Reverse(texts).Select(text => text.Trim());
        Assert.Equal("Page 5|Page 1|Page 1|Page 2", string.Join('|', pagesInTray));

        // The user, the kiosk and the staff all see a jam. The job continues when it is cleared.
        printer.StopNextJob("media-jam");
        await ChooseFileAsync(page, "jam.pdf", pages: 3);
        await PrintAsync(page, screen);
        await page.ExpectTextInNewestFileAsync(".job", "Printing is paused. The printer has a paper jam.");
        await Expect(screen.Locator("#connection")).ToContainTextAsync("The printer has a paper jam.");
        await WaitForProblemAsync(staff, kiosk, "paper-jam");
        printer.Resume();
        await page.ExpectTextInNewestFileAsync(".job", "Hall · Your printout is ready");
        var resumed = await printer.WaitForOutputAsync(2, Cancellation);
        Assert.Contains("IPP_SIDES=one-sided", resumed.Attributes, StringComparer.Ordinal);
        await WaitForProblemAsync(staff, kiosk, problem: null);

        await ChooseFileAsync(page, "calendar.pdf", pages: 4);
        await page.OpenOptionsAsync();
        await phone.Page.Locator(".file:first-child [name=two-sided]").CheckAsync();
        await phone.Page.Locator(".file:first-child [name=short-edge]").CheckAsync();
        await PrintAsync(page, screen);
        await page.ExpectTextInNewestFileAsync(".job", "Hall · Your printout is ready");
        var calendar = await printer.WaitForOutputAsync(3, Cancellation);
        Assert.Contains("IPP_SIDES=two-sided-short-edge", calendar.Attributes, StringComparer.Ordinal);

        // Only the sheets that came out of an aborted job are charged.
        printer.AbortNextJob(sides: 2);
        await ChooseFileAsync(page, "abort.pdf", pages: 6);
        await PrintAsync(page, screen);
        await page.ExpectTextInNewestFileAsync(
            ".job",
            "The printer could not finish the job. 2 sheets came out. 4 sheets were not counted."
        );

        // The staff also see a fault that begins while the kiosk is idle. Another program's job causes it here.
        printer.FailAfterNextJob("media-needed");
        var shell = new Shell { Variables = { ["CUPS_SERVER"] = printer.Server } };
        var pdf = Convert.ToBase64String(PdfBuilder.WithPageCount(1));
        await shell.RunAsync($"echo {pdf} | base64 -d | lp", Cancellation);
        await WaitForProblemAsync(staff, kiosk, "paper-out");
        await Expect(screen.Locator("#connection")).ToContainTextAsync("The printer is out of paper.");
    }

    [Fact]
    public async Task Kiosk_FileWithAFormAndComments_PrintsThePreviewAndKeepsOtherPagesAsText()
    {
        Prerequisites.Require(Prerequisite.Browser, Prerequisite.Display, Prerequisite.Shell, Prerequisite.Poppler);
        await using var printer = await CupsPrinter.StartAsync(Cancellation);
        await using var api = await PrintTestSetup.StartApiAsync();
        using var staff = api.CreateClient();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var kiosk = new KioskProcess(api.BaseAddress, token, printer);
        await WaitForTerminalAsync(staff, kiosk, terminal => (bool?)terminal["abilities"]?["colour"] is true);
        var screen = await kiosk.WatchScreenAsync();
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        var file = PdfBuilder.WithAnnotations(
            SampleAnnotations.Link,
            SampleAnnotations.CyrillicField,
            SampleAnnotations.Square,
            SampleAnnotations.SquareForTheScreen
        );
        await page.ChooseFilesAsync(("form.pdf", file));
        await page.ExpectTextAsync("#selection-words", "4 sheets");
        await page.OpenOptionsAsync();
        int[] order = [3, 2, 1, 4, 2];
        await page.SetPageRangeAsync(string.Join(',', order));
        await page.ExpectTextAsync("#selection-words", "5 sheets");
        var thumbnails = phone.Page.Locator(".thumbnail canvas");
        await Expect(thumbnails).ToHaveCountAsync(4);
        await Expect(phone.Page.Locator(".preview-warning")).ToBeHiddenAsync();

        await PrintAsync(page, screen);

        var printout = new Printout((await printer.WaitForOutputAsync(1, Cancellation)).Pdf);
        var texts = Enumerable.Reverse(await printout.ReadPageTextsAsync()).Select(text => text.Trim());
        Assert.Equal(["", "", "Page 1", "Page 4", ""], texts);
        foreach (var (index, number) in order.Index())
        {
            var picture = Convert.ToBase64String(await printout.RenderAsync(dotsPerInch: 72, order.Length - index));
            var printed = await phone.Page.EvaluateAsync<double>(MeasureInkScript, picture);
            var previewed = await thumbnails.Nth(number - 1).EvaluateAsync<double>(MeasureInkScript);
            Assert.Equal(number is 2 or 3, previewed > 0);

            // CUPS shrinks the A4 page a little, to fit the margins of the Letter paper.
            Assert.InRange(printed, previewed * 0.9, previewed * 1.02);
        }
    }

    [Theory]
    [InlineData("copies=2", "accepted")]
    [InlineData("copies='1 -o raw'", "refused")]
    [InlineData("copies=100000", "refused")]
    [InlineData("pages=['1', '--', '/etc/passwd']", "refused")]
    [InlineData("pages=[0]", "refused")]
    [InlineData("pages=[]", "refused")]
    [InlineData("pageSize=[90, '54mm raw']", "refused")]
    [InlineData("replacements=dict(pdf='JVBERi0xLjQ=', pages=[2])", "accepted")]
    [InlineData("replacements=dict(pdf='JVBERi0xLjQ=', pages=['--'])", "refused")]
    [InlineData("replacements=dict(pdf='JVBERi0xLjQ=', pages=[2]), pages=None", "refused")]
    [InlineData("replacements=dict(pdf='JSFQUw==', pages=[2])", "refused")]
    [InlineData("replacements='/etc/passwd'", "refused")]
    [InlineData("twoSided='yes'", "refused")]
    [InlineData("shortEdge='yes'", "refused")]
    [InlineData("pdf='JSFQUw=='", "refused")]
    [InlineData("pdf='/etc/passwd'", "refused")]
    public async Task Launcher_RequestFromThePage_IsValidated(string change, string expected)
    {
        Prerequisites.Require(Prerequisite.Cups);

        var output = await new Shell().RunAsync(
            $"""
            /usr/bin/python3 - <<'END'
            import runpy
            request = dict(pdf='JVBERi0xLjQ=', pages=[2, 1], copies=1, twoSided=False, colour=None, pageSize=None)
            request.update({change})
            try:
                runpy.run_path('{KioskProcess.LauncherPath}')['PrintRequest'].parse(request)
                print('accepted')
            except ValueError:
                print('refused')
            END
            """,
            Cancellation
        );

        Assert.Equal(expected, output);
    }

    private static async Task ChooseFileAsync(PrintPage page, string name, int pages)
    {
        await page.ChooseFilesAsync((name, PdfBuilder.WithPageCount(pages)));
        await page.ExpectTextAsync("#selection-words", string.Create(CultureInfo.InvariantCulture, $"{pages} sheets"));
    }

    /// <summary>Prints with the code on the kiosk's screen, and waits until the kiosk shows the next code.</summary>
    private static async Task PrintAsync(PrintPage page, IPage screen)
    {
        var qr = screen.Locator("#qr[data-token^=http]");
        var code = (await qr.GetAttributeAsync("data-token"))!;
        await page.PrintAsync(code);
        await Expect(qr).Not.ToHaveAttributeAsync("data-token", code);
    }

    private static Task WaitForProblemAsync(HttpClient staff, KioskProcess kiosk, string? problem) =>
        WaitForTerminalAsync(staff, kiosk, terminal =>
            string.Equals((string?)terminal["printer"]?["problem"], problem, StringComparison.Ordinal)
        );

    private static Task WaitForTerminalAsync(HttpClient staff, KioskProcess kiosk, Func<JsonNode, bool> condition)
    {
        JsonNode? list = null;
        return Poll.UntilAsync(
            async () =>
            {
                list = await staff.GetFromJsonAsync<JsonNode>("/api/print/terminals", Cancellation);
                return condition(list!["items"]![0]!);
            },
            () => $"{list}\n{kiosk.Output}",
            TimeSpan.FromMilliseconds(200),
            Cancellation
        );
    }
}
