using Actors.Browser.Tests.Printing;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>At a print terminal, a visitor enters a wrong PIN, and then the right one.</summary>
public sealed class TerminalPage : PrintingPageUnderFault
{
    private const string WrongPin = "NOSUCH";
    private const string Ready = "Ready for printing";

    private ILocator _printedPages = null!;
    private string _terminalId = "";
    private string _pin = "";

    private ILocator Connection => Page.Locator("#connection");

    protected override async Task OpenAsync()
    {
        // The page takes the time from the Date header, which does not follow the API's test clock.
        Site.Clock.Advance(TimeProvider.System.GetUtcNow() - Site.Clock.GetUtcNow());
        var terminal = await CreateMemberAndTerminalAsync();
        _terminalId = (string)terminal["id"]!;
        await UploadFileAsync();

        await OpenBrowserAsync();
        await Page.SetViewportSizeAsync(1024, 600);
        _printedPages = await PrintCapture.StartAsync(Page);
        await GoToAsync($"/terminal#token={terminal["token"]}");
        await Expect(Connection).ToHaveTextAsync(Ready);
        await EnterPinAsync(WrongPin);
        await Expect(Page.Locator("#pin-answer")).ToContainTextAsync("PIN not found");
    }

    protected override Task BreakAsync(Fault fault) =>
        fault == Fault.SignInExpired ? DeleteAsync($"/api/print/terminals/{_terminalId}") : base.BreakAsync(fault);

    protected override async Task AskAgainAsync(Fault fault)
    {
        if (fault == Fault.WrongDate)
        {
            await Page.ReloadAsync();
            await Expect(Connection).ToHaveTextAsync(Ready);
            await EnterPinAsync(WrongPin);
        }
        else if (fault != Fault.SignInExpired)
        {
            await EnterPinAsync(_pin);
        }
    }

    protected override async Task AssertNoFalseAnswerAsync(Fault fault)
    {
        if (fault == Fault.WrongDate)
        {
            // The ring counts down the code's five minutes, and the code is hidden when it ends.
            var lifetimeMs = await Page.Locator("#ring").EvaluateAsync<double>("ring => +ring.dataset.lifetimeMs");
            Assert.InRange(lifetimeMs, 60_000, 310_000);
            return;
        }

        await AssertAbsentAsync("PIN not found");
        await AssertAbsentAsync("This file cannot be printed");
        if (fault != Fault.StorageFull)
        {
            await Expect(Connection).Not.ToHaveTextAsync(Ready);
            await Expect(Page.Locator("#qr svg")).ToBeHiddenAsync();
        }
    }

    protected override async Task RepairAsync(Fault fault)
    {
        if (fault != Fault.SignInExpired)
        {
            await base.RepairAsync(fault);
            return;
        }

        var code = Page.Locator("#pairing-code");
        await Expect(code).ToContainTextAsync("-");
        await PostAsync("/api/print/terminals/pair", new { code = await code.InnerTextAsync(), name = "Hall" });
    }

    protected override async Task ExpectRecoveryAsync(Fault fault)
    {
        await Expect(Connection).ToHaveTextAsync(Ready);
        await Expect(Page.Locator("#qr svg")).ToBeVisibleAsync();
        await EnterPinAsync(_pin);
        await Expect(_printedPages.First).ToBeAttachedAsync();
    }

    private async Task EnterPinAsync(string pin)
    {
        await Page.Locator("#clear").ClickAsync();
        await Page.Keyboard.TypeAsync(pin);
        await Page.Keyboard.PressAsync("Enter");
    }

    private async Task UploadFileAsync()
    {
        var file = new
        {
            surname = Surname,
            number = MemberNumber,
            filename = "essay.pdf",
        };
        _pin = (string)(await PostAsync("/print/file", file))!["pin"]!;
        using var client = Site.CreateClient();
        using var content = new ByteArrayContent(PdfBuilder.WithPageCount(1));
        content.Headers.ContentType = new("application/pdf");
        using var uploaded = await client.PostAsync($"/print/file/{_pin}".ToUri(), content, Cancellation);
        uploaded.EnsureSuccessStatusCode();
    }
}
