using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Notifications;

public sealed class NewsPageTests
{
    [Fact]
    public async Task Citizen_WithoutAnAccount_SubscribesReceivesChangesTopicsAndUnsubscribes()
    {
        await using var portal = await Portal.StartAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(portal.Api.BaseAddress, "/console/notifications/topics");
        foreach (var name in (string[])["Culture", "Travaux"])
        {
            await desk.ClickAsync("New topic");
            await desk.Page.Locator("dialog input[name=Name]").FillAsync(name);
            await desk.SubmitDialogAsync();
        }

        await using var phone = await Phone.CreateAsync();
        phone.UsesFullBrowser = true;
        await phone.OpenAsync("fr-FR", cameras: 0);
        using var device = portal.PushService.Subscribe();
        var push = await BrowserPush.AttachAsync(phone, portal.Api.BaseAddress, device, scope: "/news");
        var page = phone.Page;
        await page.GotoAsync(portal.Api.BaseAddress.AbsoluteUri);
        await page.GetByRole(AriaRole.Link, new() { Name = "S’abonner aux notifications" }).ClickAsync();
        await page.Locator("#save").ClickAsync();
        await Expect(page.Locator("#problem")).ToHaveTextAsync("Choisissez au moins un thème.");
        await page.GetByLabel("Travaux").CheckAsync();
        await page.Locator("#save").ClickAsync();
        await Expect(page.Locator("#state")).ToContainTextAsync("Travaux.");

        await desk.ClickAsync("Travaux");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-push-topics");
        await desk.ClickAsync("Write to subscribers");
        await Expect(desk.MainContent).ToContainTextAsync("Subscribed devices: 1.");
        await desk.Field("Title").FillAsync("Pont fermé");
        await desk.Field("Send to all subscribers of Travaux").CheckAsync();
        await desk.ClickAsync("Send");
        await Expect(desk.DetailValue("Status")).ToHaveTextAsync("Sent · 1 device reached");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-push-broadcast");
        await push.DeliverAsync(
            await portal.PushService.WaitForNextMessageAsync(TestContext.Current.CancellationToken)
        );

        await Expect(page.Locator("#latest h2")).ToHaveTextAsync("Pont fermé");

        // This message never reaches the browser.
        await portal.SendNotificationAsync(
            new
            {
                everyone = true,
                origin = "Mairie",
                summary = "Pont rouvert",
            }
        );
        await page.ReloadAsync();
        await Expect(page.Locator("#state")).ToContainTextAsync("Travaux.");
        await Expect(page.Locator("article h2")).ToHaveTextAsync(["Pont rouvert", "Pont fermé"]);
        await page.GetByLabel("Culture").CheckAsync();
        await page.Locator("#save").ClickAsync();
        await Expect(page.Locator("#state")).ToContainTextAsync("Culture, Travaux.");
        await page.AssertAccessibleAndResponsiveAsync("news-subscribed");
        await page.Locator("#unsubscribe").ClickAsync();
        await Expect(page.Locator("#save")).ToHaveTextAsync("Activer les notifications");
        await portal.PollUntilAsync("/api/push/everyone", audience => (int)audience["devices"]! == 0);
    }
}
