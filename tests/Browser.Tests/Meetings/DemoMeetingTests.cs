using System.Diagnostics;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Meetings;

/// <summary>Joins the demo meeting from two phones.</summary>
public sealed class DemoMeetingTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task DemoMeeting_JoinedByUserAndAgent_ShowsBothInTheSimulatedRoom()
    {
        await using var api = await TestApi.StartAsync();
        var links = await RunDemoCommandAsync(api);
        await using var user = await Phone.CreateAsync();
        await user.OpenAsync("fr-FR", cameras: 0);
        await using var agent = await Phone.CreateAsync();
        await agent.OpenAsync("en-GB", cameras: 0);

        await user.Page.GotoAsync(
            links.Single(link =>
                link.Contains("/meeting/", StringComparison.Ordinal)
                && !link.Contains("/join/", StringComparison.Ordinal)
            )
        );
        await Expect(user.Page.Locator("#enter-button")).ToBeVisibleAsync();
        await user.SaveScreenshotAsync("demo-lobby");
        await agent.Page.GotoAsync(links.Single(link => link.Contains("/join/agent/", StringComparison.Ordinal)));
        await Expect(agent.Page.Locator("#people li")).ToHaveCountAsync(1);
        await user.Page.Locator("#full-name").FillAsync("Zoé <b>");
        await user.Page.Locator("#enter-button").ClickAsync();
        await Expect(user.Page.Locator("#people li")).ToHaveCountAsync(2);
        await user.SaveScreenshotAsync("demo-room-user");

        // The agent's page refreshes automatically to show the new participant.
        await Expect(agent.Page.Locator("#people")).ToContainTextAsync("Zoé <b>");
        await agent.SaveScreenshotAsync("demo-room-agent");
        await agent.Page.GetByRole(Microsoft.Playwright.AriaRole.Button, new() { Name = "End for all" }).ClickAsync();
        await Expect(agent.Page.Locator("h1")).ToHaveTextAsync("You have left the meeting");
        await Expect(user.Page.Locator("h1")).ToHaveTextAsync("Vous avez quitté le rendez-vous");
        await user.SaveScreenshotAsync("demo-ended");
        await user
            .Page.GetByRole(Microsoft.Playwright.AriaRole.Link, new() { Name = "Revenir à la page du rendez-vous" })
            .ClickAsync();
        await Expect(user.Page.Locator("#enter-button")).ToBeVisibleAsync();
    }

    private static async Task<IReadOnlyList<string>> RunDemoCommandAsync(ApiServer api)
    {
        var start = new ProcessStartInfo(
            "dotnet",
            [Programs.GetAssemblyPath(Programs.Api), "demo", "--Data:Path", api.DataPath]
        )
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
        };
        using var demo = Process.Start(start)!;
        var output = await demo.StandardOutput.ReadToEndAsync(Cancellation);
        await demo.WaitForExitAsync(Cancellation);
        Assert.Equal(0, demo.ExitCode);
        return
        [
            .. output
                .Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
                .Where(word => word.StartsWith("http", StringComparison.Ordinal)),
        ];
    }
}
