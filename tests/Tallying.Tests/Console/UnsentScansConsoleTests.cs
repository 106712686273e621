using Orleans.Providers;
using Orleans.Storage;

namespace Actors.Tallying.Tests.StaffConsole;

/// <summary>Tests the warning about unsent scans, in an event whose session ran from 48 to 46 hours ago.</summary>
[Collection(nameof(ConsoleHost))]
public sealed class UnsentScansConsoleTests(ConsoleHost host)
{
    private const string Warning = "The figures and exports may lack scans that these scanners have not sent yet: ";

    private readonly string _slug = $"unsent-{Guid.NewGuid():N}";
    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private CampaignStore Store => host.Factory.Services.GetRequiredService<CampaignStore>();

    [Theory]
    [InlineData("reports")]
    [InlineData("register")]
    public async Task Page_WithClosedScanners_NamesThoseThatWereOfflineDuringASession(string tab)
    {
        await CreateEventAsync();
        await AddSessionAsync(startedHoursAgo: 1_000);
        await AddClosedAsync("Cellar", seenHoursAgo: 50, closedHoursAgo: 1);
        await AddClosedAsync("Parking", seenHoursAgo: 40, closedHoursAgo: 1, unsent: 2);
        await AddClosedAsync("Synced afterwards", seenHoursAgo: 40, closedHoursAgo: 1);
        await AddClosedAsync("Closed beforehand", seenHoursAgo: 60, closedHoursAgo: 50);
        await AddClosedAsync("Closed while online", seenHoursAgo: 47, closedHoursAgo: 47);
        await AddClosedAsync("Put away and closed", seenHoursAgo: 47, closedHoursAgo: 46.9);
        await AddClosedAsync("Lost long ago", seenHoursAgo: 1_010, closedHoursAgo: 990, unsent: 2);
        await AddClosedAsync("Closed long ago", seenHoursAgo: 1_010, closedHoursAgo: 990);

        await ExpectWarningAsync(
            tab,
            "Cellar (closed), Parking (closed). A closed scanner cannot send its scans until you reopen it."
        );
    }

    [Fact]
    public async Task Reports_OfAnAnonymisedEvent_AwaitNoScanner()
    {
        await CreateEventAsync();
        await AddClosedAsync("Cellar", seenHoursAgo: 50, closedHoursAgo: 1);

        await host.PostAsync($"/api/campaigns/{_slug}/anonymise", new { confirm = _slug });

        await using var page = await host.OpenPageAsync($"/console/campaigns/{_slug}/reports");
        await page.RefreshUntilAsync(() => page.ShowsText("This event is anonymised") && page.ShowsText("Exports"));
        Assert.Empty(page.GetTexts("#unsent-scans"));
    }

    [Fact]
    public async Task Reports_AfterAReplacedCodeGotIn_SayWhyTheTotalsDiffer()
    {
        var campaign = $"/api/campaigns/{_slug}";
        await host.PutAsync(campaign, new { name = "Gym" });
        var lost = (await host.PostAsync($"/qrcode/{_slug}/save-certificate/", new { data = new { name = "Ada" } }))[
            "data"
        ]!["uuid"];
        var reader = (
            await host.PostAsync($"/qrcode/{_slug}/save-reader/", new { name = "Door", enable_tallying = true })
        )["data"]!["uuid"];
        var replacement = (await host.PostAsync($"{campaign}/certificates/{lost}/replace", new { }))["id"];
        var timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() + 1;

        var events = new[] { $"{lost}", $"{replacement}" }.Select(certificate => new
        {
            certificate,
            @event = Guid.NewGuid(),
            timestamp,
            offline = true,
        });
        await host.PostAsync($"/pointage/?uuid={reader}", new { events });

        await using var page = await host.OpenPageAsync($"/console/campaigns/{_slug}/reports");
        await page.RefreshUntilAsync(() => page.ShowsText("1 belongs to no attendee"));
        Assert.Equal(1, (int?)(await host.GetAsync($"{campaign}/visits"))["total"]!["entries"]);
    }

    [Fact]
    public async Task Reports_WhileAnotherDeviceUsesTheLink_StillNameTheScanner()
    {
        await CreateEventAsync();
        var id = await AddScannerAsync(CreateScanner("Cellar"), seenHoursAgo: 50);
        var tested = new AwaitedDevice(Guid.NewGuid(), new(_now.AddHours(-50), _now.AddHours(-47)), WasInUse: false);
        await AddScannerAsync(CreateScanner("Tested") with { AwaitedDevices = [tested] }, seenHoursAgo: 0);
        await AddScannerAsync(
            CreateScanner("Used") with
            {
                AwaitedDevices = [tested with { WasInUse = true }],
            },
            seenHoursAgo: 0
        );

        var first = await host.PostAsync($"/pointage/?uuid={id}", new { receipt = "" });
        await host.PostAsync($"/pointage/?uuid={id}", new { receipt = first["data"]!["receipt"] });

        await ExpectWarningAsync("reports", "Cellar (on its previous device), Used (on its previous device).");
    }

    private async Task ExpectWarningAsync(string tab, string rest)
    {
        await using var page = await host.OpenPageAsync($"/console/campaigns/{_slug}/{tab}");
        await page.WaitUntilAsync(() => page.GetTexts("#unsent-scans") is [_]);
        Assert.Equal([Warning + rest], page.GetTexts("#unsent-scans"));
    }

    private async Task CreateEventAsync()
    {
        await host.PutAsync($"/api/campaigns/{_slug}", new { name = "Gym" });
        await AddSessionAsync(startedHoursAgo: 48);
    }

    private async Task AddSessionAsync(int startedHoursAgo)
    {
        var start = DateTimeOffset.FromUnixTimeSeconds(_now.ToUnixTimeSeconds() / 60 * 60).AddHours(-startedHoursAgo);
        await host.PostAsync($"/api/campaigns/{_slug}/sessions", new { start, end = start.AddHours(2) });
    }

    private ReaderInfo CreateScanner(string name) =>
        new(_slug, name, [], Tally: true, OfflineRoster: false, null, null, Id: Guid.NewGuid());

    private Task<Guid> AddClosedAsync(string name, int seenHoursAgo, double closedHoursAgo, int unsent = 0) =>
        AddScannerAsync(
            CreateScanner(name) with
            {
                ValidityEnd = _now.AddHours(-closedHoursAgo),
            },
            seenHoursAgo,
            unsent
        );

    /// <summary>Stores a scanner with a past, and leaves its grain inactive.</summary>
    private async Task<Guid> AddScannerAsync(ReaderInfo reader, int seenHoursAgo, int unsent = 0)
    {
        var services = host.Factory.Services;
        var grain = services.GetRequiredService<IGrainFactory>().GetReaderGrain(reader.Id);
        await services
            .GetRequiredKeyedService<IGrainStorage>(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME)
            .WriteStateAsync("reader", grain.GetGrainId(), new GrainState<ReaderInfo>(reader));
        await Store.PutReaderAsync(reader, version: 0, Cancellation);
        var contact = new ReaderContact(reader.Id, "", _now.AddHours(-seenHoursAgo), unsent, Guid.NewGuid());
        await Store.SaveContactsAsync(_slug, [contact]);
        return reader.Id;
    }
}
