using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests an organiser's complete workflow through the user interface only.</summary>
public sealed class FirstEventTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "Gate")]
    public async Task Organiser_OnANewInstallation_ImportsAttendeesPrintsBadgesAndChecksThemIn()
    {
        await using var api = await ApiProcess.StartWithoutTokenAsync(Cancellation);
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, token: null);
        await desk.Field("API key")
            .FillAsync((await File.ReadAllTextAsync(Path.Combine(api.DataPath, "admin-token"), Cancellation)).Trim());
        await desk.ClickAsync("Sign in");
        await desk.CreateEventAsync("Saturday’s conference");

        await desk.ChooseStepAsync("Import attendees");
        var rows = Enumerable
            .Range(1, 500)
            .Select(number => $"Müller {number:000};Zoé;zoe{number}@example.org;T-{number}\r\n");
        await desk.ChooseFileAsync(
            "participants.csv",
            Encoding.Latin1.GetBytes($"Nom;Prénom;E-mail;N° de billet\r\n{string.Concat(rows)}")
        );
        await Expect(desk.DetailValue("New")).ToHaveTextAsync("500");
        await desk.ClickAsync("Import", desk.MainContent.Locator("form"));
        await Expect(desk.MainContent).ToContainTextAsync("The import is finished.");
        await desk.OpenTabAsync("Tickets", "Badges");
        var badges = new Printout(await desk.DownloadAsync("Download PDF"));
        Assert.Equal(63, (await badges.ReadPageTextsAsync()).Length);

        await desk.ClickAsync("Scanners");
        await using var marie = await Phone.CreateAsync("badge.mjpeg");
        await using var paul = await Phone.CreateAsync("badge.mjpeg");
        await CreateReaderAndScanBadgeAsync(
            desk,
            marie,
            "Marie",
            await badges.PhotographAsync(page: 1, x: 80, y: 52),
            "Zoé Müller 001"
        );
        await CreateReaderAndScanBadgeAsync(
            desk,
            paul,
            "Paul",
            await badges.PhotographAsync(page: 63, x: 80, y: 117),
            "Zoé Müller 499"
        );

        await desk.ClickAsync("Attendees");
        await desk.ClickAsync("Present 2");
        await Expect(desk.Row().Locator(".row-link")).ToHaveTextAsync(["Zoé Müller 001", "Zoé Müller 499"]);
        await desk.ClickAsync("Export");
        var list = Encoding.UTF8.GetString(await desk.DownloadAsync("Download CSV"));
        TestContext.Current.TestOutputHelper?.WriteLine(list);
        Assert.Matches(@"^.+\n.*Zoé Müller 001.+zoe1@.+\n.*Zoé Müller 499.+zoe499@.+$", list);
    }

    /// <summary>Creates a reader and opens its link on a phone whose camera sees a printed badge.</summary>
    private static async Task CreateReaderAndScanBadgeAsync(
        ConsoleBrowser desk,
        Phone phone,
        string volunteer,
        byte[] badge,
        string holder
    )
    {
        await desk.ClickAsync("Add scanner");
        await desk.Field("Name").FillAsync(volunteer);
        await desk.SubmitDialogAsync();
        var link = new Uri(await desk.Dialog.Locator("code").InnerTextAsync());
        await desk.ClickAsync("Close");

        await File.WriteAllBytesAsync(phone.VideoPath, badge, Cancellation);
        await phone.OpenAsync();
        var reader = new ReaderPage(phone);
        await reader.OpenAsync(link);
        await reader.ExpectTextAsync("#answer-name", holder);

        // On a busy machine, the first result can be "Not confirmed". Dismissing it would withdraw the scan.
        await Expect(phone.Page.Locator("#answer:is([data-tone=admitted], [data-tone=duplicate])")).ToBeAttachedAsync();
        await reader.StopCameraAsync();
    }
}
