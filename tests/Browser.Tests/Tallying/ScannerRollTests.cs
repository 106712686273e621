using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class ScannerRollTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Roll_Offline_ListsTheMissing_AndChecksInWithATapThatCanBeUndone()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync("scanner-roll");
        using var staff = api.CreateClient();
        await AddAttendeesAsync(staff, "pupil", "CM2", ["Adam Roux", "Zoé Bernard", "Léa Martin"]);
        await AddAttendeesAsync(staff, "parent", "Parent", ["Nadia Petit"]);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        await phone.Page.SetViewportSizeAsync(360, 740);
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Bus", Cancellation, holdsNames: true));
        await page.WaitUntilReadyForOfflineUseAsync();
        await page.WaitForServiceWorkerAsync();
        await phone.Page.Context.SetOfflineAsync(true);
        await phone.Page.ReloadAsync();
        var names = phone.Page.Locator("#roll-list .row-name");

        await TapAsync("#open-roll");
        await page.ExpectTextAsync("#roll-status", "No one is present.");
        await TapAsync("#roll-missing");
        await Expect(names).ToHaveTextAsync(["Zoé Bernard", "Léa Martin", "Nadia Petit", "Adam Roux"]);
        await page.ExpectTextAsync("#roll-age", "Later scans on other phones are not included.");

        await CheckInAsync("Léa Martin");
        await page.ExpectTextAsync("#roll-missing", "Missing (3)");
        await CheckInAsync("Zoé Bernard");
        await page.ExpectTextAsync("#roll-missing", "Missing (2)");
        await phone.Page.GetByLabel("Undo, Léa Martin").ClickAsync();
        await page.ExpectTextAsync("#roll-missing", "Missing (3)");
        await Expect(names).ToHaveTextAsync(["Zoé Bernard", "Léa Martin", "Nadia Petit", "Adam Roux"]);
        await page.SaveScreenshotAsync("scanner-roll-en");
        await phone.Page.AssertAccessibleAndResponsiveAsync("scanner-roll");

        await TapAsync("#roll-types [data-key=pupil] button");
        await Expect(names).ToHaveTextAsync(["Léa Martin", "Adam Roux"]);
        await page.OpenDetailsAsync();
        await phone.Page.Locator("#details-language select").SelectOptionAsync("fr");
        await TapAsync("#details-close");
        await page.ExpectTextAsync("#roll-missing", "Absents (2)");
        await page.SaveScreenshotAsync("scanner-roll-fr");
        await TapAsync("#roll-present");
        await Expect(names).ToHaveTextAsync(["Zoé Bernard"]);
        await TapAsync("#roll-back");
        await Expect(names).ToHaveCountAsync(0);
        await page.SaveScreenshotAsync("scanner-roll-button-fr");

        await phone.Page.Context.SetOfflineAsync(false);
        await page.OpenAsync(await door.AddReaderAsync("Without names", Cancellation));
        await page.WaitUntilReadyForOfflineUseAsync();
        await TapAsync("#open-roll");
        await page.ExpectTextAsync("#roll-status", "Cette liste peut être incomplète.");

        Task TapAsync(string selector) => phone.Page.Locator(selector).ClickAsync();

        async Task CheckInAsync(string name)
        {
            await TapAsync($"#roll-list > li:has-text('{name}')");
            await Expect(phone.Page.GetByLabel($"Undo, {name}")).ToBeVisibleAsync();
        }
    }

    private static async Task AddAttendeesAsync(HttpClient staff, string type, string typeName, string[] names)
    {
        using var savedType = await staff.PutAsJsonAsync(
            $"/api/campaigns/scanner-roll/ticket-types/{type}",
            new { name = typeName },
            Cancellation
        );
        savedType.EnsureSuccessStatusCode();
        foreach (var name in names)
        {
            using var saved = await staff.PostAsJsonAsync(
                "/qrcode/scanner-roll/save-certificate/",
                new { data = new { name }, type },
                Cancellation
            );
            saved.EnsureSuccessStatusCode();
        }
    }
}
