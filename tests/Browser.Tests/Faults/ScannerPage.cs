using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>A volunteer at a door scans the next valid ticket.</summary>
public sealed class ScannerPage : ScannerPageUnderFault
{
    protected override async Task AskAgainAsync(Fault fault)
    {
        if (fault == Fault.SignInExpired)
        {
            await Scanner.ScanWithHandScannerAsync(Grace.QrText);
            return;
        }

        await ScanAsync(Grace.QrText);
        await Scanner.ExpectTextAsync("#answer-name", "Grace Hopper");
    }

    protected override async Task AssertNoFalseAnswerAsync(Fault fault)
    {
        if (fault == Fault.SignInExpired)
        {
            await Expect(Scanner.ScanResult).ToBeHiddenAsync();
            return;
        }

        // An accepted scan closes by itself, but its texts stay in the page.
        var titles = fault switch
        {
            Fault.StorageFull => "^Checked in$",
            Fault.WrongDate => "^Not checked$",
            // The phone decides by itself if it has already noticed the outage.
            _ => "^(Not confirmed|Checked in on this device)$",
        };
        Assert.Matches(titles, await Page.Locator("#answer-word").TextContentAsync());
        await AssertNotShownAsync("1 present");
        if (fault == Fault.StorageFull)
        {
            Assert.Equal("duplicate", await ScanAsync(Grace.QrText));
            Site.Network.RefuseConnections();
            Assert.Equal("unchecked", await ScanAsync(Alan.QrText));
        }
    }

    protected override async Task ExpectRecoveryAsync(Fault fault)
    {
        if (fault == Fault.StorageFull)
        {
            // The phone is still offline, and must remember the entry that it could not store.
            Assert.Equal("duplicate", await ScanAsync(Grace.QrText));
        }

        if (fault is Fault.StorageFull or Fault.WrongDate)
        {
            Assert.Equal("admitted", await ScanAsync(Alan.QrText));
            Site.Network.RestoreTraffic();
            await WaitUntilOnlineAsync();
        }
        else
        {
            await WaitUntilOnlineAsync();
            // The late answer about Grace Hopper may appear first.
            await Scanner.ScanWithHandScannerAsync(Alan.QrText);
            await Scanner.ExpectTextAsync("#answer-name", "Alan Turing");
            await Expect(Page.Locator("#answer-word")).ToHaveTextAsync("Checked in");
        }

        await Scanner.ExpectTextAsync("#pending", "All scans sent");
        Assert.Equal("duplicate", await Campaign.ScanAsync(Link, Alan.Id, Cancellation));
    }

    /// <summary>Scans a ticket, and returns the kind of its result.</summary>
    private async Task<string?> ScanAsync(string code)
    {
        await Page.EvaluateAsync("() => delete document.getElementById('answer').dataset.tone");
        await Scanner.ScanWithHandScannerAsync(code);
        return await Page.Locator("#answer[data-tone]").GetAttributeAsync("data-tone");
    }
}
