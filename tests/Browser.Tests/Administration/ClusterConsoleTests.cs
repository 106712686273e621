using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

public sealed class ClusterConsoleTests
{
    [Fact]
    public async Task Console_WithPageAndWebSocketOnDifferentApiProcesses_WorksUntilSignOut()
    {
        Prerequisites.Require(Prerequisite.PostgreSql);
        await using var cluster = await ProcessCluster.StartAsync(
            silos: 1,
            apis: 2,
            TestContext.Current.CancellationToken
        );
        var other = cluster.Apis[1].Process.BaseAddress;
        await using var desk = await ConsoleBrowser.OpenAsync(cluster.Apis[0].Process.BaseAddress, "/console/sign-in");
        var fromOther = await desk.Page.APIRequest.GetAsync($"{other}console");
        await desk.Page.RouteAsync(
            "**/console",
            route => route.FulfillAsync(new() { Response = fromOther }),
            new() { Times = 1 }
        );
        // Chromium treats a page from an intercepted request as a public site. Such a page needs this permission to
        // connect to localhost.
        await desk.Page.Context.GrantPermissionsAsync(["local-network-access"]);
        var sockets = 0;
        desk.Page.WebSocket += (_, socket) =>
            sockets += socket.Url.Contains("/_blazor", StringComparison.Ordinal) ? 1 : 0;
        await desk.Page.GotoAsync("/console");
        await Expect(desk.Page.Locator("#menu li a")).ToHaveCountAsync(14);
        Assert.Equal(1, sockets);

        foreach (var entry in await desk.Page.Locator("#menu li a").AllAsync())
        {
            await entry.ClickAsync();
            await Expect(entry).ToHaveAttributeAsync("aria-current", "page");
            await Expect(desk.MainContent.Locator(".empty, tbody tr, .card, form").First).ToBeVisibleAsync();
            await Expect(desk.MainContent.Locator("[aria-busy], [role=alert]")).ToHaveCountAsync(0);
        }

        await desk.Page.APIRequest.PostAsync($"{other}console/sign-out");
        await Expect(desk.MainContent).ToContainTextAsync("Sign in to the console");
    }
}
