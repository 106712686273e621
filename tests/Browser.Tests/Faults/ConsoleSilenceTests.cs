using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>What the console does with actions, filters and late answers while the network is silent.</summary>
public sealed class ConsoleSilenceTests : IAsyncLifetime
{
    private readonly string _slug = TestApi.NewCampaignSlug();
    private CampaignClient _campaign = null!;
    private TcpRelay _network = null!;
    private ConsoleBrowser _staff = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ILocator Banner => _staff.Page.Locator("#connection");

    private ILocator SearchField => _staff.MainContent.Locator("[type=search]");

    public async ValueTask InitializeAsync()
    {
        var api = await SharedServer.GetAsync();
        _campaign = await api.CreateCampaignAsync(_slug);
        await _campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        await _campaign.AddCertificateAsync("Grace Hopper", Cancellation);
        await _campaign.FindCertificateAsync("Grace", Cancellation);
        _network = TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, api.BaseAddress.Port));
        _staff = await ConsoleBrowser.OpenAsync(new Uri($"http://{_network.Endpoint}"), $"/console/desk/{_slug}");
        await Expect(_staff.MainContent).ToBeFocusedAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _staff.DisposeAsync();
        _network.Dispose();
        _campaign.Dispose();
    }

    [Fact]
    public async Task Silence_ForFourSecondsOfThePagesClock_IsReported()
    {
        var clock = _staff.Page.Clock;
        await clock.InstallAsync();
        await _staff.Page.ReloadAsync();
        await Expect(SearchField).ToBeVisibleAsync();
        await Expect(Banner).ToBeHiddenAsync();

        // The clock then stands still, so SignalR's own timeout of 30 seconds cannot be what reports it.
        await clock.PauseAtAsync(TimeProvider.System.GetUtcNow().UtcDateTime.AddSeconds(10));
        _network.PauseTraffic();
        await clock.RunForAsync(4_000);

        await ExpectBannerAsync("Check this device’s connection");
    }

    [Fact]
    public async Task Answer_AfterAKeystrokeThatWasTakenBack_IsShown()
    {
        await Expect(SearchField).ToBeVisibleAsync();
        await _staff.Page.EvaluateAsync(
            """
            () => new MutationObserver((_, observer) => {
              // The server has started to search, and has replaced the previous answer with an empty one.
              if (!document.querySelector('[data-subject="Ada Lovelace"]')) return;
              observer.disconnect();
              document.querySelector('main [type=search]').dispatchEvent(new Event('input', { bubbles: true }));
            }).observe(document.body, { childList: true, subtree: true })
            """
        );

        await SearchAsync("Ada Lovelace");

        await Expect(LocateResult("Ada Lovelace")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task CheckIn_ThatIsLostWithItsConnection_IsNeitherASuccessNorAFailure()
    {
        await SearchAsync("Ada Lovelace");
        await Expect(LocateResult("Ada Lovelace")).ToBeVisibleAsync();

        _network.PauseTraffic();
        await _staff.ClickAsync("Check in");
        await ExpectBannerAsync("Your last action may already be done.");
        _network.RefuseConnections();
        _network.RestoreTraffic();

        await Expect(_staff.Page.GetByText("The connection was interrupted.")).ToBeVisibleAsync();
        await Expect(_staff.Page.GetByText("Ada Lovelace · Check in")).ToBeVisibleAsync();
        await Expect(Banner).ToBeHiddenAsync();
        await Expect(_staff.StatusNotice).ToHaveTextAsync("");
        await _staff.ClickAsync("Check in");
        await Expect(_staff.StatusNotice).ToContainTextAsync("Ada Lovelace: Checked in");
    }

    [Fact]
    public async Task Answer_ThatArrivesAfterTheNextQuestionBegan_IsNotShown()
    {
        await Expect(SearchField).ToBeVisibleAsync();
        _network.PauseTraffic();
        await SearchAsync("Ada Lovelace");
        await SearchField.FillAsync("Grace Hop");
        _network.RestoreTraffic();

        var late = _staff.MainContent.Locator("section[aria-label='Ada Lovelace']");
        await Expect(late).ToBeAttachedAsync();
        await Expect(late).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Refusal_ThatArrivesWhileTheNextNameIsTyped_IsShownWithItsName()
    {
        await CheckInAgainWithoutANetworkAsync();
        await SearchField.FillAsync("Grace Hop");
        _network.RestoreTraffic();

        await Expect(_staff.Dialog.GetByText("Ada Lovelace")).ToBeVisibleAsync();
        await _staff.ClickAsync("Cancel");
        await Expect(_staff.MainContent.Locator("section[aria-label='Ada Lovelace']")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Refusal_ThatArrivesAfterTheNextSearch_IsStillReported()
    {
        await CheckInAgainWithoutANetworkAsync();
        await SearchAsync("Grace Hopper");
        _network.RestoreTraffic();

        await Expect(LocateResult("Grace Hopper")).ToBeVisibleAsync();
        await Expect(_staff.StatusNotice.GetByText("Nothing was recorded for Ada Lovelace")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Questions_ThatArriveTogether_EndWithTheAnswerToTheLast()
    {
        await Expect(SearchField).ToBeVisibleAsync();
        _network.PauseTraffic();
        await SearchAsync("Nobody Known");
        await SearchAsync("Grace Hopper");
        _network.RestoreTraffic();

        await Expect(LocateResult("Grace Hopper")).ToBeVisibleAsync();
        await Expect(_staff.MainContent).Not.ToContainTextAsync("No attendee matches");
    }

    [Fact]
    public async Task List_SearchedWithoutANetwork_HidesItsRowsUntilTheSearchIsTakenBackOrApplied()
    {
        await _staff.Page.GotoAsync($"/console/campaigns/{_slug}/roll");
        await Expect(_staff.Row()).ToHaveCountAsync(2);
        _network.RefuseConnections();
        await ExpectBannerAsync("Check this device’s connection");

        await SearchField.FillAsync("Grace");
        await ExpectBannerAsync("Your search or filter has not been applied yet.");
        await Expect(_staff.Row("Ada")).ToBeHiddenAsync();
        await SearchField.FillAsync("");
        await Expect(_staff.Row("Ada")).ToBeVisibleAsync();

        await SearchField.FillAsync("Grace");
        _network.RestoreTraffic();
        await Expect(_staff.Row()).ToHaveCountAsync(1);
        await Expect(_staff.Row("Grace")).ToBeVisibleAsync();
    }

    private async Task CheckInAgainWithoutANetworkAsync()
    {
        await SearchAsync("Ada Lovelace");
        await _staff.ClickAsync("Check in");
        await Expect(_staff.StatusNotice).ToContainTextAsync("Checked in");
        await Expect(_staff.MainContent.Locator("[data-action][aria-disabled]")).ToHaveCountAsync(0);
        _network.PauseTraffic();
        await _staff.ClickAsync("Check in");
    }

    private Task ExpectBannerAsync(string text) => Expect(Banner.GetByText(text)).ToBeVisibleAsync();

    private ILocator LocateResult(string name) => _staff.Page.GetByRole(AriaRole.Region, new() { Name = name });

    private async Task SearchAsync(string name)
    {
        await SearchField.FillAsync(name);
        await SearchField.PressAsync("Enter");
    }
}
