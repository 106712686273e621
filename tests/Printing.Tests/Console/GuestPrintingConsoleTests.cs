namespace Actors.Printing.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class GuestPrintingConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Staff_CanSwitchGuestPrintingOnAndOff()
    {
        await using var page = await host.OpenPageAsync("/console/print/guests");
        page.ShouldShow("Guest printing is off.");

        await page.ClickAsync("Set up guest printing");
        await page.FillAsync("Sheets a day per guest", "300");
        await page.SubmitExpectingErrorAsync("cannot be higher");
        await page.FillAsync("Sheets a day per guest", "7");
        await page.SubmitAsync();
        page.ShouldShow("Each guest may print 7 sheets a day.");

        await page.ClickAsync("Set up guest printing");
        await page.SetCheckboxAsync("Let guests print", isChecked: false);
        await page.SubmitAsync();
        page.ShouldShow("Guest printing is off.");
    }
}
