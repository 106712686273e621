namespace Actors.Browser.Tests.Notifications;

/// <summary>
/// End-to-end push tests. The API encrypts and signs each message, a push service relays it, Firefox decrypts it and
/// the service worker shows it.
/// </summary>
public sealed class RealPushTests
{
    private static readonly TimeSpan s_waitTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(50);
    private static readonly object[] s_actions =
    [
        new { action = "ack", title = "OK" },
        new { action = "forget", title = "No more" },
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Notification_IsShown_AndIsClosedOnceReadOnAnyDevice()
    {
        await using var portal = await Portal.StartAsync();
        await using var service = await BrowserPushService.StartAsync();
        await using var firefox = await StartSubscribedFirefoxAsync(portal, service);
        using var desk = await portal.SubscribeAsync("ada");

        var ready = await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Ready",
                body = "Bring your passport.",
                actions = s_actions,
            }
        );
        await WaitForNotificationsAsync(firefox, "Ready|Bring your passport.");
        await portal.PollUntilAsync($"/api/notifications/{ready}", body =>
            body["deliveries"]!.AsArray().Count(delivery => delivery!["shown"] is not null) == 1
        );
        Assert.Equal(ready, (string?)(await portal.PushService.WaitForNextMessageAsync(Cancellation)).Json["id"]);

        // The action button marks the notification as read.
        await firefox.ClickNotificationAsync("Ready", "ack");
        await portal.PollUntilAsync("ada", "/push/notifications", body => (int)body["unread"]! == 0);
        await WaitForNotificationsAsync(firefox);

        // Clicking the notification opens its URL and marks it as read.
        var page = GetApiOrigin(portal) + "/print";
        var open = await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Print it",
                url = page,
            }
        );
        await WaitForNotificationsAsync(firefox, "Print it|");
        await firefox.ClickNotificationAsync("Print it");
        await WaitUntilAsync(async () => (await firefox.GetTabUrlsAsync()).Contains(page));
        await portal.PollUntilAsync("ada", "/push/notifications", body =>
            (bool)body["items"]!.AsArray().Single(item => (string?)item!["id"] == open)!["acked"]!
        );

        // When a notification is read on another device, the open notification page closes it in this browser.
        var elsewhere = await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Elsewhere",
            }
        );
        await WaitForNotificationsAsync(firefox, "Elsewhere|");
        await portal.MarkNotificationAsync("ada", elsewhere, "ack");
        await WaitForNotificationsAsync(firefox);
        var last = await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Last",
                topic = "dossier-12345",
            }
        );
        await WaitForNotificationsAsync(firefox, "Last|");
        await portal.PollUntilAsync($"/api/notifications/{last}", body => (int?)body["counts"]!["sent"] == 2);
        Assert.Equal(4, service.AcceptedCount);

        // While no page is open, the next push closes it.
        await firefox.GoToAsync("about:blank");
        await portal.MarkNotificationAsync("ada", last, "ack");
        await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Later",
            }
        );
        await WaitForNotificationsAsync(firefox, "Later|");
        Assert.Empty(service.Errors);
    }

    [Fact]
    public async Task Notification_WithNoPageOpen_ArrivesAfterReconnecting_AndOfflineActionsAreSentLater()
    {
        await using var portal = await Portal.StartAsync();
        await using var service = await BrowserPushService.StartAsync();
        await using var firefox = await StartSubscribedFirefoxAsync(portal, service);

        // No page is open, and the browser is disconnected when the notification is sent.
        await firefox.GoToAsync("about:blank");
        service.BlockConnections();
        var late = await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Late",
                actions = s_actions,
            }
        );
        await WaitUntilAsync(() => Task.FromResult(service.AcceptedCount == 1));
        Assert.Empty(await firefox.GetNotificationsAsync());
        service.AllowConnections();
        await WaitForNotificationsAsync(firefox, "Late|");

        // The user dismisses the notification while the API is down.
        await portal.Api.StopAsync();
        await firefox.ClickNotificationAsync("Late", "forget");
        await WaitForNotificationsAsync(firefox);
        await portal.Api.RestartAsync("--Push:AllowPrivateEndpoints=true");
        Assert.Equal(1, (int)(await portal.GetAsUserAsync("ada", "/push/notifications"))["unread"]!);

        // The next push message wakes the service worker, which then sends the queued dismissal to the API.
        await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Next",
            }
        );
        await WaitForNotificationsAsync(firefox, "Next|");
        await portal.PollUntilAsync("ada", "/push/notifications", body =>
            body["items"]!.AsArray().All(item => (string?)item!["id"] != late)
        );
        Assert.Empty(service.Errors);
    }

    [Fact]
    public async Task Subscription_DroppedByThePushService_IsRenewedByTheWorkerAsTheSameDevice()
    {
        await using var portal = await Portal.StartAsync();
        await using var service = await BrowserPushService.StartAsync();
        await using var firefox = await StartSubscribedFirefoxAsync(portal, service);
        var before = (await portal.GetAsUserAsync("ada", "/push/subscriptions"))["items"]![0]!;
        await firefox.GoToAsync("about:blank");

        service.DropSubscriptions();
        await portal.PollUntilAsync("ada", "/push/subscriptions", body =>
            (string?)body["items"]![0]!["endpointHash"] != (string?)before["endpointHash"]
        );

        var after = Assert.Single((await portal.GetAsUserAsync("ada", "/push/subscriptions"))["items"]!.AsArray())!;
        Assert.Equal((string?)before["id"], (string?)after["id"]);
        await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Still here",
            }
        );
        await WaitForNotificationsAsync(firefox, "Still here|");
        Assert.Empty(service.Errors);
    }

    [Fact]
    public async Task Portal_OnAnotherOrigin_NotifiesThroughItsOwnServiceWorker()
    {
        await using var site = new PortalSite();
        await using var portal = await Portal.StartAsync($"--Cors:Origins:0={site.Origin}");
        await using var service = await BrowserPushService.StartAsync();
        await using var firefox = await Firefox.StartAsync(service.Port, Cancellation);
        await site.StartAsync(GetApiOrigin(portal), await portal.CreateTokenAsync("ada"));
        await firefox.AllowNotificationsAsync(site.Origin);
        await firefox.GoToAsync(site.Origin + "/");
        await firefox.WaitForValueAsync("document.querySelector('#state').textContent", "off");

        await firefox.ClickAsync("#on");
        await firefox.WaitForValueAsync("document.querySelector('#state').textContent", "on");
        await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Ready",
                url = "/permits/4711",
                actions = s_actions,
            }
        );
        await WaitForNotificationsAsync(firefox, "Ready|");
        Assert.Equal(
            "the portal's own",
            await firefox.EvaluateAsync(
                "new Promise((resolve) => { navigator.serviceWorker.onmessage = (event) => resolve(event.data); navigator.serviceWorker.ready.then((worker) => worker.active.postMessage('who')); })"
            )
        );
        await firefox.ClickNotificationAsync("Ready", "ack");
        await portal.PollUntilAsync("ada", "/push/notifications", body => (int)body["unread"]! == 0);

        // A relative URL is resolved against the portal's origin.
        await portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "permits",
                summary = "Again",
                url = "/permits/4711",
            }
        );
        await WaitForNotificationsAsync(firefox, "Again|");
        await firefox.ClickNotificationAsync("Again");
        await WaitUntilAsync(async () => (await firefox.GetTabUrlsAsync()).Contains(site.Origin + "/permits/4711"));

        await firefox.ClickAsync("#off");
        await firefox.WaitForValueAsync("document.querySelector('#state').textContent", "off");
        await portal.PollUntilAsync("ada", "/push/subscriptions", body => body["items"]!.AsArray().Count == 0);
        Assert.Empty(service.Errors);
    }

    /// <summary>Returns the API's origin on localhost, where service workers are allowed without HTTPS.</summary>
    private static string GetApiOrigin(Portal portal) => $"http://localhost:{portal.Api.BaseAddress.Port}";

    /// <summary>Starts a Firefox in which the user "ada" has subscribed on the notification page.</summary>
    private static async Task<Firefox> StartSubscribedFirefoxAsync(Portal portal, BrowserPushService service)
    {
        var firefox = await Firefox.StartAsync(service.Port, Cancellation);
        try
        {
            await firefox.AllowNotificationsAsync(GetApiOrigin(portal));
            await firefox.GoToAsync(
                $"{GetApiOrigin(portal)}/notifications#token={await portal.CreateTokenAsync("ada")}"
            );
            await firefox.ClickAsync("#push-on");
            await firefox.WaitForValueAsync("String(document.querySelectorAll('#device-items h3').length)", "1");
            return firefox;
        }
        catch
        {
            await firefox.DisposeAsync();
            throw;
        }
    }

    private static Task WaitForNotificationsAsync(Firefox firefox, params string[] expected) =>
        WaitUntilAsync(
            async () => (await firefox.GetNotificationsAsync()).SequenceEqual(expected, StringComparer.Ordinal),
            async () => string.Join("; ", await firefox.GetNotificationsAsync())
        );

    private static async Task WaitUntilAsync(Func<Task<bool>> condition, Func<Task<string>>? describe = null)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(s_waitTimeout);
        while (!await condition())
        {
            if (timeout.IsCancellationRequested)
            {
                var state = describe is null ? "" : await describe();
                throw new TimeoutException($"The condition was not met in time. {state}");
            }

            await Task.Delay(s_pollInterval, TimeProvider.System, Cancellation);
        }
    }
}
