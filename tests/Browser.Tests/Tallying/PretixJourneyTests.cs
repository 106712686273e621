using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests the connection to pretix from its set-up code to the door, and back.</summary>
public sealed class PretixJourneyTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Ticket_SoldAfterConnecting_EntersAndIsCheckedInAtPretix()
    {
        await using var pretix = await FakePretix.StartAsync();
        pretix.Event.Sell("Jo Falk");
        pretix.Event.Sell("Ali Dane", ticket => ticket.Secret = "1");
        pretix.Event.List.AddonMatch = true;
        await using var api = await TestApi.StartAsync($"--Webhooks:InternalHosts={FakePretix.Host}");
        using var campaign = await api.CreateCampaignAsync("gala");
        await using var organiser = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/campaigns/gala");
        await ConnectAsync(organiser, pretix);

        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        var door = new ReaderPage(phone);
        await door.OpenAsync(await campaign.AddReaderAsync("Door", Cancellation, holdsNames: true));
        await door.WaitUntilReadyForOfflineUseAsync();

        var sold = pretix.Event.Sell("Lena Roos");
        await organiser.ClickAsync("Attendees");
        await organiser.ClickAsync("Lena Roos");
        await Expect(organiser.DetailValue("Ticket shop")).ToContainTextAsync("comes from pretix");
        await door.ScanWithHandScannerAsync(sold.Secret);
        await door.ExpectResultAsync("admitted");
        await door.ExpectTextAsync("#answer", "Lena Roos");
        await Poll.UntilAsync(() => sold.Checkins.Count > 0, Cancellation);
        await organiser.Page.AssertAccessibleAndResponsiveAsync("pretix-attendee");

        await organiser.ClickAsync("View the connection");
        await Expect(organiser.DetailValue("Scans to send")).ToHaveTextAsync("0");
        await organiser.Page.AssertAccessibleAndResponsiveAsync("pretix-connection");
        await organiser.ClickAsync("Disconnect or change the list");
        await Expect(organiser.Dialog).ToContainTextAsync("Tickets sold afterwards are refused");
        await organiser.Page.AssertAccessibleAndResponsiveAsync("pretix-disconnect");
        await organiser.SubmitDialogAsync();
        await Expect(organiser.Field("Token or set-up code")).ToBeEmptyAsync();
        Assert.Equal("entry", Assert.Single(sold.Checkins).Type);
    }

    private static async Task ConnectAsync(ConsoleBrowser organiser, FakePretix pretix)
    {
        var device = pretix.AddDevice();
        await organiser.ClickAsync("Connect pretix");
        await organiser.Field("System URL").FillAsync(pretix.Url);
        await organiser.Field("Token or set-up code").FillAsync(device.SetupToken);
        var drafts = await organiser.Page.EvaluateAsync<string>("JSON.stringify(sessionStorage)");
        Assert.DoesNotContain(device.SetupToken, drafts, StringComparison.Ordinal);
        await organiser.Page.AssertAccessibleAndResponsiveAsync("pretix-device");
        await organiser.Field("Token or set-up code").PressAsync("Enter");

        await Expect(organiser.DetailValue("Ticket types")).ToContainTextAsync("Regular");
        await organiser.Page.AssertAccessibleAndResponsiveAsync("pretix-preview");
        await organiser.ClickAsync("Connect and load the tickets");
        await Expect(organiser.DetailValue("Orders to review")).ToHaveTextAsync("1");
    }
}
