using System.Text.RegularExpressions;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

/// <summary>Tests pages that a translator, an extension or a proxy has changed.</summary>
public sealed class RewrittenPageTests
{
    /// <summary>Replaces text nodes as Chrome's translator does, except inside the given selector.</summary>
    private const string TranslateScript = """
        skipped => {
          const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), nodes = [];
          while (walker.nextNode()) nodes.push(walker.currentNode);
          for (const node of nodes.filter(node => !node.parentElement.closest(skipped))) {
            node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data }));
          }
        }
        """;

    [Fact]
    public async Task Console_WithATranslatorAndAFormExtension_KeepsWorking()
    {
        await using var api = await TestApi.StartAsync();
        await using var staff = await OpenNewEventAsync(api);

        await staff.Page.EvaluateAsync(TranslateScript, "[translate=no]");
        await staff.Field("Name").EvaluateAsync("field => field.before(document.createElement('grammar-check'))");
        await staff.SubmitDialogAsync();

        await Expect(staff.MainContent).ToContainTextAsync("Next steps");
        await Expect(staff.Page.Locator("#recovered")).ToBeHiddenAsync();
        await Expect(staff.Page.Locator("#blazor-error-ui")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Console_StoppedByAnExtension_ReloadsAndDoesNotOfferTheFormAgain()
    {
        await using var api = await TestApi.StartAsync();
        await using var staff = await OpenNewEventAsync(api);

        await staff.Page.EvaluateAsync(TranslateScript, "script");
        await staff.Dialog.Locator("[type=submit]").ClickAsync();

        await Expect(staff.Page.Locator("#recovered")).ToBeVisibleAsync();
        await Expect(staff.PageHeading).ToBeVisibleAsync();
        await staff.Page.AssertAccessibleAndResponsiveAsync("console-recovered");
        await staff.Page.GotoAsync("/console/campaigns");
        await Expect(staff.MainContent).ToContainTextAsync("Summer fair");
        await Expect(staff.Dialog).ToHaveCountAsync(0);
    }

    [Theory]
    [InlineData("<!--.*?-->", "", "#rewritten")]
    [InlineData("<script ", "<script defer ", "main h1")]
    [InlineData("<script ", "<script async ", "main h1")]
    public async Task Console_RewrittenByAProxy_StartsOrNamesTheCause(string pattern, string replacement, string shown)
    {
        await using var api = await TestApi.StartAsync();
        await using var staff = await ConsoleBrowser.OpenAsync(api.BaseAddress);
        // Chromium treats a page from a route as remote, and would refuse its WebSocket to this machine.
        await staff.Page.Context.GrantPermissionsAsync(["local-network-access"]);
        var original = await staff.Page.APIRequest.GetAsync("/console/campaigns");
        var body = Regex.Replace(await original.TextAsync(), pattern, replacement, RegexOptions.None, Poll.Timeout);
        await staff.Page.RouteAsync("**/console/campaigns", route =>
            route.FulfillAsync(new() { ContentType = "text/html", Body = body })
        );

        await staff.Page.GotoAsync("/console/campaigns");

        await Expect(staff.Page.Locator(shown)).ToBeVisibleAsync();
        Assert.Contains("no-transform", original.Headers["cache-control"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Terminal_Translated_KeepsItsKeysAndCodes()
    {
        await using var api = await TestApi.StartAsync();
        await using var visitor = await ConsoleBrowser.OpenAsync(api.BaseAddress, token: null);
        await visitor.Page.GotoAsync("/terminal");
        await Expect(visitor.Page.Locator("#pairing-code")).Not.ToBeEmptyAsync();

        await visitor.Page.EvaluateAsync(TranslateScript, "[translate=no]");

        await Expect(visitor.Page.Locator("#pin-title font")).ToHaveCountAsync(1);
        await Expect(visitor.Page.Locator(":is(#pairing-code, #keys) font")).ToHaveCountAsync(0);
    }

    private static async Task<ConsoleBrowser> OpenNewEventAsync(ApiServer api)
    {
        var staff = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/campaigns");
        await staff.ClickAsync("New event");
        await staff.Field("Name").FillAsync("Summer fair");
        return staff;
    }
}
