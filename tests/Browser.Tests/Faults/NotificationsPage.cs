using Actors.Browser.Tests.Notifications;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>A portal's user watches the count of new notifications, and saves the preferences a second time.</summary>
public sealed class NotificationsPage : PhonePageUnderFault
{
    private PushServiceDouble _pushService = null!;
    private PushDevice _device = null!;
    private ICDPSession _devTools = null!;

    private ILocator Count => Page.Locator("#list-title");

    private ILocator SaveButton => Page.Locator("#quiet button");

    private ILocator TestButton => Page.GetByRole(AriaRole.Button, new() { Name = "Send a test" });

    private string Origin => Site.Address.GetLeftPart(UriPartial.Authority);

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _device.Dispose();
        await _pushService.DisposeAsync();
    }

    protected override async Task<string[]> PrepareSettingsAsync()
    {
        _pushService = await PushServiceDouble.StartAsync();
        _device = _pushService.Subscribe();
        return ["--Push:AllowPrivateEndpoints=true"];
    }

    protected override async Task OpenAsync()
    {
        await SendNotificationAsync();
        await OpenBrowserAsync(usesFullBrowser: true);
        await BrowserPush.AttachAsync(Phone, Site.Address, _device);
        _devTools = await Phone.Browser.NewCDPSessionAsync(Page);
        await OpenFromPortalAsync();
        await Expect(Count).ToHaveTextAsync("1 new notification");
        // On a shared device, a change of the date would end the visit.
        await Page.Locator("#own-device").CheckAsync();
        await SaveButton.ClickAsync();
        await Expect(Page.GetByText("Preferences saved.")).ToBeVisibleAsync();
    }

    protected override async Task BreakAsync(Fault fault)
    {
        switch (fault)
        {
            case Fault.PartnerDown:
                await Page.Locator("#push-on").ClickAsync();
                await Expect(TestButton).ToBeVisibleAsync();
                await _pushService.KillAsync();
                break;
            case Fault.StorageFull:
                await _devTools.SendAsync(
                    "Storage.overrideQuotaForOrigin",
                    new() { ["origin"] = Origin, ["quotaSize"] = 1 }
                );
                break;
            case Fault.SignInExpired:
                Site.Clock.Advance(TimeSpan.FromHours(2));
                break;
            default:
                await base.BreakAsync(fault);
                break;
        }
    }

    protected override Task AskAgainAsync(Fault fault) =>
        fault switch
        {
            Fault.PartnerDown => TestButton.ClickAsync(),
            Fault.StorageFull => Page.Locator("#push-on").ClickAsync(),
            Fault.WrongDate => Page.ReloadAsync(),
            Fault.SignInExpired => Task.CompletedTask,
            _ => SaveButton.ClickAsync(),
        };

    protected override async Task AssertNoFalseAnswerAsync(Fault fault)
    {
        if (IsOutage(fault))
        {
            await AssertAbsentAsync("Preferences saved.");
            await ExpectMarkedAsStaleAsync();
        }
        else if (fault == Fault.StorageFull)
        {
            await AssertAbsentAsync("Notifications are on");
            await Expect(Page.Locator("#no-devices")).ToBeVisibleAsync();
        }
        else if (fault == Fault.SignInExpired)
        {
            await AssertAbsentAsync("1 new notification");
            Assert.DoesNotContain("(1)", await Page.TitleAsync(), StringComparison.Ordinal);
        }
        else
        {
            await AssertAbsentAsync("Test sent");
            await AssertAbsentAsync("expired");
        }
    }

    protected override Task RepairAsync(Fault fault) =>
        fault switch
        {
            Fault.PartnerDown => _pushService.StartAgainAsync(),
            Fault.StorageFull => _devTools.SendAsync("Storage.overrideQuotaForOrigin", new() { ["origin"] = Origin }),
            Fault.SignInExpired => OpenFromPortalAsync(),
            _ => base.RepairAsync(fault),
        };

    protected override async Task ExpectRecoveryAsync(Fault fault)
    {
        if (fault == Fault.PartnerDown)
        {
            await TestButton.ClickAsync();
            await Expect(Page.Locator("#device-items .help")).ToContainTextAsync("Test sent");
        }
        else if (fault == Fault.StorageFull)
        {
            await Page.Locator("#push-on").ClickAsync();
            await Expect(Page.Locator("#push-words")).ToContainTextAsync("Notifications are on");
        }
        else
        {
            await SendNotificationAsync();
            await Expect(Count).ToHaveTextAsync("2 new notifications");
            await SaveButton.ClickAsync();
            await Expect(Page.GetByText("Preferences saved.")).ToBeVisibleAsync();
        }
    }

    private async Task OpenFromPortalAsync()
    {
        var token = await PostAsync("/api/users/ada/tokens", new { });
        await GoToAsync($"/notifications#token={token!["token"]}");
    }

    private async Task SendNotificationAsync()
    {
        var message = new
        {
            user = "ada",
            origin = "permits",
            summary = "Your permit is ready",
        };
        await PostAsync("/api/notifications", message);
    }
}
