using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>With the kiosk launcher and CUPS, the sheets that are charged are those in the printer's tray.</summary>
public sealed class KioskFaultTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Jam_FilePrintedElsewhere_NeverPrintsTheRest()
    {
        await using var printer = await StartPrinterAsync();
        await using var room = await PrintRoom.OpenAsync();
        await using var kiosk = new KioskProcess(room.Address, room.Token, printer);
        var screen = await room.WatchScreenAsync(kiosk);
        var pin = await room.UploadAsync("thesis.pdf", pages: 8);
        printer.StopNextJob("media-jam", sheets: 8, stops: [3]);
        await room.PrintAsync(screen, pin);
        await room.WaitForStateAsync(pin, "stopped");
        await room.WaitForChargeAsync(printed: 3, held: 5);
        await using var browser = await SharedBrowser.NewContextAsync(new() { Locale = "en-GB" });
        var elsewhere = await browser.NewPageAsync();
        var reprinted = await PrintCapture.StartAsync(elsewhere);
        await room.OpenTerminalAsync(elsewhere, await room.AddTerminalAsync("Library"));

        await room.PrintAsync(elsewhere, pin);

        await Expect(screen.Locator("#now")).ToHaveTextAsync("The job was cancelled. Collect your 3 sheets.");
        await Expect(reprinted).ToHaveCountAsync(8);
        await printer.WaitForCancellationAsync(Cancellation);
        printer.Resume();
        await PrintOneMoreSheetAsync(room, screen);
        Assert.Equal(3, printer.CountSheetsInTray());
        await room.WaitForChargeAsync(printed: 3 + 8 + 1);
    }

    [Fact]
    public async Task EmptyTray_FileDeletedWhileOnlyThePrinterHasIt_PrintsAndChargesNothing()
    {
        await using var printer = await StartPrinterAsync();
        await printer.LeaveJobsToPrinterAsync(Cancellation);
        await using var room = await PrintRoom.OpenAsync();
        await using var kiosk = new KioskProcess(room.Address, room.Token, printer);
        var screen = await room.WatchScreenAsync(kiosk);
        var pin = await room.UploadAsync("diagnosis.pdf", pages: 4);
        printer.StopNextJob("media-needed", sheets: 4, stops: [0]);
        await room.PrintAsync(screen, pin);
        await room.WaitForStateAsync(pin, "stopped");
        await Expect(screen.Locator("#now")).ToContainTextAsync("diagnosis.pdf");

        await room.DeleteFileAsync(pin);

        await Expect(screen.Locator("#now")).ToHaveTextAsync("The job was cancelled.");
        await printer.WaitForCancellationAsync(Cancellation);
        printer.Resume();
        await Expect(screen.Locator("#now")).ToHaveTextAsync("The job was cancelled. Nothing was printed.");
        await room.WaitForChargeAsync(printed: 0);
        await PrintOneMoreSheetAsync(room, screen);
        Assert.Equal(0, printer.CountSheetsInTray());
    }

    [Fact]
    public async Task Kiosk_KilledAtTheThirdSheet_StopsTheJobAndCorrectsTheChargeWhenItReturns()
    {
        await using var printer = await StartPrinterAsync();
        await using var room = await PrintRoom.OpenAsync();
        await using var kiosk = new KioskProcess(room.Address, room.Token, printer);
        var screen = await room.WatchScreenAsync(kiosk);
        var pin = await room.UploadAsync("thesis.pdf", pages: 12);
        printer.StopNextJob("media-jam", sheets: 12, stops: [3, 5]);
        await room.PrintAsync(screen, pin);
        await room.WaitForChargeAsync(printed: 3, held: 9);

        await kiosk.KillAsync();

        await room.WaitForStateAsync(pin, "unknown");
        await room.WaitForChargeAsync(printed: 3);

        // The printer goes on without the kiosk, until it jams again.
        printer.Resume();
        await Poll.UntilAsync(() => printer.CountSheetsInTray() == 5, Cancellation);
        kiosk.Restart();
        await printer.WaitForCancellationAsync(Cancellation);
        printer.Resume();
        await room.WaitForStateAsync(pin, "failed");
        await room.WaitForChargeAsync(printed: 5);
        await PrintOneMoreSheetAsync(room, await room.WatchScreenAsync(kiosk));
        Assert.Equal(5, printer.CountSheetsInTray());
    }

    private static Task<CupsPrinter> StartPrinterAsync()
    {
        Prerequisites.Require(Prerequisite.Browser, Prerequisite.Display, Prerequisite.Shell);
        return CupsPrinter.StartAsync(Cancellation);
    }

    /// <summary>Proves that the kiosk works again, and that the printer is finished with every earlier job.</summary>
    private static async Task PrintOneMoreSheetAsync(PrintRoom room, IPage screen)
    {
        var pin = await room.UploadAsync("next.pdf", pages: 1);
        await room.PrintAsync(screen, pin);
        await room.WaitForStateAsync(pin, "done");
    }
}
