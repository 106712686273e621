using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Meetings;

/// <summary>Joins the sample meeting from two phones.</summary>
public sealed class SampleMeetingTests
{
    [Fact]
    public async Task SampleMeeting_JoinedByUserAndAgent_ShowsBothInTheSimulatedRoom()
    {
        await using var api = await TestApi.StartAsync();
        using var admin = api.CreateClient();
        var links = await SampleLinks.AddAsync(admin);
        await using var user = await Phone.CreateAsync();
        await user.OpenAsync("fr-FR", cameras: 0);
        await using var agent = await Phone.CreateAsync();
        await agent.OpenAsync("en-GB", cameras: 0);

        await user.Page.GotoAsync(links["guest"] + "?fullName=" + Uri.EscapeDataString("Zoé <b>"));
        await Expect(user.Page.Locator("#name")).ToHaveTextAsync("Sample meeting");
        await user.SaveScreenshotAsync("sample-waiting");
        await agent.Page.GotoAsync(links["host"]);
        await user.Page.Locator("#enter-button").ClickAsync();
        await Expect(user.Page.Locator("#people li")).ToHaveCountAsync(2);
        await user.SaveScreenshotAsync("sample-room-user");

        // The agent's page refreshes automatically to show the new participant.
        await Expect(agent.Page.Locator("#people")).ToContainTextAsync("Zoé <b>");
        await agent.SaveScreenshotAsync("sample-room-agent");
        await agent.Page.GetByRole(Microsoft.Playwright.AriaRole.Button, new() { Name = "End for all" }).ClickAsync();
        await Expect(agent.Page.Locator("h1")).ToHaveTextAsync("The meeting has ended");
        await Expect(user.Page.Locator("h1")).ToHaveTextAsync("Le rendez-vous est terminé");
        await user.SaveScreenshotAsync("sample-ended");
        await agent.Page.GotoAsync(links["host"]);
        await Expect(agent.Page.Locator("#people li")).ToHaveCountAsync(1);
    }
}
