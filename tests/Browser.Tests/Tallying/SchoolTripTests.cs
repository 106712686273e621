using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Counts 54 pupils at the four stops of a school trip, from an empty installation.</summary>
public sealed class SchoolTripTests
{
    private const int Pupils = 54;

    [Fact]
    public async Task Teachers_WithOneLinkEachAndNoNetwork_SeeWhoIsMissingAtEachStop()
    {
        await using var api = await TestApi.StartAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress);
        await using var marie = await Phone.CreateAsync();
        await using var paul = await Phone.CreateAsync();
        var actions = await desk.CountActionsAsync(async () =>
        {
            await ImportPupilsAsync(desk);
            await SetUpStopsAsync(desk);
            await desk.OpenTabAsync("Scanners");
            await AddTeacherAsync(desk, "Bus 1", marie);
            await desk.ClickAsync("Close");
            await AddTeacherAsync(desk, "Bus 2", paul);
        });
        Assert.InRange(actions, 15, 20);
        await desk.Page.GotoAsync("about:blank");

        await CallRollAsync(marie, "School", from: Pupils, to: 27);
        await CallRollAsync(paul, "School", from: 27, to: 0);

        await api.StopAsync();
        await Expect(marie.Page.Locator("#status-text")).ToContainTextAsync("Offline");
        await SwitchAsync(marie, "Museum");
        await CallRollAsync(marie, "Museum", from: Pupils, to: 2);
        await marie.Page.ReloadAsync();
        await Expect(marie.Page.Locator("#zone-current")).ToHaveTextAsync("Museum");
        await Expect(marie.Page.Locator("#pending")).ToHaveTextAsync("52 scans to sync");
        await marie.Page.AssertAccessibleAndResponsiveAsync("trip-scanner");
        await marie.Page.Locator("#open-roll").ClickAsync();
        await Expect(marie.Page.Locator("#roll-list .row-name")).ToHaveCountAsync(2);
        var missing = await marie.Page.Locator("#roll-list .row-name").AllInnerTextsAsync();
        await marie.SaveScreenshotAsync("trip-missing");

        await SwitchAsync(marie, "Picnic");
        await SwitchAsync(paul, "Return");
        await Task.WhenAll(
            CallRollAsync(marie, "Picnic", from: Pupils, to: 0),
            CallRollAsync(paul, "Return", from: Pupils, to: 0)
        );

        await api.RestartAsync();
        await SyncAsync(marie);
        await SyncAsync(paul);
        await SwitchAsync(paul, "Museum");
        await paul.Page.Locator("#open-roll").ClickAsync();
        await Expect(paul.Page.Locator("#roll-list .row-name")).ToHaveTextAsync(missing);
        await ExpectLiveAsync(desk, missing);
    }

    private static async Task SwitchAsync(Phone phone, string stop)
    {
        await phone.Page.Locator("#zone-choice").ClickAsync();
        await phone.SaveScreenshotAsync("trip-switch");
        await phone.Page.Locator("#zone-dialog").GetByText(stop).ClickAsync();
        await Expect(phone.Page.Locator("#zone-current")).ToHaveTextAsync(stop);
    }

    /// <summary>Taps names until the number of missing pupils has gone down to <paramref name="to"/>.</summary>
    private static async Task CallRollAsync(Phone phone, string stop, int from, int to)
    {
        var page = phone.Page;
        if (!await page.Locator("#panel-roll").IsVisibleAsync())
        {
            await page.Locator("#open-roll").ClickAsync();
        }

        await Expect(page.Locator("#roll-missing")).ToHaveTextAsync($"Missing ({from})");
        for (var left = from - 1; left >= to; left--)
        {
            await page.Locator("#roll-list [data-state=open] button").First.ClickAsync();
            await Expect(page.Locator("#roll-missing")).ToHaveTextAsync($"Missing ({left})");
        }

        await Expect(page.Locator("#roll-place")).ToHaveTextAsync(stop);
        await phone.SaveScreenshotAsync($"trip-ticked-{stop}");
    }

    private static async Task SyncAsync(Phone phone)
    {
        await phone.Page.ReloadAsync();
        await Expect(phone.Page.Locator("#pending")).ToHaveTextAsync("All scans sent");
    }

    private static async Task ExpectLiveAsync(ConsoleBrowser desk, IReadOnlyList<string> missing)
    {
        await desk.Page.GotoAsync("/console/campaigns/school-trip");
        await Expect(desk.MainContent.Locator(".card.roll"))
            .ToContainTextAsync(["54 counted", "52 counted", "54 counted", "54 counted"]);
        await desk.Page.AssertAccessibleAndResponsiveAsync("trip-live", savesWholePage: true);
        await desk.ClickAsync("2 missing");
        foreach (var name in missing)
        {
            await Expect(desk.Row(name)).ToBeVisibleAsync();
        }

        await Expect(desk.Row()).ToHaveCountAsync(2);
    }

    private static async Task ImportPupilsAsync(ConsoleBrowser desk)
    {
        var path = Repository.PathOf("tests/samples/import/school-trip.csv");
        var list = await File.ReadAllBytesAsync(path, TestContext.Current.CancellationToken);
        await desk.CreateEventAsync("School trip");
        await desk.ChooseStepAsync("Import attendees");
        await desk.ChooseFileAsync("school-trip.csv", list);
        await Expect(desk.DetailValue("New")).ToHaveTextAsync("54");
        await desk.ClickAsync("Import", desk.MainContent.Locator("form"));
        await Expect(desk.MainContent).ToContainTextAsync("The import is finished.");
    }

    private static async Task SetUpStopsAsync(ConsoleBrowser desk)
    {
        await desk.OpenTabAsync("Settings", "Entry rules");
        await desk.MainContent.GetByText("Start from a preset").ClickAsync();
        var preset = desk.MainContent.Locator(".presets .card", new() { HasText = "Head counts" });
        await desk.ClickAsync("Preview", preset);
        await desk.Field("Stops").FillAsync("School\nMuseum\nPicnic\nReturn");
        await Expect(desk.Dialog.Locator("strong")).ToHaveTextAsync(["School", "Museum", "Picnic", "Return"]);
        await Expect(desk.Dialog).ToContainTextAsync("Scanners will store the names of all attendees");
        await desk.Page.AssertAccessibleAndResponsiveAsync("trip-preset");
        await desk.SubmitDialogAsync();
    }

    private static async Task AddTeacherAsync(ConsoleBrowser desk, string name, Phone phone)
    {
        await desk.ClickAsync("Add scanner");
        await desk.Field("Name").FillAsync(name);
        await desk.Page.AssertAccessibleAndResponsiveAsync("trip-new-scanner");
        await desk.SubmitDialogAsync();

        await phone.OpenAsync("en-GB", cameras: 0);
        var reader = new ReaderPage(phone);
        await reader.OpenAsync(new Uri(await desk.Dialog.Locator("code").InnerTextAsync()));
        await reader.WaitUntilReadyForOfflineUseAsync();
        await reader.WaitForServiceWorkerAsync();
    }
}
