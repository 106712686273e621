using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests a museum's free entry in slots of 30 minutes, starting from an empty installation.</summary>
public sealed class MuseumTests
{
    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Museum_OnANewInstallation_PublishesAYearOfSlotsAndCallsOneOff()
    {
        // It is about noon in this time zone, so the morning's slots are over and the afternoon's are not.
        var timeZone = string.Create(CultureInfo.InvariantCulture, $"Etc/GMT{_now.Hour - 12:+0;-0;''}");
        await using var smtp = await MailServer.StartAsync();
        await using var api = await TestApi.StartAsync(
            $"--Public:TimeZone={timeZone}",
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={smtp.Port}",
            "--Mail:Security=None",
            "--Mail:From=museum@example.org"
        );
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console");
        await desk.CreateEventAsync("Museum");

        Assert.InRange(await desk.CountActionsAsync(() => PublishAsync(desk)), 10, 15);

        await BookAsync(new Uri(api.BaseAddress, "/events/museum"), smtp);
        using var museum = new CampaignClient(api.CreateClient(), "museum");
        var ticket = await museum.FindCertificateAsync("Ada Lovelace", Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        var door = new ReaderPage(phone);
        await door.OpenAsync(await museum.AddReaderAsync("Hall", Cancellation));
        await door.WaitUntilReadyForOfflineUseAsync();
        await door.ScanWithHandScannerAsync(ticket.QrText);
        await door.ExpectTextAsync("#answer", "For 14:30");
        await door.SaveScreenshotAsync("museum-too-early");

        await ReviewAsync(desk);
        await CallOffAsync(desk);
        var notice = await ReadMailAsync(smtp);
        Assert.Contains("14:30–15:00", notice, StringComparison.Ordinal);
        Assert.Contains("The gallery is flooded.", notice, StringComparison.Ordinal);
    }

    private static async Task BookAsync(Uri page, MailServer smtp)
    {
        await using var browser = await SharedBrowser.NewContextAsync(
            new() { Locale = "en-GB", JavaScriptEnabled = false }
        );
        var visitor = await browser.NewPageAsync();
        await visitor.GotoAsync(page.AbsoluteUri);
        var form = visitor.Locator("form:has([name=name])");
        await Expect(form).ToContainTextAsync("14:30–15:00");
        await Expect(form).Not.ToContainTextAsync("10:00–10:30");
        await form.GetByLabel("14:30–15:00").CheckAsync();
        await form.Locator("[name=name]").FillAsync("Ada Lovelace");
        await form.Locator("[name=email]").FillAsync("ada@example.org");
        await form.GetByRole(AriaRole.Button).ClickAsync();

        var words = (await ReadMailAsync(smtp)).Split();
        await visitor.GotoAsync(words.First(word => word.Contains("/sign-ups/", StringComparison.Ordinal)));
        await visitor.Locator("form .button-primary").ClickAsync();
        Assert.Contains("14:30–15:00", await ReadMailAsync(smtp), StringComparison.Ordinal);

        // The accessibility check needs scripts.
        await using var scripted = await SharedBrowser.NewContextAsync(new() { Locale = "en-GB" });
        var slots = await scripted.NewPageAsync();
        await slots.GotoAsync(page.AbsoluteUri);
        await slots.AssertAccessibleAndResponsiveAsync("museum-slots", savesWholePage: true);
    }

    private static async Task ReviewAsync(ConsoleBrowser desk)
    {
        await OpenAsync("");
        await Expect(desk.MainContent).ToContainTextAsync("Current session:");
        await desk.Page.AssertAccessibleAndResponsiveAsync("museum-live");
        await OpenAsync("/reports");
        await Expect(desk.Row("10:00–10:30")).ToBeVisibleAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("museum-reports");
        await OpenAsync("/people");
        await Expect(desk.Row("Ada Lovelace")).ToContainTextAsync("14:30");
        await desk.Page.AssertAccessibleAndResponsiveAsync("museum-attendees");

        Task OpenAsync(string tab) =>
            desk.Page.Locator($"a[href='/console/campaigns/museum{tab}']:visible").First.ClickAsync();
    }

    private static async Task CallOffAsync(ConsoleBrowser desk)
    {
        await desk.OpenTabAsync("Settings", "Sessions");
        var slot = desk.Row("14:30–15:00").First;
        await slot.GetByRole(AriaRole.Checkbox).CheckAsync();
        await desk.ClickAsync("Call off", desk.MainContent.Locator(".bulk"));
        await Expect(desk.Dialog).ToContainTextAsync("1 ticket will be revoked.");
        await desk.Field("Reason (optional)").FillAsync("The gallery is flooded.");
        await desk.Page.AssertAccessibleAndResponsiveAsync("museum-call-off");
        await desk.SubmitDialogAsync();
        await Expect(slot).ToContainTextAsync("Called off");
        await desk.Page.AssertAccessibleAndResponsiveAsync("museum-sessions");
    }

    private static async Task<string> ReadMailAsync(MailServer smtp) =>
        (string)(await smtp.WaitForNextMailAsync())["text"]!;

    private async Task PublishAsync(ConsoleBrowser desk)
    {
        var today = DateOnly.FromDateTime(_now.UtcDateTime);
        await desk.ChooseStepAsync("Add sessions");
        await desk.Field("First day").FillAsync($"{today:O}");
        await desk.Field("Start time").FillAsync("10:00");
        await desk.Field("End time").FillAsync("18:00");
        await desk.Field("Minutes per slot").FillAsync("30");
        await desk.Field("Repeat").SelectOptionAsync("Every day");
        await desk.Field($"{today.AddDays(3).DayOfWeek}").UncheckAsync();
        await desk.Field("Last day").FillAsync($"{today.AddDays(363):O}");
        await desk.Field("Places per session").FillAsync("25");
        await Expect(desk.Dialog).ToContainTextAsync("312 days · 4,992 slots");
        await desk.Page.AssertAccessibleAndResponsiveAsync("museum-repeat");
        await desk.SubmitDialogAsync();

        await desk.ChooseStepAsync("Publish a sign-up page");
        await desk.ClickAsync("Review and publish");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync("The page is published, and sign-up is open.");
    }
}
