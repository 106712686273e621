using Actors.Api.Https;
using Actors.Api.Operations;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

public sealed class LocalAuthorityTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Administrator_WithTheKeyboard_ReplacesABroadAuthorityAndIsLedThroughThePhones()
    {
        MachineNames names = new(["localhost"], [IPAddress.Loopback, IPAddress.Parse("192.168.1.20")])
        {
            Subnets = [IPNetwork.Parse("192.168.1.0/24")],
        };
        await using var api = await ApiServer.StartAsync(
            services => services.AddSingleton<MachineNamesSource>(() => names),
            "--Https:Port=0"
        );
        var fingerprint = BroadAuthority.Write(api.DataPath);
        await api.Services.GetRequiredService<LocalNetwork>().OpenAsync(address: null);
        using var campaign = await api.CreateCampaignAsync();
        await campaign.AddReaderAsync("Unused", Cancellation);
        var cellar = await campaign.AddReaderAsync("Cellar", Cancellation);
        var (ticket, _) = await campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        await campaign.ScanAsync(cellar, ticket, Cancellation, unsent: 2);
        await Eventually.TrueAsync(async () => await campaign.CountUnsentScansAsync(Cancellation) == 2);
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/status");
        await Expect(desk.MainContent).ToContainTextAsync("has more rights than it needs");
        await desk.Page.AssertAccessibleAndResponsiveAsync("authority-broad");

        await desk.MainContent.GetByRole(AriaRole.Button, new() { Name = "Replace the authority" }).PressAsync("Enter");
        await Expect(desk.Dialog.Locator("li")).ToContainTextAsync("Cellar");
        var submit = desk.Dialog.Locator("[type=submit]");
        await submit.PressAsync("Enter");
        await Expect(desk.Dialog).ToContainTextAsync("Nothing was replaced");
        await desk.Page.AssertAccessibleAndResponsiveAsync("authority-unsynced");
        await desk.Field("Do not wait for these scanners").PressAsync("Space");
        await submit.PressAsync("Enter");

        await Expect(desk.StatusNotice).ToContainTextAsync("The authority is replaced.");
        await Expect(desk.MainContent).ToContainTextAsync(fingerprint);
        await Expect(desk.Page.Locator("main:focus-within")).ToBeAttachedAsync();
        await using var french = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/status", locale: "fr-FR");
        await Expect(french.MainContent).ToContainTextAsync("Supprimer l’ancien certificat");
        await Expect(french.MainContent).ToContainTextAsync("http://192.168.1.20:");
        await french.Page.AssertAccessibleAndResponsiveAsync("authority-replaced", savesWholePage: true);

        await desk.ClickAsync("All phones are done");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent.Locator(".list[role=status]")).Not.ToContainTextAsync("certificate authority");
        await Expect(desk.MainContent).Not.ToContainTextAsync(fingerprint);
    }
}
