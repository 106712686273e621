using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>At a terminal that prints through the browser, the sheets that were handed over are charged.</summary>
public sealed class InterruptedTerminalTests
{
    /// <summary>Counts the sheets that are handed over. A batch ends when the test says so.</summary>
    private const string SlowPrinterScript = """
        window.print = () => {
          const sheets = Number(sessionStorage.sheets ?? 0) + document.querySelectorAll('#paper img').length;
          sessionStorage.sheets = sheets;
        };
        """;

    /// <summary>Adds <c>setOnline</c>, which cuts the hub's connection or lets it return.</summary>
    private const string NetworkScript = """
        {
          let isOnline = true;
          let socket;
          window.WebSocket = class extends WebSocket {
            constructor(...values) {
              if (!isOnline) throw new Error('offline');
              socket = super(...values);
            }
          };
          window.setOnline = (value) => {
            isOnline = value;
            if (!value) socket.close();
          };
        }
        """;

    [Fact]
    public async Task Job_CancelledByStaff_StopsBeforeTheNextBatch()
    {
        await using var room = await PrintRoom.OpenAsync();
        await using var terminal = await OpenTerminalAsync(room);
        var screen = terminal.Page;
        await room.PrintAsync(screen, await room.UploadAsync("thesis.pdf", pages: 12));
        await WaitForSheetsAsync(screen, 10);

        await room.CancelJobAsync();

        await Expect(screen.Locator("#now")).ToHaveTextAsync("The job was cancelled. Collect your 10 sheets.");
        await terminal.SaveScreenshotAsync("kiosk-cancelled");
        await EndBatchAsync(screen);
        await room.PrintAsync(screen, await room.UploadAsync("next.pdf", pages: 1));
        await WaitForSheetsAsync(screen, 10 + 1);
        await EndBatchAsync(screen);
        await room.WaitForChargeAsync(printed: 10 + 1);
    }

    [Fact]
    public async Task Page_Reconnected_RepeatsItsCountAndLearnsOfACancellation()
    {
        await using var room = await PrintRoom.OpenAsync();
        await using var terminal = await OpenTerminalAsync(room);
        var screen = terminal.Page;
        var pin = await room.UploadAsync("thesis.pdf", pages: 12);
        await room.PrintAsync(screen, pin);
        await WaitForSheetsAsync(screen, 10);

        await screen.EvaluateAsync("setOnline(false)");
        await room.WaitForStateAsync(pin, "unknown");
        await screen.EvaluateAsync("setOnline(true)");
        await room.WaitForStateAsync(pin, "printing");

        await screen.EvaluateAsync("setOnline(false)");
        await room.WaitForStateAsync(pin, "unknown");
        await room.DeleteFileAsync(pin);
        await screen.EvaluateAsync("setOnline(true)");
        await Expect(screen.Locator("#now")).ToHaveTextAsync("The job was cancelled. Collect your 10 sheets.");
        await room.WaitForChargeAsync(printed: 10);
    }

    [Fact]
    public async Task SecondFile_DeletedWhileTheFirstPrints_IsNeitherNamedNorAFailure()
    {
        await using var room = await PrintRoom.OpenAsync();
        await using var terminal = await OpenTerminalAsync(room);
        var screen = terminal.Page;
        var first = await room.UploadAsync("letter.pdf", pages: 3);
        var second = await room.UploadAsync("diagnosis.pdf", pages: 4);
        await room.PrintAsync(screen, first, second);
        await WaitForSheetsAsync(screen, 3);

        await room.DeleteFileAsync(second);

        await Expect(screen.Locator("#now-files")).ToHaveTextAsync("letter.pdf");
        await EndBatchAsync(screen);
        await Expect(screen.Locator("#now")).ToHaveTextAsync("A file was deleted or cancelled. Collect your 3 sheets.");
        await terminal.SaveScreenshotAsync("kiosk-file-deleted");
        await room.WaitForStateAsync(first, "done");
        await room.WaitForChargeAsync(printed: 3);
    }

    [Fact]
    public async Task Page_ReloadedDuringABatch_ReportsThatBatchAndPrintsNoMore()
    {
        await using var room = await PrintRoom.OpenAsync();
        await using var terminal = await OpenTerminalAsync(room);
        var screen = terminal.Page;
        var pin = await room.UploadAsync("thesis.pdf", pages: 12);
        await room.PrintAsync(screen, pin);
        await WaitForSheetsAsync(screen, 10);

        await screen.ReloadAsync();

        await room.WaitForStateAsync(pin, "failed");
        await room.WaitForChargeAsync(printed: 10);
        Assert.Equal("10", await screen.EvaluateAsync<string>("sessionStorage.sheets"));
    }

    [Fact]
    public async Task LongPrint_BrowserIgnoresCallsThatFollowTooSoon_HandsOverEachBatchOnce()
    {
        await using var room = await PrintRoom.OpenAsync();
        await using var terminal = await Phone.CreateAsync();
        await terminal.OpenAsync("en-GB", cameras: 0);
        var screen = terminal.Page;
        await screen.AddInitScriptAsync(
            """
            addEventListener('beforeprint', () => {
              sessionStorage.sheets = Number(sessionStorage.sheets ?? 0) + document.querySelectorAll('#paper img').length;
            });
            """
        );
        await room.OpenTerminalAsync(screen, room.Token);
        var pin = await room.UploadAsync("thesis.pdf", pages: 25);

        await room.PrintAsync(screen, pin);

        await room.WaitForStateAsync(pin, "done");
        await room.WaitForChargeAsync(printed: 25);
        Assert.Equal("25", await screen.EvaluateAsync<string>("sessionStorage.sheets"));
    }

    private static async Task<Phone> OpenTerminalAsync(PrintRoom room)
    {
        var terminal = await Phone.CreateAsync();
        await terminal.OpenAsync("en-GB", cameras: 0);
        await terminal.Page.SetViewportSizeAsync(1024, 600);
        await terminal.Page.AddInitScriptAsync(SlowPrinterScript);
        await terminal.Page.AddInitScriptAsync(NetworkScript);
        await room.OpenTerminalAsync(terminal.Page, room.Token);
        return terminal;
    }

    private static Task WaitForSheetsAsync(IPage screen, int sheets) =>
        Poll.UntilAsync(
            async () => await screen.EvaluateAsync<int>("Number(sessionStorage.sheets ?? 0)") == sheets,
            TestContext.Current.CancellationToken
        );

    private static async Task EndBatchAsync(IPage screen) =>
        await screen.EvaluateAsync("dispatchEvent(new Event('afterprint'))");
}
