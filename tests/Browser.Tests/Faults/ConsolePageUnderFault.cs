using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>A page of the console on a phone, with an administrator signed in.</summary>
public abstract class ConsolePageUnderFault : PageUnderFault
{
    private static readonly TimeSpan s_beyondIdleTimeout = TimeSpan.FromMinutes(31);

    protected ConsoleBrowser Staff { get; private set; } = null!;

    protected override IPage Page => Staff.Page;

    public override async ValueTask DisposeAsync()
    {
        if (Staff is not null)
        {
            await Staff.DisposeAsync();
        }

        await base.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    protected async Task SignInAsync(string path)
    {
        Staff = await ConsoleBrowser.OpenAsync(Site.Address, path);
        await Page.SetViewportSizeAsync(360, 740);
        await Expect(Staff.MainContent).ToBeFocusedAsync();
    }

    /// <summary>Types a question into the search field, and submits it.</summary>
    protected async Task AskAsync(string text)
    {
        var field = Staff.MainContent.Locator("[type=search]");
        await field.FillAsync(text);
        await field.PressAsync("Enter");
    }

    protected async Task AssertNotShownAsync(string text) =>
        Assert.DoesNotContain(text, await Staff.MainContent.InnerTextAsync(), StringComparison.Ordinal);

    /// <summary>Asserts that the page says since when its figures are old, if it shows any.</summary>
    protected async Task AssertFiguresAreDatedAsync(Fault fault)
    {
        if (fault == Fault.SignInExpired)
        {
            await AssertNotShownAsync("Concert");
        }
        else
        {
            await Expect(Page.GetByText("No updates since")).ToBeVisibleAsync();
        }
    }

    protected override Task BreakAsync(Fault fault)
    {
        if (fault != Fault.SignInExpired)
        {
            return base.BreakAsync(fault);
        }

        Site.Clock.Advance(s_beyondIdleTimeout);
        return Task.CompletedTask;
    }

    protected override async Task RepairAsync(Fault fault)
    {
        if (fault == Fault.SignInExpired)
        {
            await Staff.Field("API key").FillAsync(ApiFactory.AdminToken);
            await Page.Keyboard.PressAsync("Enter");
        }
        else
        {
            await base.RepairAsync(fault);
        }

        await Expect(Page.Locator("body:has(.console main) #connection")).ToBeAttachedAsync();
        await Expect(Page.Locator("#connection")).ToBeHiddenAsync();
    }
}
