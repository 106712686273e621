using Actors.Api.Auth;
using Actors.Api.Permits;

namespace Actors.Platform.Tests.StaffConsole;

/// <summary>The home page summarises the whole installation, so each test starts its own.</summary>
public sealed class HomeConsoleTests : IAsyncLifetime
{
    private readonly ConsoleHost _host = new();

    public ValueTask InitializeAsync() => _host.InitializeAsync();

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Fact]
    public async Task Home_OfAnEmptyInstallation_ShowsAdministratorsTheChecklistUntilItIsHidden()
    {
        var coordinator = await _host.SignInWithScopesAsync(TallyScopes.Read);
        await using var coordinatorsHome = await _host.OpenPageAsync("/console", user: coordinator);
        await using var home = await _host.OpenPageAsync("/console");

        Assert.Equal(["Needs attention"], coordinatorsHome.GetTexts("h2"));
        coordinatorsHome.ShouldShow("Nothing needs your attention");
        Assert.Equal("Get started", home.GetTexts("h2")[0]);
        Assert.Equal(
            ["Connect your mail server", "Connect a BigBlueButton server"],
            home.GetTexts(".setup li.good strong")
        );
        Assert.Equal(["Customise"], home.GetTexts(".setup .primary"));
        Assert.Equal(["Nothing needs your attention"], home.GetTexts(".attention li strong"));
        home.ShouldShow("Add your first print terminal");
        home.ShouldShow("Create your first topic");
        home.ShouldShow("Add your first permits");
        home.ShouldShow("Set up backups");

        await using var modules = await _host.OpenPageAsync("/console/settings/modules");
        await using var afterVisit = await _host.OpenPageAsync("/console");
        Assert.Equal(
            ["Choose your modules", "Connect your mail server", "Connect a BigBlueButton server"],
            afterVisit.GetTexts(".setup li.good strong")
        );

        await home.ClickAsync("Hide checklist");
        await using var later = await _host.OpenPageAsync("/console");

        Assert.False(home.ShowsText("Get started"));
        Assert.False(later.ShowsText("Get started"));
        later.ShouldShow("No backup was recorded");

        var observer = await _host.SignInWithScopesAsync(Scopes.ConsoleRead);
        await using var observersHome = await _host.OpenPageAsync("/console", user: observer);
        observersHome.ShouldShow("Nothing needs your attention");
    }

    [Theory]
    [InlineData("/api/print/terminals", """{"name":"Hall"}""", "7 set-up steps left")]
    [InlineData("/api/campaigns", """{"name":"Gala","startDate":"2020-05-01"}""", "6 set-up steps left")]
    public async Task Home_WithRealData_OffersNoSamplesAndFoldsTheRequiredSteps(string route, string json, string left)
    {
        await _host.PostAsync(route, JsonNode.Parse(json)!);

        await using var home = await _host.OpenPageAsync("/console");

        Assert.False(home.ShowsText("Add sample data"));
        Assert.False(home.ShowsText("Get started"));
        Assert.False(home.ShowsText("Create your first topic"));
        Assert.Equal([left], home.GetTexts(".steps-left summary"));
        home.ShouldShow("No backup was recorded");
    }

    [Fact]
    public async Task Home_DuringAnEvent_ShowsItAndItsConflictOnlyToThoseWhoMayReadIt()
    {
        var campaign = await SampleCampaign.CreateAsync(_host, "gala");
        await campaign.ScanAsync();
        await campaign.ScanAsync(offline: true);
        await using var home = await _host.OpenPageAsync("/console");

        await home.RefreshUntilAsync(() => home.ShowsText("1 check-in conflict to review"));

        Assert.Equal(["gala"], home.GetTexts(".hero h2"));
        Assert.Equal(["gala"], home.GetTexts(".attention h3"));
        Assert.Equal("1 of 1", home.GetDefinitionValue("Arrived"));
        Assert.Equal(home.GetTexts(".attention li").Length, home.GetTexts(".attention li a").Length);
        var clerk = await _host.SignInWithScopesAsync(PermitScopes.Read);
        await using var clerksHome = await _host.OpenPageAsync("/console", user: clerk);
        Assert.False(clerksHome.ShowsText("gala"));

        await home.ClickAsync("View conflicts");
        Assert.Equal("/console/campaigns/gala", home.Path);
    }
}
