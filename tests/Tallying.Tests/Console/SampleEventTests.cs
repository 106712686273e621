using Actors.Webhooks;

namespace Actors.Tallying.Tests.StaffConsole;

/// <summary>The sample is offered only on an empty installation, so each test starts its own.</summary>
public sealed class SampleEventTests : IAsyncLifetime
{
    private const string AddButton = "Add sample data";
    private const string RemoveButton = "Remove sample data";
    private const string Notice = "This is sample data.";

    private readonly ConsoleHost _host = new();

    public ValueTask InitializeAsync() => _host.InitializeAsync();

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Fact]
    public async Task Sample_AddedOnTwoPagesAtOnce_IsOneEventThatLeavesTheChecklistOpen()
    {
        await using var first = await _host.OpenPageAsync("/console");
        await using var second = await _host.OpenPageAsync("/console");

        await Task.WhenAll(first.ClickAsync(AddButton), second.ClickAsync(AddButton));

        var slug = (string?)Assert.Single(await _host.ListItemsAsync("/api/campaigns"))["slug"];
        Assert.EndsWith(
            $"/console/campaigns/{slug}",
            (await SampleLinks.AddAsync(_host.AdminClient))["event"],
            StringComparison.Ordinal
        );
        var attendance = await _host.GetAsync($"/api/campaigns/{slug}/attendance");
        var arrivals = attendance["firstEntries"]!.AsArray().Select(quarter => (int)quarter!["count"]!).ToList();
        Assert.Equal(SampleArrivals.Count, arrivals.Sum());
        Assert.InRange(arrivals.Count, 8, 9);
        var feed = _host.Factory.Services.GetRequiredService<IWebhookFeed>();
        var batch = await feed.ReadAsync(
            [new(slug!, 0, long.MaxValue)],
            100,
            [],
            TestContext.Current.CancellationToken
        );
        Assert.Empty(batch.Events);
        Assert.Equal(5, (await _host.ListItemsAsync($"/api/campaigns/{slug}/readers")).Count);
        Assert.Empty(await _host.ListItemsAsync($"/api/campaigns/{slug}/readiness"));
        await using var home = await _host.OpenPageAsync("/console");
        Assert.Equal(["Sample conference"], home.GetTexts(".hero h2"));
        Assert.DoesNotContain("Create your first event", home.GetTexts(".setup li.good strong"));
    }

    [Fact]
    public async Task Sample_IsManagedOnlyByAdministrators_AndItsRemovalLeavesOtherEventsAlone()
    {
        var reader = await _host.SignInWithScopesAsync(TallyScopes.Read);
        await using var readersHome = await _host.OpenPageAsync("/console", user: reader);
        Assert.False(readersHome.ShowsText(AddButton));

        await using var live = await _host.OpenPageAsync(await AddSampleAsync(), user: reader);
        live.ShouldShow("Sample conference");
        Assert.False(live.ShowsText("Open the scanner"));
        live.ShouldShow(Notice);

        await SampleCampaign.CreateAsync(_host, "sample-123456");
        await using var namesake = await _host.OpenPageAsync("/console/campaigns/sample-123456");
        await using var home = await _host.OpenPageAsync("/console");
        Assert.False(namesake.ShowsText(Notice));
        Assert.False(home.ShowsText(Notice));

        await home.ClickAndConfirmAsync(RemoveButton, "All other data is kept");

        Assert.False(home.ShowsText(AddButton));
        await Poll.UntilAsync(
            async () =>
                await _host.ListItemsAsync("/api/campaigns") is [var only] && (string?)only["slug"] == "sample-123456",
            TestContext.Current.CancellationToken
        );
    }

    [Fact]
    public async Task Sample_WithAnAddedAttendee_IsRemovedOnlyAfterConfirmationAndCanBeAddedAgain()
    {
        var path = await AddSampleAsync();
        var slug = path.Split('/')[^1];
        await _host.PostAsync($"/qrcode/{slug}/save-certificate", new { data = new { name = "Ada Lovelace" } });
        await _host.GetAsync($"/api/campaigns/{slug}/attendance");
        await using var home = await _host.OpenPageAsync("/console");

        await home.ClickAndConfirmAsync(RemoveButton, "This also deletes the attendees that were added");

        Assert.NotEqual(path, await AddSampleAsync(), StringComparer.Ordinal);
    }

    /// <summary>Adds the sample, and returns the path of its live page.</summary>
    private async Task<string> AddSampleAsync()
    {
        var links = await SampleLinks.AddAsync(_host.AdminClient);
        return new Uri(links["event"]).AbsolutePath;
    }
}
