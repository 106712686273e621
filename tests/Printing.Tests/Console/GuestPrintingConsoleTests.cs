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
        await page.SetCheckboxAsync("Let guests print");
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

    [Fact]
    public async Task Limit_SavedWhileGuestPrintingIsOff_LeavesItOffAndKeepsAColleaguesLimit()
    {
        await using var page = await host.OpenPageAsync("/console/print/guests");
        await page.ClickAsync("Set up guest printing");
        Assert.False(page.FindField("Let guests print").HasAttribute("checked"));
        await host.PutAsync("/api/print/guests", GuestSettings.Default with { SheetsInTotal = 900 });

        await page.FillAsync("Sheets a day per network", "150");
        await page.SubmitAsync();

        page.ShouldShow("Guest printing is off.");
        await page.ClickAsync("Set up guest printing");
        Assert.Equal("150", page.FindField("Sheets a day per network").GetAttribute("value"));
        Assert.Equal("900", page.FindField("Sheets a day for all guests").GetAttribute("value"));
    }
}
