using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Meetings;

public sealed class MeetingConsoleTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Meeting_AfterAddingAServer_IsCreatedJoinedAndEnded()
    {
        await using var bbb = await BbbDouble.StartAsync();
        await using var smtp = await MailServer.StartAsync();
        await using var api = await TestApi.StartAsync(
            "--Bbb:PollInterval=00:00:00.2",
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={smtp.Port}",
            "--Mail:Security=None",
            "--Mail:From=a@example.org"
        );
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/meetings");
        await AddServerAsync(desk, bbb);
        await InviteAsync(desk);
        var mail = await smtp.WaitForNextMailAsync();
        Assert.Equal(
            ("marie@example.org", "2099-05-06T08:00:00.000Z"),
            ((string)mail["to"]![0]!, (string)mail["appointments"]![0]!["start"]!)
        );
        var link = new Uri((string)mail["appointments"]![0]!["url"]!);
        await desk.ClickAsync("Marie Dupont");
        await Expect(desk.MainContent.Locator(".panel")).ToContainTextAsync(link.AbsoluteUri);
        await desk.ClickAsync("Close panel");

        using var browser = new HttpClient();
        using var early = await browser.GetAsync(link, Cancellation);
        Assert.Equal(403, (int)early.StatusCode);
        await desk.ClickAsync("Join as host");
        await Expect(desk.DetailValue("Status")).ToContainTextAsync("In progress");
        await browser.GetStringAsync(link, Cancellation);
        await Expect(desk.MainContent.Locator(".rows:not(.history) strong")).ToHaveTextAsync(["admin", "Marie Dupont"]);
        await Expect(desk.MainContent.Locator(".rows:not(.history) small")).ToHaveTextAsync(["Host", "Guest"]);
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-meeting");
        await desk.ClickAsync("All meetings");
        await desk.ClickAsync("In progress");
        await Expect(desk.Row("Permit")).ToContainTextAsync("In progress · 2 participants");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-meetings");

        await desk.ClickAsync("Permit interview");
        await desk.ClickAsync("End conference");
        await Expect(desk.Field("Also close the meeting")).Not.ToBeCheckedAsync();
        await desk.SubmitDialogAsync();
        await Expect(desk.DetailValue("Status")).ToHaveTextAsync("Planned");
        Assert.Empty(bbb.Conferences);
        await desk.ClickAsync("More actions");
        await desk.ClickAsync("Cancel meeting");
        await desk.SubmitDialogAsync();
        await Expect(desk.DetailValue("Status")).ToHaveTextAsync("Cancelled");
        Assert.Equal("CANCEL", (string?)(await smtp.WaitForNextMailAsync())["appointments"]![0]!["method"]);

        await desk.ClickAsync("All meetings");
        await desk.ClickAsync("Servers");
        await desk.ClickAsync("bbb-1");
        await desk.ClickAsync("Drain");
        await Expect(desk.Row("bbb-1")).ToContainTextAsync("Drained");
        await desk.ClickAsync("Remove");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync("No servers yet.");
        await desk.ClickMenuAsync("Audit log");
        await Expect(desk.Row("host admin")).ToContainTextAsync("Created a meeting link");
    }

    private static async Task AddServerAsync(ConsoleBrowser desk, BbbDouble bbb)
    {
        await Expect(desk.MainContent)
            .ToContainTextAsync(
                "New meetings need a BigBlueButton server. One can be added or resumed in the Servers tab."
            );
        await desk.ClickAsync("Servers");
        await desk.ClickAsync("Add server");
        await desk.Field("Name").FillAsync("bbb-1");
        await desk.Field("Address").FillAsync(bbb.Address.AbsoluteUri);
        await desk.Field("Secret").FillAsync("a typo");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync("The secret is wrong.");
        await desk.ClickAsync("bbb-1");
        await desk.ClickAsync("Edit");
        await Expect(desk.Field("Secret")).ToHaveValueAsync("");
        await desk.Field("Secret").FillAsync(bbb.Secret);
        await desk.Page.Locator("dialog[open] summary").ClickAsync();
        await desk.Field("Weight").FillAsync("2.5");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync("Connection successful: BigBlueButton 3.0.4");
        Assert.Equal("In service", await desk.Row("bbb-1").Locator(".tag").InnerTextAsync());
        await Expect(desk.Row("bbb-1")).ToContainTextAsync("Weight: 2.5");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-meeting-servers");
    }

    private static async Task InviteAsync(ConsoleBrowser desk)
    {
        await desk.ClickAsync("Meetings");
        await desk.ClickAsync("New meeting");
        await desk.Field("Subject").FillAsync("Permit interview");
        await desk.Field("Start").FillAsync("2099-05-06T10:00");
        await desk.Field("What to bring").FillAsync("Passport\nContract");
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("Invite participants");
        await desk.Field("Participants").FillAsync("Marie Dupont <marie@example.org>\nOmar omar@");
        await desk.ClickAsync("Invite");
        await Expect(desk.Dialog).ToContainTextAsync("Correct the line “Omar omar@”");
        await desk.Field("Participants").FillAsync("Marie Dupont <marie@example.org>\nOmar Haddad\nnobody@example.org");
        await desk.SubmitDialogAsync();
        await Expect(desk.Row().Locator(".tag")).ToHaveTextAsync(["Sent", "Link only", "Failed: check the address"]);
    }
}
