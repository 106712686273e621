using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>An organiser watches a figure that counts one attendee before the fault, and two after it.</summary>
/// <param name="path">The page's path below that of the event.</param>
public abstract class EventFiguresPage(string path) : ConsolePageUnderFault
{
    private CampaignClient _campaign = null!;
    private Uri _reader = null!;

    public override async ValueTask DisposeAsync()
    {
        _campaign?.Dispose();
        await base.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    protected abstract ILocator LocateFigure(int attendees);

    protected override async Task OpenAsync()
    {
        _campaign = await CampaignClient.CreateAsync(Site.CreateClient(), "concert", Cancellation);
        _reader = await _campaign.AddReaderAsync("North", Cancellation);
        await AdmitAsync("Ada Lovelace");

        await SignInAsync($"/console/campaigns/concert{path}");
        await Expect(LocateFigure(attendees: 1)).ToBeVisibleAsync();
    }

    protected override Task AssertNoFalseAnswerAsync(Fault fault) => AssertFiguresAreDatedAsync(fault);

    protected override async Task ExpectRecoveryAsync(Fault fault)
    {
        await AdmitAsync("Grace Hopper");
        await Expect(LocateFigure(attendees: 2)).ToBeVisibleAsync();
    }

    private async Task AdmitAsync(string name)
    {
        var (id, _) = await _campaign.AddCertificateAsync(name, Cancellation);
        Assert.Equal("first", await _campaign.ScanAsync(_reader, id, Cancellation));
    }
}
