using Actors.Webhooks;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Webhooks;

public sealed class WebhookConsoleTests
{
    private const string InternalHostsSetting = "--Webhooks:InternalHosts=127.0.0.1";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Webhook_IsRegisteredTestedAndRepaired_AndItsEventSurvivesAnApiCrash()
    {
        await using var receiver = await WebhookReceiver.StartAsync();
        await using var api = await ApiProcess.StartAsync(Cancellation, InternalHostsSetting);
        var (page, secret) = await RegisterAsync(api, receiver);

        receiver.ResponseStatusCode = null;
        using var client = api.CreateClient();
        var dossier = new SampleDossier().WithDates(new DateOnly(2026, 1, 1), ends: null);
        using var saved = await client.PutAsJsonAsync($"/api/dossiers/{dossier.Key}", dossier.Json, Cancellation);
        saved.EnsureSuccessStatusCode();
        var unanswered = await receiver.WaitForNextWebhookAsync();
        await api.KillAsync();
        receiver.ResponseStatusCode = 401;
        await api.RestartAsync(Cancellation, InternalHostsSetting);
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, page, locale: "fr-FR");
        var repeated = await receiver.WaitForNextWebhookAsync();
        Assert.Equal((unanswered.Id, unanswered.Body, "alert.opened"), (repeated.Id, repeated.Body, repeated.Type));

        await Expect(desk.MainContent).ToContainTextAsync("HTTP 401. Vérifiez l’adresse");
        Assert.Matches(
            "A webhook cannot deliver",
            await client.GetStringAsync(new Uri("/api/status", UriKind.Relative), Cancellation)
        );
        await desk.Row("Alerte ouverte").Locator("summary").ClickAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-webhook");
        await desk.ClickAsync("Ignorer cet événement");
        await Expect(desk.Row("Alerte ouverte")).ToContainTextAsync("Ignoré");
        await desk.ClickAsync("Désactiver");
        await desk.ClickAsync("Renvoyer", desk.Row("Alerte ouverte"));
        await Expect(desk.DetailValue("En attente")).ToHaveTextAsync("1");
        await using var other = await WebhookReceiver.StartAsync();
        await desk.ClickAsync("Autres actions");
        await desk.ClickAsync("Modifier");
        await desk.Field("Adresse").FillAsync(other.Url);
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("Autres actions");
        await desk.ClickAsync("Remplacer le secret");
        await desk.Field("Chevauchement en heures").FillAsync("0");
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("Activer");

        var resent = await other.WaitForNextWebhookAsync();
        Assert.Equal(unanswered.Id, resent.Id);
        Assert.True(
            resent.IsSignedWith(await desk.MainContent.Locator(".copyable code").InnerTextAsync())
                && !resent.IsSignedWith(secret)
        );
        await desk.ClickAsync("Autres actions");
        await desk.ClickAsync("Supprimer");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync("Aucun webhook.");
    }

    private static async Task<(string Page, string Secret)> RegisterAsync(ApiProcess api, WebhookReceiver receiver)
    {
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/webhooks");
        await desk.ClickAsync("New webhook");
        await desk.Field("Name").FillAsync("Case management");
        await desk.Field("Address").FillAsync("https://192.168.1.1/in");
        await desk.Field("First check-in").CheckAsync();
        await desk.Field("Alert opened").CheckAsync();
        await desk.Field("For all events, including future ones").CheckAsync();
        await desk.Field("Contact email").FillAsync("it@example.org");
        await desk.ClickAsync("Save");
        await Expect(desk.Dialog).ToContainTextAsync("Webhooks:InternalHosts");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-webhook-new");
        await desk.Field("Address").FillAsync(receiver.Url);
        await desk.SubmitDialogAsync();
        var secret = await desk.MainContent.Locator("code").InnerTextAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-webhooks");

        // Postpone the webhook's next retry by hours, as after many failures. A test delivery must still be sent at
        // once.
        await using var storage = new ServiceCollection()
            .AddSqliteStorage(api.DataPath, exclusive: false)
            .AddStores(SiloModules.All)
            .BuildServiceProvider();
        var hooks = storage.GetRequiredService<WebhookStore>();
        await hooks.SaveRetryStateAsync(
            (await hooks.ListAsync(Cancellation))[0] with
            {
                Failures = 11,
                RetryAt = TimeProvider.System.GetUtcNow().AddHours(7),
            },
            Cancellation
        );
        await desk.ClickAsync("Case management");
        await desk.ClickAsync("Send a test");
        await Expect(desk.Row("delivered")).ToContainTextAsync("HTTP 204");
        Assert.True((await receiver.WaitForNextWebhookAsync()).IsSignedWith(secret));
        return (desk.Page.Url, secret);
    }
}
