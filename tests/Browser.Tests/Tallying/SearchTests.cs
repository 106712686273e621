using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class SearchTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Search_OnANewScanner_AsksTheApi_AndOfflineSaysWhatIsMissing()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync("durands");
        for (var number = 1; number <= 22; number++)
        {
            await door.AddCertificateAsync($"Durand {number}", Cancellation);
        }

        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/campaigns/durands/readers");
        await desk.ClickAsync("Add scanner");
        await desk.Field("Name").FillAsync("Porte nord");
        await Expect(desk.Field("Search by name")).ToHaveValueAsync("online");
        await desk.SubmitDialogAsync();
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(new Uri(await desk.Dialog.Locator("code").InnerTextAsync()));
        await page.WaitUntilSynchronisedAsync();

        await page.SearchAsync("durand");
        await page.ExpectTextAsync("#search-status", "Showing the first 20.");
        await Expect(page.SearchResults.First).ToContainTextAsync("Durand 1");

        await phone.Page.Context.SetOfflineAsync(true);
        await page.SearchAsync("duran");
        await page.ExpectTextAsync("#search-status", "Offline, only the names");
        await page.SaveScreenshotAsync("search-offline");
    }

    [Fact]
    public async Task Search_ByAnImportedDetail_WorksAtTheDeskAndOffline()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync("zephyr");
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/campaigns/zephyr/readers");
        await desk.ClickAsync("Add scanner");
        await desk.Field("Name").FillAsync("Door");
        await desk.Field("Search by name").SelectOptionAsync("offline");
        await desk.SubmitDialogAsync();
        var link = new Uri(await desk.Dialog.Locator("code").InnerTextAsync());

        await using var organiser = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/campaigns/zephyr/import");
        await organiser.ChooseFileAsync("list.csv", [.. "Name,Company\nUte Großmüller,Zephyrwerk\nTom Lang,Other"u8]);
        await organiser.ClickAsync("Import", organiser.MainContent.Locator("form"));
        await Expect(organiser.MainContent).ToContainTextAsync("Shown at the desk and on scanners: Company");
        await organiser.ClickAsync("Choose the details to show");
        await Expect(organiser.Field("Company")).ToBeCheckedAsync();
        await organiser.Page.AssertAccessibleAndResponsiveAsync("console-shown-details");
        await organiser.SubmitDialogAsync();
        await Expect(organiser.StatusNotice).ToContainTextAsync("applies to the desk and all scanners");

        await using var reception = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/desk/zephyr");
        await reception.Field("Name, email or ticket number").FillAsync("grossmueller zephyr");
        await reception.ClickAsync("Find attendee");
        await Expect(reception.DetailValue("Company")).ToHaveTextAsync("Zephyrwerk");
        await reception.Page.AssertAccessibleAndResponsiveAsync("console-desk-details");

        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(link);
        await page.WaitUntilReadyForOfflineUseAsync();
        await phone.Page.Context.SetOfflineAsync(true);
        await page.SearchAsync("grossmueller zephyr");
        await page.ExpectTextAsync("#search-results", "Zephyrwerk");
        await page.SearchResults.Locator("button").ClickAsync();
        await page.ExpectTextAsync("#answer-metadata", "Zephyrwerk");
        await page.SaveScreenshotAsync("answer-details-offline");
    }

    [Fact]
    public async Task Search_ListsANewlyScannedCertificate_WhichCanBeSelectedByKeyboard()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync();
        var (_, code) = await door.AddCertificateAsync("Ada Lovelace, Jean-Pierre O’Brien", Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        await page.WaitUntilSynchronisedAsync();
        await page.SearchAsync("love");
        await page.ExpectTextAsync("#search-status", "Ce lecteur n’a pas la liste des participants");

        await page.ScanWithHandScannerAsync(code);
        await page.ExpectResultAsync("admitted");
        await phone.Page.Keyboard.PressAsync("Enter");
        await Expect(page.ScanResult).Not.ToBeVisibleAsync();
        await page.ExpectTextAsync("#search-results", "Ada Lovelace");
        foreach (var typed in (string[])["Jean-Pierre", "O'Brien", "Lovelace, Ada"])
        {
            await page.SearchAsync("nobody");
            await Expect(phone.Page.Locator("#search-results button")).ToHaveCountAsync(0);
            await page.SearchAsync(typed);
            await page.ExpectTextAsync("#search-results", "Ada Lovelace");
        }

        await phone.Page.Locator("#search").FocusAsync();
        await phone.Page.Keyboard.PressAsync("Tab");
        await Expect(phone.Page.Locator("#search-results button")).ToBeFocusedAsync();
        await phone.Page.Keyboard.PressAsync("Enter");
        await page.ExpectResultAsync("duplicate");
        await page.SaveScreenshotAsync("answer-seen-by-name");
        await phone.Page.Keyboard.PressAsync("Escape");
        await Expect(phone.Page.Locator("#search-results button")).ToBeFocusedAsync();
    }
}
