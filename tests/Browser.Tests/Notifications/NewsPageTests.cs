using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Notifications;

public sealed class NewsPageTests
{
    [Fact]
    public async Task Citizen_WithoutAnAccount_SubscribesReceivesChangesTopicsAndUnsubscribes()
    {
        await using var portal = await Portal.StartAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(portal.Api.BaseAddress, "/console/notifications/topics");
        foreach (var name in (string[])["Culture", "Marchés", "Travaux"])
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
        await page.GetByLabel("Marchés").CheckAsync();
        await desk.ClickAsync("Marchés");
        await desk.ClickAsync("Remove");
        await desk.SubmitDialogAsync();
        await page.Locator("#save").ClickAsync();
        await Expect(page.Locator("#problem")).ToContainTextAsync("Les thèmes ont changé");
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

        // The push service delivers a correction before the message that it corrects.
        var wrong = await SendAsync("Tunnel ouvert");
        await push.DeliverAsync(await SendAsync("Tunnel fermé"));
        await push.DeliverAsync(wrong);
        var shown = await BrowserPush.GetShownNotificationsAsync(phone);
        Assert.Contains(shown, text => text.StartsWith("Pont fermé|Travaux|", StringComparison.Ordinal));
        Assert.Contains(shown, text => text.StartsWith("Tunnel fermé|", StringComparison.Ordinal));
        Assert.Contains(shown, text => text.Contains(": Tunnel ouvert|", StringComparison.Ordinal));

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
        await Expect(page.Locator("#latest h2")).ToHaveTextAsync(["Pont rouvert", "Pont fermé"]);
        await Expect(page.Locator("#earlier article h2")).ToHaveTextAsync(["Tunnel fermé", "Tunnel ouvert"]);

        // The browser loses its subscription.
        await page.EvaluateAsync("localStorage.removeItem('test.subscribed')");
        await page.ReloadAsync();
        await Expect(page.Locator("#problem")).ToContainTextAsync("ne reçoit plus les notifications");
        await page.GetByLabel("Culture").CheckAsync();
        await page.Locator("#save").ClickAsync();
        await Expect(page.Locator("#state")).ToContainTextAsync("Culture, Travaux.");
        await page.AssertAccessibleAndResponsiveAsync("news-subscribed");
        await page.Locator("#unsubscribe").ClickAsync();
        await Expect(page.Locator("#save")).ToHaveTextAsync("Activer les notifications");
        await portal.PollUntilAsync("/api/push/everyone", audience => (int)audience["devices"]! == 0);

        async Task<PushedMessage> SendAsync(string summary)
        {
            await portal.SendNotificationAsync(
                new
                {
                    everyone = true,
                    origin = "Mairie",
                    summary,
                }
            );
            return await portal.PushService.WaitForNextMessageAsync(TestContext.Current.CancellationToken);
        }
    }
}
