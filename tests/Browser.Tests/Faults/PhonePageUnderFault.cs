using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>A row of the <see cref="FaultTable"/> for a public page, which has the shared outage notice.</summary>
public abstract class PhonePageUnderFault : PageUnderFault
{
    /// <summary>Writes ever smaller values until Chromium refuses even one character.</summary>
    private const string FillLocalStorageScript = """
        () => {
          for (let size = 1 << 22, filler = ''; size >= 1; size >>= 1) {
            try {
              localStorage.setItem('filler', filler + 'x'.repeat(size));
              filler += 'x'.repeat(size);
            } catch {}
          }
        }
        """;

    protected Phone Phone { get; private set; } = null!;

    protected override IPage Page => Phone.Page;

    public override async ValueTask DisposeAsync()
    {
        if (Phone is not null)
        {
            await Phone.DisposeAsync();
        }

        await base.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    /// <summary>Returns whether the fault keeps the page from getting answers from Actors.</summary>
    protected static bool IsOutage(Fault fault) =>
        fault is Fault.NetworkSilent or Fault.NetworkRefused or Fault.ActorsStopped or Fault.DatabaseStopped;

    protected async Task OpenBrowserAsync(bool usesFullBrowser = false)
    {
        Phone = await Phone.CreateAsync();
        Phone.UsesFullBrowser = usesFullBrowser;
        await Phone.OpenAsync("en-GB", cameras: 0);
    }

    protected Task GoToAsync(string path) => Page.GotoAsync(new Uri(Site.Address, path).AbsoluteUri);

    /// <summary>Posts a request as the administrator, past the network's faults, and returns its answer.</summary>
    protected async Task<JsonNode?> PostAsync(string path, object body)
    {
        using var admin = Site.CreateClient();
        using var response = await admin.PostAsJsonAsync(path, body, Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.IsSuccessStatusCode, text);
        return text.Length == 0 ? null : JsonNode.Parse(text);
    }

    protected async Task DeleteAsync(string path)
    {
        using var admin = Site.CreateClient();
        using var response = await admin.DeleteAsync(path.ToUri(), Cancellation);
        response.EnsureSuccessStatusCode();
    }

    protected async Task AssertAbsentAsync(string words) =>
        Assert.DoesNotContain(words, await Page.Locator("body").InnerTextAsync(), StringComparison.Ordinal);

    protected Task ExpectMarkedAsStaleAsync() =>
        Expect(Page.Locator("#outage")).ToContainTextAsync("Not updated since");

    protected override Task BreakAsync(Fault fault) =>
        fault == Fault.StorageFull ? Page.EvaluateAsync(FillLocalStorageScript) : base.BreakAsync(fault);

    protected override Task RepairAsync(Fault fault) =>
        fault == Fault.StorageFull ? Page.EvaluateAsync("localStorage.removeItem('filler')") : base.RepairAsync(fault);
}
