using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Meetings;

public sealed class DeclineTests
{
    [Fact]
    public async Task Guest_WhoCannotCome_TellsTheHostWhoCancelsWithAReason()
    {
        await using var bbb = await BbbDouble.StartAsync();
        await using var smtp = await MailServer.StartAsync();
        await using var api = await TestApi.StartAsync(
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}",
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={smtp.Port}",
            "--Mail:Security=None",
            "--Mail:From=a@example.org"
        );
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/meetings");
        await desk.ClickAsync("New meeting");
        await desk.Field("Subject").FillAsync("Housing benefit");
        await desk.Field("Start").FillAsync("2099-05-06T10:00");
        await desk.Field("Guest").FillAsync("Marie Dupont marie@example.org");
        await desk.SubmitDialogAsync();
        await using var marie = await Phone.CreateAsync();
        await marie.OpenAsync("en-GB", cameras: 0);
        await marie.Page.SetViewportSizeAsync(360, 740);
        await OpenNextMailAsync("decline-invitation");
        var url = await marie.Page.GetByText("I cannot come").GetAttributeAsync("href");
        await desk.ClickAsync("Invite participants");
        await desk.Field("Participants").FillAsync("Karim Benali karim@example.org");
        await desk.Field("Role").SelectOptionAsync(new Microsoft.Playwright.SelectOptionValue { Label = "Host" });
        await desk.SubmitDialogAsync();
        await smtp.WaitForNextMailAsync();

        // A mail scanner can open the link in a real browser, which must not be an answer.
        await marie.Page.GotoAsync(url!);
        var button = marie.Page.Locator("#decline-button");
        await Expect(button).ToHaveTextAsync("I cannot come");
        await Expect(button).ToBeInViewportAsync();
        await marie.Page.AssertAccessibleAndResponsiveAsync("lobby-decline");
        await Expect(desk.MainContent.Locator("#declined")).ToHaveCountAsync(0);
        await button.PressAsync("Enter");
        await Expect(button).ToHaveTextAsync("I can come after all");
        await Expect(button).ToBeFocusedAsync();
        await marie.SaveScreenshotAsync("lobby-declined");

        var notice = await OpenNextMailAsync("decline-notice");
        Assert.StartsWith("Marie Dupont cannot come", (string)notice["subject"]!, StringComparison.Ordinal);
        await desk.Page.GotoAsync((await marie.Page.GetByText("Cancel meeting").GetAttributeAsync("href"))!);
        await desk.ClickAsync("All meetings");
        await Expect(desk.Row("Housing")).ToContainTextAsync("Cannot come");
        await desk.ClickAsync("Housing benefit");
        await Expect(desk.MainContent.Locator("#declined")).ToContainTextAsync("Marie Dupont cannot come");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-declined");
        await desk.ClickAsync("Cancel meeting", desk.MainContent.Locator("#declined"));
        await desk.Field("Reason (optional)").FillAsync("We will call you for a new date.");
        await desk.SubmitDialogAsync();
        await Expect(desk.DetailValue("Status")).ToHaveTextAsync("Cancelled");

        await OpenNextMailAsync("decline-cancellation");
        await Expect(marie.Page.Locator("body")).ToContainTextAsync("Reason: We will call you for a new date.");
        await marie.Page.GotoAsync(url!);
        await Expect(marie.Page.Locator("#reason")).ToHaveTextAsync("Reason: We will call you for a new date.");
        await Expect(button).ToBeHiddenAsync();
        await marie.SaveScreenshotAsync("lobby-cancelled");

        async Task<JsonNode> OpenNextMailAsync(string picture)
        {
            var mail = await smtp.WaitForNextMailAsync();
            await marie.Page.GotoAsync("about:blank");
            await marie.Page.SetContentAsync((string)mail["html"]!);
            await marie.SaveScreenshotAsync(picture);
            return mail;
        }
    }
}
