using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Follows a free event from an empty installation to the certificate of attendance.</summary>
public sealed class SignUpJourneyTests
{
    private const string EventPath = "/console/campaigns/poetry";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Organiser_OnANewInstallation_PublishesInTenClicksAndAdmitsAnAttendee()
    {
        // It is about noon in this time zone, so the day does not change during the test.
        var now = TimeProvider.System.GetUtcNow();
        var timeZone = string.Create(CultureInfo.InvariantCulture, $"Etc/GMT{now.Hour - 12:+0;-0;''}");
        await using var smtp = await MailServer.StartAsync();
        await using var api = await ApiProcess.StartWithoutTokenAsync(Cancellation, $"--Public:TimeZone={timeZone}");
        var linkFile = Path.Combine(api.DataPath, "admin-link");
        await Poll.UntilAsync(() => File.Exists(linkFile), Cancellation);
        var adminLink = (await File.ReadAllTextAsync(linkFile, Cancellation)).Trim();
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, adminLink, token: null);

        var clicks = await PublishAsync(desk, smtp, now.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture));
        Assert.InRange(clicks, 8, 10);
        var pageUrl = await desk.MainContent.Locator(".copyable code").InnerTextAsync();

        await using var browser = await SharedBrowser.NewContextAsync(
            new() { Locale = "en-GB", JavaScriptEnabled = false }
        );
        var visitor = await browser.NewPageAsync();
        await SignUpAsync(visitor, smtp, pageUrl, "Ada");
        var ticketUrl = await ReadLinkAsync(smtp, "/ticket/");
        await SignUpAsync(visitor, smtp, pageUrl, "Bob");
        await Expect(desk.Row("Bob")).ToContainTextAsync("Step-free");
        await Expect(desk.DetailValue("Places taken")).ToHaveTextAsync("1");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-sign-up");

        await visitor.GotoAsync(ticketUrl);
        await CheckInAsync(desk, await visitor.Locator("figcaption").InnerTextAsync());
        await desk.ClickAsync("Attendees");
        await desk.ClickAsync("Ada");
        await Expect(desk.MainContent).ToContainTextAsync("Step-free");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-sign-up-answers");

        await EndEventAsync(desk);
        var certificate = visitor.GetByRole(AriaRole.Link, new() { Name = "Certificate of attendance" });
        await Poll.UntilAsync(
            async () => await visitor.ReloadAsync() is not null && await certificate.IsVisibleAsync(),
            Cancellation
        );
        using var guest = api.CreateClient(admin: false);
        var pdf = await guest.GetByteArrayAsync(await certificate.GetAttributeAsync("href"), Cancellation);
        Assert.Contains("Ada", Assert.Single(await new Printout(pdf).ReadPageTextsAsync()), StringComparison.Ordinal);
    }

    /// <summary>Returns the number of clicks, as counted by the browser. A choice in a list counts as one.</summary>
    private static async Task<int> PublishAsync(ConsoleBrowser desk, MailServer smtp, string day)
    {
        const string CountClicks = """
            {
              const count = () => localStorage.setItem('clicks', Number(localStorage.getItem('clicks')) + 1);
              addEventListener('pointerdown', count, true);
              addEventListener('change', (event) => event.target.matches('select') && count(), true);
            }
            """;
        await desk.Page.AddInitScriptAsync(CountClicks);
        await desk.Page.EvaluateAsync($"() => {CountClicks}");
        await desk.Page.Locator("[name=name]").FillAsync("Claire Bernard");
        await desk.Page.Locator("[name=email]").FillAsync("claire@example.org");
        await desk.Page.Locator("[name=password]").FillAsync("lantern orchard quietly 47");
        await desk.Page.Locator("form:has([name=password]) button.primary").ClickAsync();

        await desk.ClickAsync("New event");
        await desk.Field("Name").FillAsync("Poetry");
        await desk.Field("First day").FillAsync(day);
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("Publish a sign-up page");

        await desk.ClickAsync("Set up email");
        await desk.Field("Server name").FillAsync("127.0.0.1");
        await desk.Field("Encryption").SelectOptionAsync("No encryption");
        await desk.Field("Port").FillAsync(smtp.Port.ToString(CultureInfo.InvariantCulture));
        await desk.Field("Sender").FillAsync("library@example.org");
        await desk.ClickAsync("Test, save and continue");
        Assert.Equal("library@example.org", (string?)(await smtp.WaitForNextMailAsync())["to"]![0]);

        await desk.Field("Number of places").FillAsync("1");
        await desk.Field("Question 1").FillAsync("Access needs");
        await Expect(desk.Field("Question 1 must be answered")).ToBeVisibleAsync();
        await desk.ClickAsync("Review and publish");
        await Expect(desk.Dialog).ToContainTextAsync("work only on this computer");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync("The page is published, and sign-up is open.");
        await Expect(desk.MainContent.Locator(".copyable")).ToBeInViewportAsync();
        return await desk.Page.EvaluateAsync<int>("() => Number(localStorage.getItem('clicks'))");
    }

    private static async Task SignUpAsync(IPage visitor, MailServer smtp, string pageUrl, string name)
    {
        await visitor.GotoAsync(pageUrl);
        var form = visitor.Locator("form:has([name=name])");
        await form.Locator("[name=name]").FillAsync(name);
        await form.Locator("[name=email]").FillAsync($"{name}@example.org");
        await form.GetByLabel("Access needs").FillAsync("Step-free");
        await form.GetByRole(AriaRole.Button).ClickAsync();
        await Expect(form).ToBeHiddenAsync();

        await visitor.GotoAsync(await ReadLinkAsync(smtp, "/sign-ups/"));
        var confirm = visitor.Locator("form .button-primary");
        await confirm.ClickAsync();
        await Expect(confirm).ToBeHiddenAsync();
    }

    private static async Task<string> ReadLinkAsync(MailServer smtp, string path)
    {
        var text = (string)(await smtp.WaitForNextMailAsync())["text"]!;
        return text.Split().First(word => word.Contains(path, StringComparison.Ordinal));
    }

    private static async Task CheckInAsync(ConsoleBrowser desk, string code)
    {
        await desk.Page.GotoAsync($"{EventPath}/readers?new=true");
        await desk.Field("Name").FillAsync("Door");
        await desk.SubmitDialogAsync();
        var link = new Uri(await desk.Dialog.Locator("code").InnerTextAsync());
        await desk.ClickAsync("Close");

        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var reader = new ReaderPage(phone);
        await reader.OpenAsync(link);
        await reader.WaitUntilReadyForOfflineUseAsync();
        await reader.TypeShortCodeAsync(code);
        await reader.ExpectResultAsync("admitted");
    }

    private static async Task EndEventAsync(ConsoleBrowser desk)
    {
        await desk.Page.GotoAsync($"{EventPath}/settings");
        await desk.ClickAsync("Allow certificates");
        await Expect(desk.MainContent).ToContainTextAsync("Certificates are allowed.");
        await desk.Field("Start time").FillAsync("09:00");
        await desk.Field("End time").FillAsync("11:00");
        await desk.ClickAsync("Save");
        await desk.SubmitDialogAsync();
    }
}
