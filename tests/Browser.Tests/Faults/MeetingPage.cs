using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>A guest waits for the host, who joins once the fault is over.</summary>
public sealed class MeetingPage : PhonePageUnderFault
{
    private BbbDouble _bbb = null!;
    private string _meetingPath = "";
    private string _hostPath = "";

    private ILocator State => Page.Locator("#words");

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await _bbb.DisposeAsync();
    }

    protected override async Task<string[]> PrepareSettingsAsync()
    {
        _bbb = await BbbDouble.StartAsync();
        return
        [
            $"--Bbb:Servers:visio:Url={_bbb.Address}",
            $"--Bbb:Servers:visio:Secret={_bbb.Secret}",
            "--Bbb:PollInterval=00:00:00.3",
        ];
    }

    protected override async Task OpenAsync()
    {
        var request = new
        {
            name = "Housing advice",
            idempotent_id = "1",
            wait_for_agent = true,
            metadata = new { start = TimeProvider.System.GetUtcNow().AddMinutes(-15), duration = "60" },
        };
        var meeting = (await PostAsync("/bbb/visio/meeting/", request))!["data"]!;
        _meetingPath = new Uri((string)meeting["url"]!).AbsolutePath;
        _hostPath = new Uri((string)meeting["join_agent_url"]!).AbsolutePath;

        await OpenBrowserAsync();
        await OpenLinkAsync("marie");
        await Expect(State).ToHaveTextAsync("Waiting for the host");
    }

    protected override Task BreakAsync(Fault fault) =>
        fault switch
        {
            Fault.PartnerDown => _bbb.KillAsync(),
            Fault.SignInExpired => DeleteAsync($"{_meetingPath}links/marie/"),
            _ => base.BreakAsync(fault),
        };

    protected override Task AskAgainAsync(Fault fault) =>
        fault == Fault.WrongDate ? Page.ReloadAsync() : Task.CompletedTask;

    protected override Task AssertNoFalseAnswerAsync(Fault fault) =>
        fault switch
        {
            Fault.PartnerDown => AssertOutageIsShownToGuestAndStaffAsync(),
            Fault.SignInExpired => AssertAbsentAsync("Waiting for the host"),
            Fault.WrongDate => AssertAbsentAsync("not today"),

            // The meeting's grain answers from memory, so the page is still up to date.
            Fault.DatabaseStopped => AssertAbsentAsync("not found"),
            _ => ExpectMarkedAsStaleAsync(),
        };

    protected override Task RepairAsync(Fault fault) =>
        fault switch
        {
            Fault.PartnerDown => _bbb.StartAgainAsync(),
            Fault.SignInExpired => OpenLinkAsync("marie-again"),
            _ => base.RepairAsync(fault),
        };

    protected override async Task ExpectRecoveryAsync(Fault fault)
    {
        await Expect(State).ToHaveTextAsync("Waiting for the host");
        using var host = new HttpClient { BaseAddress = Site.DirectAddress };
        using var joined = await host.GetAsync(_hostPath.ToUri(), Cancellation);
        joined.EnsureSuccessStatusCode();
        await Expect(State).ToHaveTextAsync("The meeting has started");
    }

    private async Task AssertOutageIsShownToGuestAndStaffAsync()
    {
        await AssertAbsentAsync("Waiting for the host");
        await using var staff = await ConsoleBrowser.OpenAsync(Site.Address, "/console/meetings?show=all");
        await Expect(staff.Row("Housing advice")).ToContainTextAsync("BigBlueButton is not responding");
    }

    private async Task OpenLinkAsync(string id)
    {
        var link = await PostAsync($"{_meetingPath}links/", new { id, name = "Marie Dupont" });
        await Page.GotoAsync((string)link!["data"]!["url"]!);
    }
}
