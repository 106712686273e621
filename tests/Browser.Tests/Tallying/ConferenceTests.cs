using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests a two-day conference with day tickets, a VIP lounge and a workshop.</summary>
public sealed class ConferenceTests
{
    private const string CampaignPath = "/console/campaigns/concert";

    /// <summary>At any time, it is daytime in at least one of these time zones.</summary>
    private static readonly string[] s_timeZones = ["Europe/Paris", "America/New_York", "Asia/Tokyo"];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task TwoDayConference_WithAnOfflineDoorAndLinkedPhones_AppliesTheRulesAndCountsCorrectly()
    {
        var clock = new ServerClock();
        await using var api = await TestApi.StartAsync(clock);
        // Cut the networks with TCP proxies. The browser's offline mode does not block the service worker's requests.
        var apiEndpoint = new IPEndPoint(IPAddress.Loopback, api.BaseAddress.Port);
        using var sideNetwork = TcpRelay.Start(apiEndpoint);
        using var workshopNetwork = TcpRelay.Start(apiEndpoint);
        var workshopApi = RouteThrough(workshopNetwork, api.BaseAddress);
        await using var venue = await Venue.OpenAsync(workshopApi, api.CreateClient());
        var campaign = venue.Campaign;
        await using (var organiser = await ConsoleBrowser.OpenAsync(api.BaseAddress, $"{CampaignPath}/import"))
        {
            await ImportAttendeesAsync(organiser);
            await SetDatesAsync(organiser, clock.GetUtcNow());
            await SetEntryRulesAsync(organiser);
        }

        // Anna, Dan and Jürgen have tickets for both days.
        var anna = await campaign.FindCertificateAsync("Anna Aaberg", Cancellation);
        var dan = await campaign.FindCertificateAsync("Dan Acker", Cancellation);
        var jurgen = await campaign.FindCertificateAsync("Jürgen Petit", Cancellation);
        var firstDayOnly = await campaign.FindCertificateAsync("Bob Abbott", Cancellation);
        var secondDayOnly = await campaign.FindCertificateAsync("Cleo Abel", Cancellation);
        var vip = await campaign.FindCertificateAsync("Maria del Carmen", Cancellation);

        var workshopA = await OpenWorkshopDoorAsync("Workshop A");
        var workshopB = await OpenWorkshopDoorAsync("Workshop B");
        await workshopA.ExpectTextAsync("doors", "Connected to Workshop B");
        await workshopB.ExpectTextAsync("doors", "Connected to Workshop A");
        await using var frontPhone = await Phone.CreateAsync();
        await using var sidePhone = await Phone.CreateAsync();
        await using var loungePhone = await Phone.CreateAsync();
        var front = await OpenDoorAsync(frontPhone, await campaign.AddReaderAsync("Front door", Cancellation));
        var sideUrl = RouteThrough(sideNetwork, await campaign.AddReaderAsync("Side door", Cancellation));
        var side = await OpenDoorAsync(sidePhone, sideUrl);
        var loungeUrl = await campaign.AddReaderAsync("Lounge door", Cancellation, zone: "vip");
        var lounge = await OpenDoorAsync(loungePhone, loungeUrl);

        // Day 1. The front door and the lounge are online.
        await front.ScanAndExpectRefusalAsync(secondDayOnly.QrText, "Valid tomorrow only", "conference-tomorrow");
        await front.ExpectTextAsync("#answer-type", "Day 2");
        await front.ScanAsync(vip.QrText, "admitted");
        await front.ScanAsync(dan.QrText, "admitted");
        await front.ScanAsync(jurgen.QrText, "admitted");
        await lounge.ExpectTextAsync("#zone-name", "VIP lounge");
        await lounge.ScanAsync(vip.QrText, "admitted");
        await lounge.ScanAndExpectRefusalAsync(dan.QrText, "VIP tickets only", "conference-vip-only");
        await lounge.OpenOccupancyAsync();
        await lounge.ExpectTextAsync("#counter-zone", "VIP lounge");
        await lounge.ExpectTextAsync("#counter-body", "Present: 1");

        // The side door goes offline and stays so until day 2.
        await side.ExpectTextAsync("#counter", "Present: 3");
        sideNetwork.RefuseConnections();
        await sidePhone.Browser.SetOfflineAsync(true);
        await side.ExpectTextAsync("#link", "Offline");
        await side.ScanAsync(anna.QrText, "admitted");
        await side.ScanAsync(anna.QrText, "duplicate");
        await side.ScanAsync(firstDayOnly.QrText, "admitted");
        await side.ScanAndExpectRefusalAsync(secondDayOnly.QrText, "Valid tomorrow only", "conference-offline");
        await side.ExpectTextAsync("#counter", "Present: about 5 (");

        // The workshop's phones lose the API, and count its two seats together.
        workshopNetwork.RefuseConnections();
        await workshopA.ExpectTextAsync("link", "Offline");
        await workshopB.ExpectTextAsync("link", "Offline");
        Assert.StartsWith("admitted", await workshopA.ScanAsync(anna.QrText), StringComparison.Ordinal);
        await workshopB.ExpectTextAsync("counter", "about 1 of 2");
        Assert.Matches("(?s)^duplicate.* by Workshop A ", await workshopB.ScanAsync(anna.QrText, "conference-linked"));
        Assert.StartsWith("admitted", await workshopB.ScanAsync(dan.QrText), StringComparison.Ordinal);
        await workshopA.ExpectTextAsync("counter", "about 2 of 2");
        Assert.Matches(
            @"(?s)^refused.*Workshop is full \(2 places\)",
            await workshopA.ScanAsync(jurgen.QrText, "conference-full")
        );
        workshopNetwork.RestoreTraffic();
        await Task.WhenAll(SynchroniseAsync(workshopA), SynchroniseAsync(workshopB));

        // The night checks everybody out. The side door learns this only from its own clock.
        var night = TimeSpan.FromDays(1);
        clock.Advance(night);
        Phone[] phones = [frontPhone, sidePhone, loungePhone, workshopA.Chromium!, workshopB.Chromium!];
        await Task.WhenAll(phones.Select(phone => AdvanceClockAsync(phone, night)));

        // Day 2.
        await side.ScanAsync(anna.QrText, "admitted");
        await side.ExpectTextAsync("#counter", "Present: about 1 (");
        await side.ScanAndExpectRefusalAsync(firstDayOnly.QrText, "Valid yesterday only", "conference-yesterday");
        await side.ScanAsync(secondDayOnly.QrText, "admitted");
        await side.ExpectTextAsync("#pending", "7 scans to sync");
        await front.ScanAsync(dan.QrText, "admitted");
        Assert.StartsWith("admitted", await workshopA.ScanAsync(jurgen.QrText), StringComparison.Ordinal);
        sideNetwork.RestoreTraffic();
        await sidePhone.Browser.SetOfflineAsync(false);
        await side.ExpectTextAsync("#pending", "All scans sent");
        await side.ExpectTextAsync("#counter", "Present: 3");
        await front.ExpectTextAsync("#counter", "Present: 3");

        // Sign in again, because a console session does not outlast the night.
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, CampaignPath);
        await ExpectCountsAsync(desk);
        await ExpectHistoryAsync(desk, anna.Id, "Refused: Already checked in", "Side door", "Workshop B");
        await ExpectHistoryAsync(desk, dan.Id, "Refused: Wrong ticket type", "Lounge door");
        await ExpectHistoryAsync(desk, jurgen.Id, "Refused: Zone full", "Workshop A");
        await ExpectHistoryAsync(desk, secondDayOnly.Id, "Refused: Wrong day or time", "Front door", "Side door");
        await CheckAppearanceAsync(desk, "conference-attendee");

        async Task<DoorPhone> OpenWorkshopDoorAsync(string name)
        {
            var address = await campaign.AddReaderAsync(name, Cancellation, zone: "workshop");
            var phone = await venue.AddPhoneAsync(RouteThrough(workshopNetwork, address));
            await phone.WaitUntilAsync("document.querySelector('.status[data-stale=false]')");
            return phone;
        }
    }

    private static async Task ImportAttendeesAsync(ConsoleBrowser desk)
    {
        var path = Repository.PathOf("tests/samples/import/conference-800.xlsx");
        await desk.ChooseFileAsync("conference-800.xlsx", await File.ReadAllBytesAsync(path, Cancellation));
        // One "Day 1" ticket is refunded. One "Both days" ticket is imported without its invalid email address.
        await Expect(desk.DetailValue("New")).ToHaveTextAsync("799");
        await desk.ClickAsync("Import", desk.MainContent.Locator("form"));
        await Expect(desk.MainContent).ToContainTextAsync("Send the tickets");
    }

    /// <summary>Makes the conference start today, in a time zone that is far from the nightly check-out.</summary>
    private static async Task SetDatesAsync(ConsoleBrowser desk, DateTimeOffset now)
    {
        var timeZone = s_timeZones.First(id => GetLocalTime(id).Hour is >= 8 and < 20);
        var today = GetLocalTime(timeZone);
        await desk.ClickAsync("Settings");
        await desk.Field("Name").FillAsync("Two-day conference");
        await desk.Field("First day").FillAsync($"{today:yyyy-MM-dd}");
        await desk.Field("Last day").FillAsync($"{today.AddDays(1):yyyy-MM-dd}");
        await desk.Field("Time zone").SelectOptionAsync(timeZone);
        await desk.ClickAsync("Save");
        await Expect(desk.StatusNotice).ToContainTextAsync("The settings are saved");

        DateTimeOffset GetLocalTime(string id) => TimeZoneInfo.ConvertTime(now, TimeZones.Find(id));
    }

    private static async Task SetEntryRulesAsync(ConsoleBrowser desk)
    {
        await desk.OpenTabAsync("Settings", "Entry rules");
        await desk.MainContent.GetByText("Start from a preset").ClickAsync();
        foreach (var preset in (string[])["Several days", "Zones"])
        {
            await desk.ClickAsync("Preview", desk.MainContent.Locator($"details .card:has(> :text-is('{preset}'))"));
            await desk.SubmitDialogAsync();
        }

        var workshop = desk.MainContent.GetByRole(AriaRole.Region, new() { Name = "Workshop", Exact = true });
        await desk.ClickAsync("Edit", workshop);
        await desk.Field("Capacity").FillAsync("2");
        await desk.Page.AssertAccessibleAndResponsiveAsync("conference-zone-dialog");
        await desk.SubmitDialogAsync();
        await Expect(desk.StatusNotice).ToContainTextAsync("The zone is saved");
        await CheckAppearanceAsync(desk, "conference-rules");
    }

    private static async Task ExpectCountsAsync(ConsoleBrowser desk)
    {
        // The page opens on day 2.
        await Expect(desk.DetailValue("Arrived today")).ToContainTextAsync("4 of ");
        await Expect(desk.MainContent.Locator(".roll li:first-child a:first-child"))
            .ToHaveTextAsync(["3 present", "0 present", "1 present"]);
        await Expect(desk.MainContent.Locator(".roll .tag")).ToHaveTextAsync("1 place left");
        await Expect(desk.MainContent.Locator(".conflicts")).ToHaveCountAsync(0);
        await CheckAppearanceAsync(desk, "conference-live");
        await desk.ClickAsync("All days");
        await Expect(desk.DetailValue("Arrived")).ToContainTextAsync("6 of 799");

        // The columns are zone, check-ins and check-outs.
        await desk.ClickAsync("Reports");
        string[][] zones =
        [
            ["Main entrance", "8", "0"],
            ["VIP lounge", "1", "0"],
            ["Workshop", "3", "0"],
        ];
        await Expect(desk.MainContent.Locator("#zones td")).ToHaveTextAsync(zones.SelectMany(row => row));

        // The columns are ticket type, expected, arrived and no-shows. The main entrance, the lounge and the
        // workshop each list day 1, then day 2.
        string[][] attendance =
        [
            ["Both days", "363", "3", "360"],
            ["Day 1", "194", "1", "193"],
            ["Staff", "27", "0", "27"],
            ["VIP", "47", "1", "46"],
            ["Both days", "363", "2", "361"],
            ["Day 2", "168", "1", "167"],
            ["Staff", "27", "0", "27"],
            ["VIP", "47", "0", "47"],
            ["VIP", "47", "1", "46"],
            ["VIP", "47", "0", "47"],
            ["Both days", "363", "2", "361"],
            ["Day 1", "194", "0", "194"],
            ["Staff", "27", "0", "27"],
            ["VIP", "47", "0", "47"],
            ["Both days", "363", "1", "362"],
            ["Day 2", "168", "0", "168"],
            ["Staff", "27", "0", "27"],
            ["VIP", "47", "0", "47"],
        ];
        await Expect(desk.MainContent.Locator("#attendance tr:not(.total) td"))
            .ToHaveTextAsync(attendance.SelectMany(row => row));
        await CheckAppearanceAsync(desk, "conference-reports");

        await desk.ClickAsync("Live");
        await Expect(desk.DetailValue("Arrived today")).ToContainTextAsync("4 of 605");
        await desk.Page.GotoAsync("/console");
        await Expect(desk.DetailValue("Arrived today")).ToHaveTextAsync("4 of 605");
        await CheckAppearanceAsync(desk, "conference-home");

        // This is what a phone's browser leaves of its screen.
        await desk.Page.SetViewportSizeAsync(390, 664);
        await desk.ClickAsync("Attendees");
        await Expect(desk.Row().First.Locator(".row-link")).ToBeInViewportAsync();
        await desk.Page.SetViewportSizeAsync(1280, 800);
        await CheckAppearanceAsync(desk, "conference-attendees");
    }

    /// <summary>Opens an attendee's page, and expects that each of the doors recorded the refusal once.</summary>
    private static async Task ExpectHistoryAsync(
        ConsoleBrowser desk,
        string certificate,
        string refusal,
        params string[] doors
    )
    {
        await desk.Page.GotoAsync($"{CampaignPath}/people/{certificate}");
        await Expect(desk.HistoryEntry(refusal)).ToHaveCountAsync(doors.Length);
        foreach (var door in doors)
        {
            await Expect(desk.HistoryEntry(refusal).Filter(new() { HasText = door })).ToBeVisibleAsync();
        }
    }

    private static Task CheckAppearanceAsync(ConsoleBrowser desk, string name) =>
        desk.Page.AssertAccessibleAndResponsiveAsync(name, savesWholePage: true);

    private static async Task<ReaderPage> OpenDoorAsync(Phone phone, Uri address)
    {
        await phone.OpenAsync("en-GB", cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(address);
        await page.WaitUntilSynchronisedAsync();
        return page;
    }

    private static async Task SynchroniseAsync(DoorPhone phone)
    {
        await phone.TapInDetailsAsync("sync");
        await phone.ExpectTextAsync("pending", "All scans sent");
    }

    /// <summary>Advances the page's wall clock but not its timers, as when a phone wakes from sleep.</summary>
    private static async Task AdvanceClockAsync(Phone phone, TimeSpan time) =>
        await phone.Page.EvaluateAsync(
            "ms => { const now = Date.now; Date.now = () => now() + ms; }",
            time.TotalMilliseconds
        );

    private static Uri RouteThrough(TcpRelay network, Uri address) =>
        new UriBuilder(address) { Port = network.Endpoint.Port }.Uri;
}
