using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

public sealed class OldLauncherTests
{
    [Fact]
    public async Task Kiosk_WhoseLauncherCannotReplacePages_OffersNoServiceAndTellsStaffWhy()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var kiosk = await ConsoleBrowser.OpenAsync(api.BaseAddress, token: null, locale: "fr-FR");
        await kiosk.Page.GotoAsync($"/terminal?printing=cups#token={token}");
        var connection = kiosk.Page.Locator("#connection");
        await Expect(connection).ToHaveAttributeAsync("data-state", "connected");

        await kiosk.Page.EvaluateAsync("() => actorsLauncher({ printer: null, job: null })");

        await Expect(connection).ToContainTextAsync("son lanceur (actors-kiosk) est trop ancien");
        await Expect(kiosk.Page.Locator("#service")).ToBeHiddenAsync();
        await Expect(kiosk.Page.Locator("#qr")).ToBeHiddenAsync();
        await kiosk.Page.AssertAccessibleAndResponsiveAsync("kiosk-old-launcher");
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/status");
        await Expect(desk.MainContent).ToContainTextAsync("too old, takes no jobs. Install the current launcher");

        await kiosk.Page.ReloadAsync();
        await Expect(connection).ToHaveAttributeAsync("data-state", "connected");
        await kiosk.Page.EvaluateAsync(
            "() => actorsLauncher({ printer: { abilities: null, reasons: [] }, job: null, canReplacePages: true })"
        );

        await Expect(kiosk.Page.Locator("#service")).ToBeVisibleAsync();
        await Expect(desk.MainContent.Locator(".list[role=status]")).Not.ToContainTextAsync("too old");
    }
}
