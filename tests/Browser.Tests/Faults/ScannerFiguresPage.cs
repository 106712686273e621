using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>A volunteer watches the scanner's attendance list and its count of those present.</summary>
public sealed class ScannerFiguresPage : ScannerPageUnderFault
{
    protected override async Task AskAgainAsync(Fault fault)
    {
        if (fault == Fault.StorageFull)
        {
            // The page must also open without writing anything.
            await Scanner.OpenAsync(Link);
        }

        await Page.Locator("#open-roll").ClickAsync();
        await Expect(Page.Locator("#roll-present")).Not.ToContainTextAsync("…");
        await SyncNowAsync();
    }

    protected override async Task AssertNoFalseAnswerAsync(Fault fault)
    {
        await AssertNotShownAsync("1 present");
        await AssertNotShownAsync("No one is");
        await AssertNotShownAsync("Missing (0)");
        await AssertNotShownAsync("not valid yet");
        Assert.True(await Page.Locator("#roll-age.roll-outdated").IsVisibleAsync(), "The list has no warning.");
        if (fault == Fault.WrongDate)
        {
            await AssertNotShownAsync("just now");
        }
        else
        {
            Assert.Contains("List synced", await Page.Locator("#roll-age").InnerTextAsync(), StringComparison.Ordinal);
            Assert.Contains(
                "about 1 (other doors: ",
                await Page.Locator("#counter-text").TextContentAsync(),
                StringComparison.Ordinal
            );
        }
    }

    protected override async Task ExpectRecoveryAsync(Fault fault)
    {
        Site.Network.RestoreTraffic();
        await WaitUntilOnlineAsync();
        var south = await Campaign.AddReaderAsync("South", Cancellation);
        Assert.Equal("first", await Campaign.ScanAsync(south, Grace.Id, Cancellation));
        await Scanner.ExpectTextAsync("#roll-present", "Present (2)");
        await Scanner.ExpectTextAsync("#status-text", "2 present");
    }
}
