using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Notifications;

public sealed class NotificationConsoleTests(NotificationConsoleTests.Server server)
    : IClassFixture<NotificationConsoleTests.Server>
{
    private readonly Portal _portal = server.Portal;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Notification_IsPreviewedAndSentToAGroupAndAPerson_AndShowsItsDelivery()
    {
        using var device = await _portal.SubscribeAsync("ada");
        await using var desk = await ConsoleBrowser.OpenAsync(_portal.Api.BaseAddress, "/console/notifications/groups");
        await desk.ClickAsync("New group");
        await desk.Field("Name").FillAsync("Parents 6/B");
        await desk.Field("User IDs").FillAsync("ada\ngrace\nomar");
        await desk.SubmitDialogAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-push-groups");
        await desk.ClickAsync("Parents 6/B");
        await desk.ClickAsync("omar");
        await desk.ClickAsync("Remove");
        await desk.SubmitDialogAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-push-group");

        await desk.ClickAsync("Write a notification");
        await desk.Field("Title").FillAsync("School closed");
        await desk.Field("Title").PressAsync("Enter");
        await Expect(desk.Field("Send to all members of Parents 6/B")).ToBeFocusedAsync();
        await desk.Field("Text").FillAsync("Snow: no classes on Monday.");
        await Expect(desk.MainContent.GetByLabel("Preview").Locator("p"))
            .ToHaveTextAsync(["Snow: no classes on Monday.", "Members of this group: 2. Subscribed devices: 1."]);
        await desk.Field("Send to all members of Parents 6/B").CheckAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-push-write");
        await desk.ClickAsync("Send");
        await Expect(desk.Row()).ToContainTextAsync(["Sent", "No device"]);
        Assert.Contains(
            "School closed",
            (await _portal.PushService.WaitForNextMessageAsync(Cancellation)).Text,
            StringComparison.Ordinal
        );
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-push-message");
        await desk.ClickAsync("Not reached");
        await Expect(desk.Row().Locator("a")).ToHaveTextAsync(["grace"]);

        await desk.ClickAsync("Write a notification");
        await desk.Field("User ID").FillAsync("ada");
        await desk.Field("Title").FillAsync("Your card is ready");
        await desk.ClickAsync("Send");
        await Expect(desk.PageHeading).ToHaveTextAsync("Your card is ready");
        Assert.Contains(
            "Your card",
            (await _portal.PushService.WaitForNextMessageAsync(Cancellation)).Text,
            StringComparison.Ordinal
        );
        await desk.ClickAsync("Messages");
        await Expect(desk.Row("School closed")).ToContainTextAsync("Sent · 1 device reached");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-push-messages");
        await desk.ClickMenuAsync("Audit log");
        await Expect(desk.Row("Wrote a notification")).ToContainTextAsync(["user ada", "group Parents 6/B"]);
    }

    [Fact]
    public async Task UserMessages_ShowWhyTheyWereNotDelivered_InFrench()
    {
        await using var service = await PushServiceDouble.StartAsync();
        service.OnRequest = static (_, response) => Task.FromResult(response.StatusCode = 400);
        using var device = service.Subscribe();
        await SendAsync("Bienvenue", "mairie");
        await _portal.SubscribeAsync("lina", device.ToJson());
        await SendAsync("Votre permis est prêt", "mairie");
        var now = TimeProvider.System.GetUtcNow();
        var quiet = new
        {
            from = $"{now.AddHours(-1):HH:mm}",
            to = $"{now.AddHours(2):HH:mm}",
            timeZone = "UTC",
        };
        await _portal.SetPreferencesAsync("lina", new { mutedOrigins = (string[])["bibliothèque"], quiet });
        await SendAsync("Livre à rendre", "bibliothèque");
        await SendAsync("C’est votre tour", "mairie", ttl: 60);
        await SendAsync("Rendez-vous demain", "mairie");
        await _portal.SetPreferencesAsync("lina", new { quiet });

        await using var desk = await ConsoleBrowser.OpenAsync(
            _portal.Api.BaseAddress,
            "/console/notifications/people",
            locale: "fr-FR"
        );
        await desk.Field("Identifiant de l’utilisateur").FillAsync("lina");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-push-people");
        await desk.ClickAsync("Consulter");

        await Expect(desk.Row())
            .ToContainTextAsync([
                "En attente jusqu’à la fin des heures calmes",
                "expire avant la fin des heures calmes",
                "« bibliothèque » en sourdine",
                "a refusé le message (code 400)",
                "Aucun appareil n’était inscrit",
            ]);
        await Expect(desk.DetailValue("Heures calmes").First).ToContainTextAsync($"{quiet.from}–{quiet.to}");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-push-person");

        async Task SendAsync(string summary, string origin, int? ttl = null) =>
            await _portal.PollUntilAsync(
                $"/api/notifications/{await _portal.SendNotificationAsync(new { user = "lina", origin, summary, ttl })}",
                message => (bool)message["done"]!
            );
    }

    [Fact]
    public async Task PushServicesPage_OpenedByItsOldUrl_ShowsTheQueueAndTheLastResponse()
    {
        await using var service = await PushServiceDouble.StartAsync();
        service.OnRequest = static (_, response) => Task.FromResult(response.StatusCode = 503);
        using var device = service.Subscribe();
        await _portal.SubscribeAsync("tom", device.ToJson());
        await _portal.SendNotificationAsync(
            new
            {
                user = "tom",
                origin = "permits",
                summary = "Ready",
            }
        );

        await using var desk = await ConsoleBrowser.OpenAsync(
            _portal.Api.BaseAddress,
            "/console/notifications/services"
        );

        var card = desk.MainContent.Locator("section.card").Filter(new() { HasText = service.Origin });
        await Expect(card).ToContainTextAsync("1 waiting, the oldest for");
        await Expect(card).ToContainTextAsync("503 · Unavailable: retrying");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-push-services");
    }

    /// <summary>The API that the tests of this class share.</summary>
    public sealed class Server : IAsyncLifetime
    {
        internal Portal Portal { get; private set; } = null!;

        public async ValueTask InitializeAsync() => Portal = await Portal.StartAsync();

        public ValueTask DisposeAsync() => Portal.DisposeAsync();
    }
}
