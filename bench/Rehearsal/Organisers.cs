using static Microsoft.Playwright.Assertions;

namespace Actors.Bench.Rehearsal;

/// <summary>What the administrator and the coordinator do in the console.</summary>
internal static class Organisers
{
    private const string TownName = "Ville de Montclair";
    private const string EventPage = $"/console/campaigns/{Festival.Slug}";
    private const int ImportTimeoutMs = 600_000;

    /// <summary>Brands the installation and invites the coordinator. Returns the link of the invitation.</summary>
    public static async Task<string> BrandAndInviteAsync(string token)
    {
        await using var admin = await ConsoleBrowser.OpenAsync(ComposeStack.Address, token: token);
        await admin.ClickMenuAsync("Settings");
        await admin.Field("Organisation name").FillAsync(TownName);
        await admin.Field("Brand colour").FillAsync("#7a1f3d");
        var logo = await File.ReadAllBytesAsync(Repository.PathOf("tests/samples/expected/photo.png.png"));
        await admin.ChooseFileAsync("logo.png", logo);
        await Expect(admin.MainContent.GetByText("Remove logo")).ToBeVisibleAsync();
        await admin.ClickAsync("Save changes");
        await Expect(admin.MainContent.GetByText("Your changes are saved.")).ToBeVisibleAsync();

        await admin.Page.GotoAsync("/console/team");
        await admin.ClickAsync("Invite a colleague");
        await admin.Field("Name").FillAsync("Camille Roux");
        await admin.Field("Email address").FillAsync("camille@example.org");
        await admin.Field("Organises events").CheckAsync();
        await admin.Field("For all events, including future ones").CheckAsync();
        await admin.SubmitDialogAsync();
        return await admin.MainContent.Locator("code").InnerTextAsync();
    }

    public static async Task AcceptInvitationAndCreateEventAsync(ConsoleBrowser coordinator)
    {
        await coordinator.Field("New password").FillAsync("violet tractor under rain");
        await coordinator.ClickAsync("Save and sign in");
        await Expect(coordinator.Page.Locator("body")).ToContainTextAsync(TownName);
        await coordinator.CreateEventAsync(Festival.Name);
    }

    public static async Task ImportAsync(ConsoleBrowser coordinator, byte[] file)
    {
        await coordinator.Page.GotoAsync($"{EventPage}/import");
        await coordinator.ChooseFileAsync("attendees.csv", file);
        await coordinator.DetailValue("New").WaitForAsync();
        await coordinator.ClickAsync("Import", coordinator.MainContent.Locator("form"));
        await coordinator
            .MainContent.GetByText("Import another file")
            .WaitForAsync(new() { Timeout = ImportTimeoutMs });
    }

    /// <summary>Opens the live page, which then stays open during all faults.</summary>
    public static Task WatchAsync(ConsoleBrowser coordinator) => coordinator.Page.GotoAsync(EventPage);

    /// <summary>Goes from the live page to the reports, and reads the check-ins and check-outs by zone name.</summary>
    public static async Task<Dictionary<string, (long Entries, long Exits)>> ReadZoneReportAsync(
        ConsoleBrowser coordinator
    )
    {
        await SaveScreenshotAsync(coordinator, "rehearsal-live");
        await coordinator.ClickAsync("Reports");
        var cells = coordinator.MainContent.Locator("#zones td");
        await Expect(cells).ToHaveCountAsync(3 * TestRules.Zones.Length);
        await SaveScreenshotAsync(coordinator, "rehearsal-reports");
        var rows = (await cells.AllInnerTextsAsync()).Chunk(3);
        return rows.ToDictionary(row => row[0], row => (Parse(row[1]), Parse(row[2])), StringComparer.Ordinal);

        static long Parse(string text) => long.Parse(text, NumberStyles.Number, CultureInfo.InvariantCulture);
    }

    private static async Task SaveScreenshotAsync(ConsoleBrowser browser, string name)
    {
        if (Environment.GetEnvironmentVariable("ACTORS_PICTURES") is { } folder)
        {
            await browser.Page.ScreenshotAsync(new() { Path = Path.Combine(folder, $"{name}.png"), FullPage = true });
        }
    }
}
