using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>A volunteer at a door looks for an attendee by name, and types a ticket's code.</summary>
public sealed class ScannerSearchPage : ScannerPageUnderFault
{
    private string _code = "";

    protected override async Task OpenAsync()
    {
        await base.OpenAsync();
        _code = await Campaign.ReadShortCodeAsync(Alan.Id, Cancellation);
        await Scanner.SearchAsync("Ada");
        await Expect(Scanner.SearchResults).ToContainTextAsync("Checked in at");
    }

    protected override async Task AskAgainAsync(Fault fault)
    {
        if (fault == Fault.StorageFull)
        {
            // Only the API knows this attendee.
            await Campaign.AddCertificateAsync("Edsger Dijkstra", Cancellation);
            await Campaign.FindCertificateAsync("Edsger", Cancellation);
            await Scanner.SearchAsync("Edsger");
            await Page.Locator("#search").PressAsync("Enter");
        }
        else if (fault == Fault.WrongDate)
        {
            await Scanner.SearchAsync("Grace");
        }
        else
        {
            await Scanner.TypeShortCodeAsync(_code);
        }
    }

    protected override async Task AssertNoFalseAnswerAsync(Fault fault)
    {
        await AssertNotShownAsync("Ada Lovelace");
        await AssertNotShownAsync("No ticket has this code");
        await AssertNotShownAsync("Too many attempts");
        await AssertNotShownAsync("not valid yet");
        if (fault == Fault.StorageFull)
        {
            await Expect(Scanner.SearchResults).ToContainTextAsync("Edsger Dijkstra");
        }
    }

    protected override async Task ExpectRecoveryAsync(Fault fault)
    {
        Site.Network.RestoreTraffic();
        await WaitUntilOnlineAsync();
        await Scanner.SearchAsync("Grace");
        await Expect(Scanner.SearchResults).ToContainTextAsync("Not arrived");
        await Scanner.TypeShortCodeAsync(_code);
        await Scanner.ExpectTextAsync("#answer-name", "Alan Turing");
    }
}
