using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Notifications;

/// <summary>Tests a user's notification page and its service worker on a phone.</summary>
public sealed class NotificationPageTests
{
    private static readonly TimeSpan s_waitTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(100);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "Gate")]
    public async Task Notification_AfterSubscribing_IsShownAndDisappearsOnceRead()
    {
        await using var portal = await Portal.StartAsync();
        await using var phone = await Phone.CreateAsync();
        phone.UsesFullBrowser = true;
        await phone.OpenAsync("fr-FR", cameras: 0);
        using var device = portal.PushService.Subscribe();
        var push = await BrowserPush.AttachAsync(phone, portal.Api.BaseAddress, device);
        var page = phone.Page;
        await page.GotoAsync(await portal.GetPageUrlAsync("ada"));

        await Expect(page.Locator("#push-words")).ToContainTextAsync("Recevez vos notifications");
        Assert.DoesNotContain("token", page.Url, StringComparison.Ordinal);
        await phone.SaveScreenshotAsync("notifications-before");
        await page.GetByRole(AriaRole.Button, new() { Name = "Activer les notifications" }).ClickAsync();
        await Expect(page.Locator("#push-words")).ToHaveTextAsync("Les notifications sont activées sur cet appareil.");
        await Expect(page.Locator("#device-items h3")).ToContainTextAsync(["(cet appareil)"]);
        var details = page.Locator("#device-items .meta");
        await Expect(details).ToContainTextAsync("aucune notification reçue");
        var rename = page.Locator("#device-items").GetByRole(AriaRole.Button, new() { Name = "Renommer" });
        await rename.FocusAsync();

        var id = await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permis",
                summary = "Votre permis est prêt",
                body = "Apportez une pièce d’identité.",
                url = "https://portal.example.org/4711",
                locale = "fr",
            }
        );
        await DeliverAsync(phone, push, await portal.PushService.WaitForNextMessageAsync(Cancellation), shown =>
            shown.Length > 0
        );
        Assert.Equal(
            [$"Votre permis est prêt|Apportez une pièce d’identité.|{id}"],
            await BrowserPush.GetShownNotificationsAsync(phone)
        );
        await Expect(page.Locator("#list-title")).ToHaveTextAsync("1 nouvelle notification");
        await Expect(page.Locator("#items h3")).ToHaveTextAsync(["Votre permis est prêt"]);
        Assert.Equal("(1) Notifications · Actors", await page.TitleAsync());
        await Expect(details).ToContainTextAsync("dernier envoi");
        await Expect(rename).ToBeFocusedAsync();
        await page.Locator("#device-items").GetByRole(AriaRole.Button, new() { Name = "Envoyer un test" }).ClickAsync();
        await DeliverAsync(phone, push, await portal.PushService.WaitForNextMessageAsync(Cancellation), shown =>
            shown.Length == 2
        );
        await Expect(page.Locator("#device-items .help")).ToHaveTextAsync(["L’appareil a bien reçu le test."]);
        await page.AssertAccessibleAndResponsiveAsync("notifications-list");

        await page.GetByRole(AriaRole.Button, new() { Name = "Marquer comme lue: Votre permis est prêt" }).ClickAsync();
        await WaitUntilAsync(async () =>
            await BrowserPush.GetShownNotificationsAsync(phone) is [var only]
            && !only.EndsWith(id, StringComparison.Ordinal)
        );
        await Expect(page.Locator("#items h3")).ToHaveTextAsync(["Notification de test"]);
        await page.Locator("#language select").SelectOptionAsync("en");
        await page.Locator("#show-all").ClickAsync();
        await Expect(page.Locator("#list-title")).ToHaveTextAsync("1 new notification");
        await Expect(page.Locator("#items li")).ToHaveCountAsync(2);

        await page.Locator("#push-off").ClickAsync();
        await Expect(page.Locator("#no-devices")).ToBeVisibleAsync();
        await Expect(page.Locator("#push-on")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Subscription_InASharedBrowser_MovesToAnotherUserOnlyOnRequest()
    {
        await using var portal = await Portal.StartAsync();
        await using var phone = await Phone.CreateAsync();
        phone.UsesFullBrowser = true;
        await phone.OpenAsync("en-GB", cameras: 0);
        using var device = portal.PushService.Subscribe();
        await BrowserPush.AttachAsync(phone, portal.Api.BaseAddress, device);
        var page = phone.Page;
        await page.GotoAsync(await portal.GetPageUrlAsync("ann"));
        await page.Locator("#push-on").ClickAsync();
        await ExpectButtonAndDeviceCountsAsync("#push-off", ann: 1, bob: 0);

        await page.EvaluateAsync("(url) => location.assign(url)", await portal.GetPageUrlAsync("bob"));
        await ExpectButtonAndDeviceCountsAsync("#push-on", ann: 1, bob: 0);
        await page.Locator("#push-on").ClickAsync();
        await ExpectButtonAndDeviceCountsAsync("#push-off", ann: 0, bob: 1);

        async Task ExpectButtonAndDeviceCountsAsync(string button, int ann, int bob)
        {
            await Expect(page.Locator(button)).ToBeVisibleAsync();
            Assert.Equal((ann, bob), (await CountAsync("ann"), await CountAsync("bob")));
        }

        async Task<int> CountAsync(string user) =>
            (await portal.GetAsUserAsync(user, "/push/subscriptions"))["items"]!.AsArray().Count;
    }

    [Fact]
    public async Task Device_RemovedElsewhere_IsOffOnTheOpenPage_AndStaysOff()
    {
        await using var portal = await Portal.StartAsync();
        await using var phone = await Phone.CreateAsync();
        phone.UsesFullBrowser = true;
        await phone.OpenAsync("en-GB", cameras: 0);
        using var device = portal.PushService.Subscribe();
        await BrowserPush.AttachAsync(phone, portal.Api.BaseAddress, device);
        var page = phone.Page;
        await page.GotoAsync(await portal.GetPageUrlAsync("ada"));

        await TurnOnAsync();
        await page.Locator("#device-items").GetByRole(AriaRole.Button, new() { Name = "Pause" }).ClickAsync();
        await Expect(page.Locator("#push-words")).ToHaveTextAsync("Notifications are paused for this device.");
        await portal.RemoveDevicesAsync("ada");
        await ExpectOffAsync();

        // The device is removed while no page is open, and the browser has lost its subscription too.
        await TurnOnAsync();
        await page.EvaluateAsync(
            "async () => (await (await navigator.serviceWorker.ready).pushManager.getSubscription()).unsubscribe()"
        );
        await page.GotoAsync("about:blank");
        await portal.RemoveDevicesAsync("ada");
        await page.GotoAsync(await portal.GetPageUrlAsync("ada"));
        await ExpectOffAsync();

        // The push service ends the subscription without the browser noticing.
        await TurnOnAsync();
        portal.PushService.Unsubscribe(device);
        await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Ready",
            }
        );
        await ExpectOffAsync();
        await page.ReloadAsync();
        await ExpectOffAsync();

        async Task TurnOnAsync()
        {
            await page.Locator("#push-on").ClickAsync();
            await Expect(page.Locator("#device-items h3")).ToContainTextAsync(["(this device)"]);
        }

        async Task ExpectOffAsync()
        {
            await Expect(page.Locator("#push-words")).ToContainTextAsync("Notifications are off for this device.");
            await Expect(page.Locator("#no-devices")).ToBeVisibleAsync();
            Assert.Empty((await portal.GetAsUserAsync("ada", "/push/subscriptions"))["items"]!.AsArray());
        }
    }

    [Fact]
    public async Task Notification_ShownWhileTheApiIsDown_IsReportedAsShownLater()
    {
        await using var portal = await Portal.StartAsync();
        await using var phone = await Phone.CreateAsync();
        phone.UsesFullBrowser = true;
        await phone.OpenAsync("en-GB", cameras: 0);
        using var device = portal.PushService.Subscribe();
        var push = await BrowserPush.AttachAsync(phone, portal.Api.BaseAddress, device);
        await phone.Page.GotoAsync(await portal.GetPageUrlAsync("ada"));
        await phone.Page.Locator("#push-on").ClickAsync();
        await Expect(phone.Page.Locator("#device-items h3")).ToHaveCountAsync(1);
        var id = await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Ready",
            }
        );
        var message = await portal.PushService.WaitForNextMessageAsync(Cancellation);
        await Expect(phone.Page.Locator("#items h3")).ToHaveTextAsync(["Ready"]);

        // Stop the API before the push message arrives, so that the service worker must queue its "shown" report.
        await portal.Api.StopAsync();
        await DeliverAsync(phone, push, message, shown => shown.Length == 1);
        await WaitUntilAsync(async () =>
            await phone.Page.EvaluateAsync<int>(
                "() => new Promise((resolve) => { indexedDB.open('actors-push').onsuccess = ({ target }) => { target.result.transaction('outbox').objectStore('outbox').count().onsuccess = (event) => resolve(event.target.result); }; })"
            ) > 0
        );
        await portal.Api.RestartAsync("--Push:AllowPrivateEndpoints=true");
        await phone.Page.ReloadAsync();

        using var http = portal.Api.CreateClient();
        await WaitUntilAsync(async () =>
            (await http.GetStringAsync(new Uri($"/api/notifications/{id}", UriKind.Relative), Cancellation)).Contains(
                "\"shown\":\"",
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public async Task Page_WithoutSiteDataOrAValidToken_ExplainsTheProblem()
    {
        await using var portal = await Portal.StartAsync();
        await using var phone = await Phone.CreateAsync();
        await phone.BlockSiteDataAsync();
        await phone.OpenAsync("en-GB", cameras: 0);

        await phone.Page.GotoAsync(await portal.GetPageUrlAsync("ada"));
        await Expect(phone.Page.Locator("#push-words")).ToContainTextAsync("blocks the site data");
        await Expect(phone.Page.Locator("#no-devices")).ToBeVisibleAsync();
        await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Ready",
            }
        );
        Assert.Matches(
            @"^permits · \d+ \w+ \d{4}, \d\d:\d\d$",
            await phone.Page.Locator("#items .meta").InnerTextAsync()
        );
        await phone.Page.Locator("#quiet-on").CheckAsync();
        await phone.Page.AssertAccessibleAndResponsiveAsync("notifications-blocked");

        await phone.Page.GotoAsync(new Uri(portal.Api.BaseAddress, "/notifications").AbsoluteUri);
        await Expect(phone.Page.Locator("#problem")).ToContainTextAsync("open this page from your portal");
        await phone.Page.GotoAsync("about:blank");
        await phone.Page.GotoAsync(new Uri(portal.Api.BaseAddress, "/notifications#token=usr_AAAA.AAAA").AbsoluteUri);
        await Expect(phone.Page.Locator("#problem")).ToContainTextAsync("This link is incomplete");
        await phone.SaveScreenshotAsync("notifications-over");
    }

    /// <summary>
    /// Delivers a push message to the service worker, and waits until the displayed notifications meet the condition.
    /// </summary>
    private static async Task DeliverAsync(
        Phone phone,
        BrowserPush push,
        PushedMessage message,
        Predicate<string[]> condition
    )
    {
        await push.DeliverAsync(message);
        await WaitUntilAsync(async () => condition(await BrowserPush.GetShownNotificationsAsync(phone)));
    }

    private static async Task WaitUntilAsync(Func<Task<bool>> condition)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(s_waitTimeout);
        while (!await condition())
        {
            await Task.Delay(s_pollInterval, TimeProvider.System, timeout.Token);
        }
    }
}
