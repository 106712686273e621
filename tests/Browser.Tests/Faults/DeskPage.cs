using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>A volunteer at the check-in desk checks one attendee in, and then searches for the next.</summary>
public sealed class DeskPage : ConsolePageUnderFault
{
    protected override async Task OpenAsync()
    {
        using var campaign = await CampaignClient.CreateAsync(Site.CreateClient(), "concert", Cancellation);
        await campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        await campaign.AddCertificateAsync("Grace Hopper", Cancellation);
        await campaign.FindCertificateAsync("Grace", Cancellation);

        await SignInAsync("/console/desk/concert");
        await CheckInAsync("Ada Lovelace");
    }

    protected override Task AskAgainAsync(Fault fault) =>
        fault == Fault.SignInExpired ? Task.CompletedTask : AskAsync("Grace Hopper");

    protected override async Task AssertNoFalseAnswerAsync(Fault fault)
    {
        await AssertNotShownAsync("Checked in");
        await AssertNotShownAsync("Ada Lovelace");
        await AssertNotShownAsync("No attendee matches");
    }

    protected override Task ExpectRecoveryAsync(Fault fault) => CheckInAsync("Grace Hopper");

    private async Task CheckInAsync(string name)
    {
        await AskAsync(name);
        await Staff.ClickAsync("Check in", Page.GetByRole(AriaRole.Region, new() { Name = name }));
        await Expect(Staff.StatusNotice.GetByText("Checked in")).ToBeVisibleAsync();
    }
}
