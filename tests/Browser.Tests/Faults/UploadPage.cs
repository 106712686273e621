using Actors.Browser.Tests.Printing;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>On the print page, a member scans a terminal, uploads a file and selects “Print now”.</summary>
public sealed class UploadPage : PrintingPageUnderFault
{
    private const int DaysAfterExpiry = 400;

    private WindowsTerminal? _terminal;
    private string _terminalToken = "";

    private PrintPage Form => new(Phone);

    public override async ValueTask DisposeAsync()
    {
        await DisconnectTerminalAsync();
        await base.DisposeAsync();
    }

    protected override async Task OpenAsync()
    {
        _terminalToken = (string)(await CreateMemberAndTerminalAsync())["token"]!;
        await OpenBrowserAsync();
        await ScanTerminalAsync();
        // On a shared device, a change of the date would end the visit.
        await Page.Locator("#own-device").CheckAsync();
        await Form.FillMemberDetailsAsync(Surname, MemberNumber);
        await Form.ChooseFilesAsync(("essay.pdf", PdfBuilder.WithPageCount(1)));
        await Expect(Page.Locator(".expiry")).ToContainTextAsync("Valid until");
    }

    protected override Task BreakAsync(Fault fault) =>
        fault switch
        {
            Fault.PartnerDown => DisconnectTerminalAsync(),
            Fault.SignInExpired => ExpireTerminalCodeAsync(),

            // Only a date that is ahead makes a file look expired.
            Fault.WrongDate => Page.Context.Clock.SetSystemTimeAsync(
                TimeProvider.System.GetUtcNow().AddDays(DaysAfterExpiry).UtcDateTime
            ),
            _ => base.BreakAsync(fault),
        };

    protected override Task AskAgainAsync(Fault fault) =>
        fault switch
        {
            Fault.StorageFull => Form.ChooseFilesAsync(("letter.pdf", PdfBuilder.WithPageCount(1))),
            Fault.WrongDate => Page.ReloadAsync(),
            Fault.SignInExpired => Task.CompletedTask,
            _ => Page.Locator("#print-now").ClickAsync(),
        };

    protected override async Task AssertNoFalseAnswerAsync(Fault fault)
    {
        await AssertAbsentAsync("queue is full");
        await AssertAbsentAsync("This file has expired");
        if (fault == Fault.PartnerDown)
        {
            await Expect(Page.Locator(".job")).ToContainTextAsync("offline since");
        }
        else if (fault == Fault.SignInExpired)
        {
            await AssertAbsentAsync("Connected to Hall");
        }
        else if (IsOutage(fault))
        {
            await ExpectMarkedAsStaleAsync();
        }

        if (IsOutage(fault) && fault != Fault.NetworkSilent)
        {
            await Expect(Page.Locator("#selection-problem")).ToContainTextAsync("may or may not have been sent");
        }
    }

    protected override Task RepairAsync(Fault fault) =>
        fault switch
        {
            Fault.PartnerDown => ConnectTerminalAsync(),
            Fault.SignInExpired => ScanTerminalAsync(),
            _ => base.RepairAsync(fault),
        };

    protected override async Task ExpectRecoveryAsync(Fault fault)
    {
        if (fault is Fault.StorageFull or Fault.WrongDate)
        {
            Page.Dialog += (_, dialog) => _ = dialog.AcceptAsync();
            await Page.ReloadAsync();
            await Page.Locator(".file", new() { HasText = "Valid until" }).Locator("[name=remove]").ClickAsync();
            await Expect(Page.Locator(".file")).ToHaveCountAsync(0);
            return;
        }

        await Expect(Page.Locator("#outage:visible")).ToHaveCountAsync(0);

        // The button is still on offer only if the first request did not arrive.
        await Page.EvaluateAsync("document.querySelector('#selection:not([hidden]) #print-now')?.click()");
        await Expect(Page.Locator(".job")).ToContainTextAsync("Hall");
        await AssertAbsentAsync("may or may not");
    }

    private async Task ConnectTerminalAsync() =>
        _terminal = await WindowsTerminal.ConnectAsync(Site.DirectAddress, _terminalToken, Cancellation);

    private async Task DisconnectTerminalAsync()
    {
        if (_terminal is { } terminal)
        {
            _terminal = null;
            await terminal.DisposeAsync();
        }
    }

    private async Task ScanTerminalAsync()
    {
        await ConnectTerminalAsync();
        var code = (string)(await _terminal!.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!;
        await GoToAsync($"/print#qr={code.Split('=')[^1]}");
        await Expect(Page.Locator("#linked")).ToContainTextAsync("Connected to Hall");
    }

    private async Task ExpireTerminalCodeAsync()
    {
        await DisconnectTerminalAsync();
        Site.Clock.Advance(TimeSpan.FromMinutes(11));
    }
}
