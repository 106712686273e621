using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>A parent moves two children to another date, and their allergy reaches that date's printed list.</summary>
public sealed class DateChangeJourneyTests
{
    private const string Route = "/api/campaigns/club";
    private const string EventPath = "/console/campaigns/club";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Parent_WithTwoChildren_ChangesTheDateInThreeActionsAndKeepsTheAnswer()
    {
        await using var smtp = await MailServer.StartAsync();
        await using var api = await ApiServer.StartAsync(
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={smtp.Port}",
            "--Mail:Security=none",
            "--Mail:From=club@example.org"
        );
        using var staff = api.CreateClient();
        await PublishAsync(staff);
        await using var browser = await SharedBrowser.NewContextAsync(new() { Locale = "en-GB" });
        var parent = await browser.NewPageAsync();
        await SignUpAsync(parent, api, smtp);
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, $"{EventPath}/sign-up");
        await ShowAllergiesAsync(desk);
        await parent.ReloadAsync();
        await parent.AssertAccessibleAndResponsiveAsync("public-own-places", savesWholePage: true);

        await parent.GetByRole(AriaRole.Link, new() { Name = "Change the date" }).ClickAsync();
        await parent.GetByLabel("11 January").CheckAsync();
        await parent.AssertAccessibleAndResponsiveAsync("public-change-date", savesWholePage: true);
        await parent.GetByRole(AriaRole.Button, new() { Name = "Change the date" }).ClickAsync();

        await Expect(parent.Locator(".place h3")).ToContainTextAsync("11 January");
        await parent.AssertAccessibleAndResponsiveAsync("public-date-changed", savesWholePage: true);
        Assert.Contains("11 January", (string?)(await smtp.WaitForNextMailAsync())["text"], StringComparison.Ordinal);
        var sessions = await staff.GetFromJsonAsync<JsonNode>($"{Route}/sessions", Cancellation);
        var url = $"{Route}/zones/main/roll.pdf?details=Allergies&sessionId={sessions!["items"]![1]!["id"]}";
        var printout = new Printout(await staff.GetByteArrayAsync(new Uri(url, UriKind.Relative), Cancellation));
        await printout.SaveAsync("roll-answers");
        Assert.Contains("Sesame", Assert.Single(await printout.ReadPageTextsAsync()), StringComparison.Ordinal);

        await parent.GotoAsync(new Uri(api.BaseAddress, "/events/club").AbsoluteUri);
        await Expect(parent.GetByLabel("staff will see this answer")).ToBeVisibleAsync();
        await parent.AssertAccessibleAndResponsiveAsync("public-event-audience", savesWholePage: true);
        await desk.Page.GotoAsync($"{EventPath}/sessions");
        await desk.Field("Select all rows on this page").CheckAsync();
        await desk.ClickAsync("Change the places");
        await desk.Field("Number of places").FillAsync("1");
        await desk.Field("Number of places").BlurAsync();
        await Expect(desk.Dialog).ToContainTextAsync("1 session will be overbooked.");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-resize-sessions");
    }

    private static async Task PublishAsync(HttpClient staff)
    {
        var series = new
        {
            start = "2090-01-04T14:30",
            end = "2090-01-04T16:00",
            places = 12,
            repeat = "FREQ=WEEKLY;COUNT=3",
        };
        var settings = JsonNode.Parse("""{"isPublished": true, "questions": [{"text": "Allergies"}]}""");
        using var created = await staff.PutAsJsonAsync(Route, new { name = "Holiday club" }, Cancellation);
        using var added = await staff.PostAsJsonAsync($"{Route}/sessions", series, Cancellation);
        using var published = await staff.PutAsJsonAsync($"{Route}/sign-up", settings, Cancellation);
        Assert.All([created, added, published], response => response.EnsureSuccessStatusCode());
    }

    private static async Task SignUpAsync(IPage parent, ApiServer api, MailServer smtp)
    {
        await parent.GotoAsync(new Uri(api.BaseAddress, "/events/club").AbsoluteUri);
        await parent.GetByLabel("4 January").CheckAsync();
        await parent.GetByLabel("Full name").FillAsync("Léa Roy");
        await parent.GetByLabel("Email address").FillAsync("roy@example.org");
        await parent.GetByLabel("Number of places").SelectOptionAsync("2");
        await parent.GetByLabel("Person 2").FillAsync("Tom Roy");
        await parent.GetByLabel("Allergies").FillAsync("Sesame");
        await parent.GetByRole(AriaRole.Button, new() { Name = "Sign up" }).ClickAsync();
        var request = (string)(await smtp.WaitForNextMailAsync())["text"]!;
        await parent.GotoAsync(request.Split().First(word => word.Contains("/sign-ups/", StringComparison.Ordinal)));
        await parent.GetByRole(AriaRole.Button, new() { Name = "Confirm" }).ClickAsync();
        await smtp.WaitForNextMailAsync();
    }

    private static async Task ShowAllergiesAsync(ConsoleBrowser desk)
    {
        await desk.ClickAsync("Choose the details to show");
        await desk.Field("Allergies").CheckAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-shown-answers");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync("1 answer to “Allergies” stays private");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-earlier-answers", savesWholePage: true);
        await desk.ClickAsync("Show the earlier answers");
        await desk.SubmitDialogAsync();
    }
}
