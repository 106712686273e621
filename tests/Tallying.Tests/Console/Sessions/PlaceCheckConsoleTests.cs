namespace Actors.Tallying.Tests.StaffConsole;

/// <summary>Tests that an action in the console says what is full before it takes a place.</summary>
[Collection(nameof(ConsoleHost))]
public sealed class PlaceCheckConsoleTests(ConsoleHost host)
{
    private const string Full = "This session is full. Places taken: 1 of 1.";

    private readonly string _slug = $"places-{Guid.NewGuid():N}";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Route => $"/api/campaigns/{_slug}";

    [Fact]
    public async Task Replace_OfACancelledTicketInAFullSession_SaysSoAndOverbooksWhenConfirmed()
    {
        var sessionId = await AddSessionsAsync();
        var ada = await IssueAsync("Ada", sessionId);
        await RevokeAsync(ada);
        await IssueAsync("Bob", sessionId);
        await using var page = await OpenAsync(ada);

        await page.ClickAsync("Replace ticket");
        await page.WaitUntilAsync(() => page.ShowsText(Full));
        await page.SubmitAsync();

        Assert.Equal(2, await CountTakenAsync());
    }

    [Fact]
    public async Task Replace_OfAValidTicketInAFullSession_TakesNoFurtherPlace()
    {
        await using var page = await OpenAsync(await IssueAsync("Ada", await AddSessionsAsync()));

        await page.ClickAsync("Replace ticket");
        await WaitForCountAsync(page);
        Assert.False(page.ShowsText(Full));
        await page.SubmitAsync();

        Assert.Equal(1, await CountTakenAsync());
    }

    [Fact]
    public async Task Replace_WhenTheLastPlaceGoesWhileTheDialogIsOpen_AsksAgain()
    {
        var sessionId = await AddSessionsAsync();
        var ada = await IssueAsync("Ada", sessionId);
        await RevokeAsync(ada);
        await using var page = await OpenAsync(ada);
        await page.ClickAsync("Replace ticket");
        await WaitForCountAsync(page);

        await IssueAsync("Bob", sessionId);
        await page.SubmitExpectingErrorAsync("not enough free places");

        page.ShouldShow(Full);
        Assert.Equal(1, await CountTakenAsync());
    }

    [Fact]
    public async Task ChangeSession_ToEverySession_NamesTheFullOne()
    {
        await IssueAsync("Bob", await AddSessionsAsync());
        await using var page = await OpenAsync(await IssueAsync("Ada", sessionId: null));

        // The dialog proposes every session.
        await page.ClickAsync("Change session");

        await page.WaitUntilAsync(() => page.ShowsText(Full));
        Assert.Contains("4 January 2130", Assert.Single(page.GetTexts("dialog .note.warn")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unblock_OfATicketForEverySessionWhosePlaceHasGone_SaysSo()
    {
        var sessionId = await AddSessionsAsync();
        var ada = await IssueAsync("Ada", sessionId: null);
        using var blocked = await host.AdminClient.PatchAsJsonAsync(
            $"{Route}/certificates/{ada}",
            new { blocked = true, sessions = "every" },
            Cancellation
        );
        blocked.EnsureSuccessStatusCode();
        await IssueAsync("Bob", sessionId);
        await using var page = await OpenAsync(ada);

        await page.ClickAsync("Unblock");
        await page.WaitUntilAsync(() => page.ShowsText(Full));
        await page.SubmitAsync();

        Assert.Equal(2, await CountTakenAsync());
    }

    [Fact]
    public async Task Replace_OfACancelledTicketInAFullEventWithoutSessions_SaysSo()
    {
        await host.PutAsync(Route, new { name = "Talk", startDate = "2130-01-04" });
        await host.PutAsync($"{Route}/sign-up", new { isPublished = true, limit = 1 });
        var ada = await IssueAsync("Ada", sessionId: null);
        await RevokeAsync(ada);
        await IssueAsync("Bob", sessionId: null);
        await using var page = await OpenAsync(ada);

        await page.ClickAsync("Replace ticket");

        await page.WaitUntilAsync(() => page.ShowsText("This event is full."));
        page.ShouldShow("2 taken or held out of 1");
    }

    private static Task WaitForCountAsync(ConsolePage page) =>
        page.WaitUntilAsync(() => page.GetTexts(".place-check[aria-busy]").Length == 0);

    private async Task RevokeAsync(Guid id)
    {
        using var response = await host.AdminClient.PostAsJsonAsync(
            $"{Route}/certificates/{id}/revoke",
            new { },
            Cancellation
        );
        response.EnsureSuccessStatusCode();
    }

    private Task<ConsolePage> OpenAsync(Guid id) => host.OpenPageAsync($"/console/campaigns/{_slug}/people/{id}");

    /// <summary>Adds two weekly sessions with one place each, and returns the ID of the first.</summary>
    private async Task<string> AddSessionsAsync()
    {
        await host.PutAsync(Route, new { name = "Pottery" });
        var added = await host.PostAsync(
            $"{Route}/sessions",
            new
            {
                start = "2130-01-04T14:00",
                end = "2130-01-04T16:00",
                places = 1,
                repeat = "FREQ=WEEKLY;COUNT=2",
            }
        );
        return (string)added["items"]![0]!["id"]!;
    }

    private async Task<Guid> IssueAsync(string name, string? sessionId)
    {
        var id = Guid.NewGuid();
        await host.PutAsync($"{Route}/certificates/{id}", new { data = new { name }, sessionId });
        return id;
    }

    private async Task<int> CountTakenAsync() =>
        (int)(await host.GetAsync($"{Route}/sessions"))["items"]![0]!["taken"]!;
}
