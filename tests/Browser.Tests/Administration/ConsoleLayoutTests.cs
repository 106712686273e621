using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

public sealed class ConsoleLayoutTests
{
    /// <summary>Records the position of the tabs after every change, so also while a page loads.</summary>
    private const string WatchTabsScript = """
        () => {
          window.watcher?.disconnect();
          window.positions = new Set();
          window.watcher = new MutationObserver(() => {
            const tabs = document.querySelector('.tabs');
            if (tabs) positions.add(Math.round(tabs.getBoundingClientRect().top + scrollY));
          });
          watcher.observe(document.body, { childList: true, characterData: true, subtree: true });
        }
        """;

    /// <summary>French has the longest texts.</summary>
    [Fact]
    public async Task NewEventAndTabs_InFrench_FitTheScreenAndStayInPlace()
    {
        var words = Languages.Find("fr")!;
        var api = await SharedServer.GetAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/campaigns", locale: "fr-FR");
        await desk.ClickAsync(words.L("New event"));
        await desk.Field(words.L("Name")).FillAsync("Rencontres des associations de Montclair");
        await desk.Field(words.L("First day")).FillAsync("2036-07-09");
        await desk.Field(words.L("Last day")).FillAsync("2036-07-11");
        await Expect(desk.Dialog).ToContainTextAsync("04:00");
        await Expect(desk.Dialog.Locator("h2")).ToBeInViewportAsync();
        await Expect(desk.Dialog.Locator("[type=submit]")).ToBeInViewportAsync(new() { Ratio = 1 });
        await desk.Page.AssertAccessibleAndResponsiveAsync("layout-new-event");

        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent.GetByText(words.L("How will people get their tickets?"))).ToBeInViewportAsync();
        await Expect(desk.PageHeading).ToContainTextAsync("Rencontres des associations");
        await Expect(desk.MainContent.Locator(".tabs a")).ToHaveCountAsync(6);
        await desk.Page.AssertAccessibleAndResponsiveAsync("layout-first-page");
        await ExpectSteadyTabsAsync(desk, width: 1280);
        await ExpectSteadyTabsAsync(desk, width: 360);
        await desk.OpenTabAsync(words.L("Attendees"));
        await desk.Page.AssertAccessibleAndResponsiveAsync("layout-attendees");

        await desk.Page.GotoAsync("/console/permits");
        await ExpectSteadyTabsAsync(desk, width: 360);
        await desk.OpenTabAsync(words.L("All permits"));
        await desk.Page.AssertAccessibleAndResponsiveAsync("layout-permits");
    }

    /// <summary>Checks that every tab is visible without scrolling, and that opening it does not move the tabs.</summary>
    private static async Task ExpectSteadyTabsAsync(ConsoleBrowser desk, int width)
    {
        await desk.Page.SetViewportSizeAsync(width, 800);
        var tabs = desk.MainContent.Locator(".tabs a");
        await tabs.First.WaitForAsync();
        await desk.Page.EvaluateAsync(WatchTabsScript);
        foreach (var tab in await tabs.AllAsync())
        {
            await Expect(tab).ToBeInViewportAsync(new() { Ratio = 1 });
            await desk.OpenTabAsync(await tab.InnerTextAsync());
        }

        Assert.Single(await desk.Page.EvaluateAsync<int[]>("() => [...positions]"));
    }
}
