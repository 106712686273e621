using Actors.Browser.Tests.Tallying;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>The scanner on a phone that has downloaded three tickets, and has checked Ada Lovelace in.</summary>
public abstract class ScannerPageUnderFault : PageUnderFault
{
    private const int QuotaBytes = 16 << 20;

    /// <summary>Shifts the device's date by <c>daysOff</c>, which a reload takes from local storage.</summary>
    private const string ClockScript = """
        {
          const now = Date.now;
          self.daysOff = Number(localStorage.daysOff ?? 0);
          Date.now = () => now() + daysOff * 86_400_000;
        }
        """;

    /// <summary>
    /// Writes until a write fails. Chromium remembers the free space for a while, and looks again for a larger write.
    /// </summary>
    private const string FillScript = """
        async bytes => {
          const opening = indexedDB.open('actors');
          const db = await new Promise(resolve => (opening.onsuccess = () => resolve(opening.result)));
          const write = size => new Promise(resolve => {
            const tx = db.transaction('meta', 'readwrite');
            tx.objectStore('meta').put(new Blob([new Uint8Array(size)]), 'filler');
            tx.oncomplete = () => resolve(true);
            tx.onabort = () => resolve(false);
          });
          await write(bytes);
          while (await write(1)) {}
          db.close();
        }
        """;

    private Phone _phone = null!;
    private ICDPSession _devTools = null!;

    protected override IPage Page => _phone.Page;

    protected ReaderPage Scanner { get; private set; } = null!;

    protected CampaignClient Campaign { get; private set; } = null!;

    protected Uri Link { get; private set; } = null!;

    protected (string Id, string QrText) Grace { get; private set; }

    protected (string Id, string QrText) Alan { get; private set; }

    public override async ValueTask DisposeAsync()
    {
        Campaign?.Dispose();
        if (_phone is not null)
        {
            await _phone.DisposeAsync();
        }

        await base.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    protected override async Task OpenAsync()
    {
        Campaign = await CampaignClient.CreateAsync(Site.CreateClient(), "concert", Cancellation);
        var ada = await AddTicketAsync("Ada Lovelace");
        Grace = await AddTicketAsync("Grace Hopper");
        Alan = await AddTicketAsync("Alan Turing");

        _phone = await Phone.CreateAsync();
        await _phone.OpenAsync("en-GB", cameras: 0);
        await Page.AddInitScriptAsync(ClockScript);
        _devTools = await Page.Context.NewCDPSessionAsync(Page);
        await SetQuotaAsync(QuotaBytes);
        Scanner = new ReaderPage(_phone);
        await OpenNewLinkAsync();
        await Scanner.ScanAsync(ada.QrText, "admitted");
        await Scanner.ExpectTextAsync("#counter-text", "Present: 1");
    }

    protected override async Task BreakAsync(Fault fault)
    {
        switch (fault)
        {
            case Fault.StorageFull:
                await SetQuotaAsync(1);
                await Page.EvaluateAsync(FillScript, QuotaBytes);
                break;
            case Fault.WrongDate:
                // A connected phone takes its time from the API.
                Site.Network.RefuseConnections();
                await Page.EvaluateAsync("localStorage.daysOff = -400");
                await Scanner.OpenAsync(Link);
                await Scanner.ExpectTextAsync("#link", "Offline");
                break;
            case Fault.SignInExpired:
                await Campaign.RevokeReaderAsync(Link, Cancellation);
                // Wait until the page shows that the scanner is closed. An earlier scan would stay unsent.
                await Expect(Page.Locator("#app")).ToBeHiddenAsync();
                break;
            default:
                await base.BreakAsync(fault);
                break;
        }
    }

    protected override Task RepairAsync(Fault fault) =>
        fault switch
        {
            Fault.StorageFull => SetQuotaAsync(QuotaBytes),
            Fault.WrongDate => Page.EvaluateAsync("self.daysOff = 0"),
            Fault.SignInExpired => OpenNewLinkAsync(),
            _ => base.RepairAsync(fault),
        };

    /// <summary>Selects <i>Sync now</i>, instead of waiting for the pause after a failed sync.</summary>
    protected Task SyncNowAsync() => Page.EvaluateAsync("document.getElementById('sync').click()");

    protected async Task WaitUntilOnlineAsync()
    {
        await SyncNowAsync();
        await Expect(Page.Locator("#status-line")).ToHaveAttributeAsync("data-trouble", "false");
    }

    protected async Task AssertNotShownAsync(string text) =>
        Assert.DoesNotContain(text, await Page.Locator("body").InnerTextAsync(), StringComparison.Ordinal);

    private Task<(string Id, string QrText)> AddTicketAsync(string name) =>
        Campaign.AddCertificateAsync(name, Cancellation, validAround: TimeSpan.FromDays(1));

    private async Task OpenNewLinkAsync()
    {
        Link = await Campaign.AddReaderAsync("North", Cancellation, holdsNames: true);
        await Scanner.OpenAsync(Link);
        await Scanner.WaitForServiceWorkerAsync();
        await Scanner.WaitUntilReadyForOfflineUseAsync();
    }

    private async Task SetQuotaAsync(int bytes) =>
        await _devTools.SendAsync(
            "Storage.overrideQuotaForOrigin",
            new(StringComparer.Ordinal)
            {
                ["origin"] = Site.Address.GetLeftPart(UriPartial.Authority),
                ["quotaSize"] = bytes,
            }
        );
}
