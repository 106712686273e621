using Actors.Api.Tallying;

namespace Actors.Tallying.Tests.StaffConsole;

/// <summary>The sample is offered only on an empty installation, so each test starts its own.</summary>
public sealed class SampleEventTests : IAsyncLifetime
{
    private const string AddButton = "Add sample data";
    private const string RemoveButton = "Remove sample data";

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
        Assert.Equal($"/console/campaigns/{slug}", first.Path);
        Assert.Equal(first.Path, second.Path);
        Assert.Equal(slug, (string?)(await _host.PostAsync("/api/sample-campaign", new { }))["slug"]);
        Assert.Equal(4, (await _host.ListItemsAsync($"/api/campaigns/{slug}/readers")).Count);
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
        Assert.False(live.ShowsText(RemoveButton));

        await SampleCampaign.CreateAsync(_host, "sample-123456");
        await using var namesake = await _host.OpenPageAsync("/console/campaigns/sample-123456");
        await using var home = await _host.OpenPageAsync("/console");
        Assert.False(namesake.ShowsText(RemoveButton));

        await home.ClickAsync(RemoveButton);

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
        await using var live = await _host.OpenPageAsync(path);

        await live.ClickAndConfirmAsync(RemoveButton, "This also deletes the attendees that were added");

        Assert.Equal("/console", live.Path);
        Assert.NotEqual(path, await AddSampleAsync(), StringComparer.Ordinal);
    }

    /// <summary>Adds the sample, and returns the path of its live page.</summary>
    private async Task<string> AddSampleAsync()
    {
        await using var home = await _host.OpenPageAsync("/console");
        await home.ClickAsync(AddButton);
        return home.Path;
    }
}
