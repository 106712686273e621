using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Pastes the console's code into another website, and signs up there.</summary>
public sealed class EmbeddedSignUpTests
{
    private const string Route = "/api/campaigns/stories";
    private const string Settings = """
        {"isPublished": true, "questions": [
          {"text": "Age group", "isRequired": true, "kind": "choice", "choices": ["4 to 6", "7 to 9"]},
          {"text": "An adult will stay", "isRequired": true, "kind": "checkbox"}]}
        """;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Form_OnAnAllowedWebsite_TakesASignUpWithoutScripts()
    {
        var snippet = "";
        await using var town = LoopbackServer.Create();
        town.MapGet("/", () => Results.Content($"<!DOCTYPE html><h1>Our town</h1>{snippet}", "text/html"));
        await town.StartAsync(Cancellation);

        // Another host name makes it another site for the browser.
        var townUrl = $"http://localhost:{new Uri(town.Urls.First()).Port}";
        await using var api = await ApiServer.StartAsync(
            "--Mail:Enabled",
            "false",
            "--Mail:Host",
            "mail.example.org",
            "--Mail:From",
            "desk@example.org"
        );
        await PublishAsync(api);
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/settings");
        await desk.Page.GetByLabel("Websites that may embed sign-up forms").FillAsync(townUrl);
        await desk.ClickAsync("Save changes");
        await Expect(desk.MainContent).ToContainTextAsync("Your changes are saved.");
        await desk.Page.GotoAsync(new Uri(api.BaseAddress, "/console/campaigns/stories/sign-up").AbsoluteUri);
        snippet = await desk.MainContent.GetByText("<iframe").InnerTextAsync();

        await using var browser = await SharedBrowser.NewContextAsync(
            new() { Locale = "en-GB", JavaScriptEnabled = false }
        );
        var visitor = await browser.NewPageAsync();
        await visitor.GotoAsync(townUrl);
        var form = visitor.FrameLocator("iframe");
        await Expect(form.Locator("header")).ToHaveCountAsync(0);
        Assert.InRange((await form.Locator("body").BoundingBoxAsync())!.Height, 1, 960);
        await form.GetByLabel("4 January").CheckAsync();
        await form.Locator("#name").FillAsync("Ada");
        await form.GetByLabel("Email address").FillAsync("ada@example.org");
        await form.GetByLabel("Age group").SelectOptionAsync("7 to 9");
        await form.GetByLabel("An adult will stay").PressAsync("Space");
        await form.Locator("#name").PressAsync("Enter");

        await Expect(form.GetByRole(AriaRole.Heading, new() { Name = "Check your email" })).ToBeVisibleAsync();
        await Expect(desk.Row("Ada")).ToContainTextAsync("4 Jan");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-sign-up-sessions", savesWholePage: true);
        await desk.Page.GotoAsync(new Uri(api.BaseAddress, "/events/stories").AbsoluteUri);
        await desk.Page.AssertAccessibleAndResponsiveAsync("public-event-questions", savesWholePage: true);
    }

    private static async Task PublishAsync(ApiServer api)
    {
        using var staff = api.CreateClient();
        var series = new
        {
            start = "2090-01-04T14:30",
            end = "2090-01-04T16:00",
            places = 12,
            repeat = "FREQ=WEEKLY;COUNT=2",
        };
        using var created = await staff.PutAsJsonAsync(Route, new { name = "Story time" }, Cancellation);
        using var added = await staff.PostAsJsonAsync($"{Route}/sessions", series, Cancellation);
        using var published = await staff.PutAsJsonAsync($"{Route}/sign-up", JsonNode.Parse(Settings), Cancellation);
        Assert.All([created, added, published], response => response.EnsureSuccessStatusCode());
    }
}
