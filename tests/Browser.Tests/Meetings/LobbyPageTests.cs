using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Meetings;

/// <summary>Tests the meeting lobby on a phone, and joining the conference from it.</summary>
public sealed class LobbyPageTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Guest_WhoWaitsForTheHost_IsShownInTheConsoleUntilTheyLeaveOrTheHostJoins()
    {
        await using var bbb = await BbbDouble.StartAsync();
        await using var api = await TestApi.StartAsync(
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}",
            "--Bbb:PollInterval=00:00:00.3"
        );
        var meeting = await CreateMeetingAsync(api, startsInHours: 0, waitsForAgent: true);
        var link = await AddLinkAsync(api, meeting, new { id = "marie", name = "Marie Dupont" });
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console");
        var alerts = desk.Page.Locator("#alerts");
        await using var marie = await Phone.CreateAsync();
        await marie.OpenAsync("fr-FR", cameras: 0);

        await marie.Page.GotoAsync(link);
        await Expect(marie.Page.Locator("#words")).ToHaveTextAsync("En attente de l’agent");
        await Expect(marie.Page.Locator("#when")).ToContainTextAsync("30 minutes");
        await Expect(marie.Page.Locator("#prepare")).ToContainTextAsync("Un justificatif");
        await marie.Page.Locator("#name").ClickAsync();
        await Expect(alerts).ToContainTextAsync("Marie Dupont is waiting.");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-waiting-guest");
        await marie.Page.GotoAsync(api.BaseAddress.AbsoluteUri);
        await Expect(alerts).ToBeEmptyAsync();

        await marie.Page.GotoAsync(link);
        await marie.Page.Locator("#name").ClickAsync();
        await desk.ClickAsync("Join", alerts);
        await Expect(alerts).ToBeEmptyAsync();
        await marie.Page.Locator("#enter-button").ClickAsync();
        await Expect(marie.Page.Locator("#person")).ToHaveTextAsync("Marie Dupont");
    }

    [Fact]
    [Trait("Category", "Gate")]
    public async Task User_WaitsInTheLobby_AndJoinsOnceTheAgentStartsTheMeeting()
    {
        await using var bbb = await BbbDouble.StartAsync();
        await using var api = await TestApi.StartAsync(
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}",
            "--Bbb:PollInterval=00:00:00.3"
        );
        var meeting = await CreateMeetingAsync(api, startsInHours: 48);
        await using var user = await Phone.CreateAsync();
        await user.BlockSiteDataAsync();
        await user.OpenAsync("fr-FR", cameras: 0);
        await user.Page.GotoAsync(
            new Uri(api.BaseAddress, $"/meeting/{meeting.GetProperty("guid").GetString()}").ToString()
        );

        await Expect(user.Page.Locator("#name")).ToHaveTextAsync("Rendez-vous <b>état civil</b>");
        await Expect(user.Page.Locator("#words")).ToHaveTextAsync("Le rendez-vous est prévu un autre jour");
        await Expect(user.Page.Locator("#prepare-list > li"))
            .ToHaveTextAsync(["Une pièce d'identité", "Un justificatif"]);
        await Expect(user.Page.Locator("#enter")).ToBeHiddenAsync();
        await user.SaveScreenshotAsync("lobby-other-day");

        await using var agent = await Phone.CreateAsync();
        await agent.OpenAsync("fr-FR", cameras: 0);
        await agent.Page.GotoAsync(meeting.GetProperty("join_agent_url").GetString()!);
        await Expect(agent.Page.Locator("#person")).ToHaveTextAsync("Agent");

        await Expect(user.Page.Locator("#words")).ToHaveTextAsync("Le rendez-vous a commencé");
        await user.Page.AssertAccessibleAndResponsiveAsync("lobby-running");
        await user.Page.Locator("#language select").SelectOptionAsync("en");
        await Expect(user.Page.Locator("#words")).ToHaveTextAsync("The meeting has started");
        await user.Page.Locator("#full-name").FillAsync("Zoé & <i>");
        await user.Page.Locator("#enter button").ClickAsync();
        await Expect(user.Page.Locator("#person")).ToHaveTextAsync("Zoé & <i>");

        var conference = bbb.Conferences[meeting.GetProperty("guid").GetString()!];
        Assert.Equal([("Agent", "MODERATOR"), ("Zoé & <i>", "VIEWER")], conference.Participants);
    }

    [Fact]
    public async Task Lobby_ForAnUnknownOrEndedMeeting_ShowsTheReason()
    {
        await using var bbb = await BbbDouble.StartAsync();
        await using var api = await TestApi.StartAsync(
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}"
        );
        var over = await CreateMeetingAsync(api, startsInHours: -5, closed: true);
        await using var user = await Phone.CreateAsync();
        await user.OpenAsync("en-GB", cameras: 0);

        await user.Page.GotoAsync(new Uri(api.BaseAddress, $"/meeting/{Guid.NewGuid()}").ToString());
        await Expect(user.Page.Locator("#words")).ToHaveTextAsync("Meeting not found");
        await user.Page.GotoAsync(
            new Uri(api.BaseAddress, $"/meeting/{over.GetProperty("guid").GetString()}").ToString()
        );
        await Expect(user.Page.Locator("#words")).ToHaveTextAsync("The meeting has ended");
        Assert.Matches(
            @"^\w+,? \d+ \w+ \d{4} at \d+:\d\d (?![AaPp][Mm])",
            await user.Page.Locator("#when").InnerTextAsync()
        );
        await user.SaveScreenshotAsync("lobby-over");
        await Expect(user.Page.Locator("#enter")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task SingleUseLink_AfterConfirmation_CannotBeUsedAgain()
    {
        await using var bbb = await BbbDouble.StartAsync();
        await using var api = await TestApi.StartAsync(
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}",
            "--Bbb:PollInterval=00:00:00.3"
        );
        var meeting = await CreateMeetingAsync(api, startsInHours: 0);
        var link = await AddLinkAsync(
            api,
            meeting,
            new
            {
                id = "marie",
                name = "Marie Dupont",
                use = "single",
            }
        );
        await using var marie = await Phone.CreateAsync();
        await marie.OpenAsync("fr-FR", cameras: 0);

        await marie.Page.GotoAsync(link);
        await Expect(marie.Page.Locator("h1")).ToHaveTextAsync("Votre lien personnel");
        await Expect(marie.Page.Locator("p > strong")).Not.ToBeEmptyAsync();
        await marie.SaveScreenshotAsync("link-confirm");
        await marie
            .Page.GetByRole(Microsoft.Playwright.AriaRole.Button, new() { Name = "Rejoindre sous le nom Marie Dupont" })
            .ClickAsync();
        await Expect(marie.Page.Locator("#person")).ToHaveTextAsync("Marie Dupont");

        await using var other = await Phone.CreateAsync();
        await other.OpenAsync("en-GB", cameras: 0);
        await other.Page.GotoAsync(link);
        await Expect(other.Page.Locator("h1")).ToHaveTextAsync("This link has already been used");
        await other.SaveScreenshotAsync("link-used");
        Assert.Equal(
            [("Marie Dupont", "VIEWER")],
            bbb.Conferences[meeting.GetProperty("guid").GetString()!].Participants
        );
    }

    [Fact]
    public async Task PersonalLink_OpenedEarly_ShowsACountdownThenJoinsWithTheInviteesName()
    {
        await using var bbb = await BbbDouble.StartAsync();
        var clock = new ServerClock();
        var wait = TimeSpan.FromMinutes(5);
        await using var api = await TestApi.StartAsync(
            clock,
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}"
        );
        var meeting = await CreateMeetingAsync(api, startsInHours: 0);
        var opens = clock.GetUtcNow() + wait;
        var link = await AddLinkAsync(
            api,
            meeting,
            new
            {
                id = "marie",
                name = "Marie Dupont",
                not_before = FormatTime(opens),
            }
        );
        await using var marie = await Phone.CreateAsync();
        await marie.OpenAsync("fr-FR", cameras: 0);
        await marie.Page.Clock.InstallAsync();

        await marie.Page.GotoAsync(link);
        await Expect(marie.Page.Locator("#countdown")).ToContainTextAsync("La salle ouvre dans");
        await marie.Page.SetViewportSizeAsync(360, 740);
        await marie.SaveScreenshotAsync("link-early");
        await Expect(marie.Page.Locator("#enter-button")).ToBeHiddenAsync();

        // When the link becomes valid, the join button must appear without a reload.
        clock.Advance(wait);
        await marie.Page.Clock.FastForwardAsync((long)wait.TotalMilliseconds);
        await Expect(marie.Page.Locator("#enter-button")).ToBeVisibleAsync();
        await Expect(marie.Page.Locator("#enter-button")).ToHaveTextAsync("Rejoindre sous le nom Marie Dupont");
        await marie.Page.Locator("#enter-button").ClickAsync();
        await Expect(marie.Page.Locator("#person")).ToHaveTextAsync("Marie Dupont");
    }

    [Fact]
    public async Task SingleUseLink_RefusedByBigBlueButton_SaysWhyAndWorksAgain()
    {
        await using var bbb = await BbbDouble.StartAsync();
        await using var api = await TestApi.StartAsync(
            $"--Bbb:Servers:visio:Url={bbb.Address.GetLeftPart(UriPartial.Authority)}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}"
        );
        var meeting = await CreateMeetingAsync(api, startsInHours: 0);
        var link = await AddLinkAsync(
            api,
            meeting,
            new
            {
                id = "marie",
                name = "Marie Dupont",
                use = "single",
            }
        );
        await using var marie = await Phone.CreateAsync();
        await marie.OpenAsync("fr-FR", cameras: 0);
        await marie.Page.SetViewportSizeAsync(360, 740);
        bbb.Refuse = (call, _) => call is "join" ? "maxParticipantsReached" : null;

        await marie.Page.GotoAsync(link);
        await marie.Page.Locator("main button").ClickAsync();
        await Expect(marie.Page.Locator("h1")).ToHaveTextAsync("La visioconférence est complète");
        await marie.SaveScreenshotAsync("join-refused");

        bbb.Refuse = (_, _) => null;
        await marie.Page.Locator("main button").PressAsync("Enter");
        await Expect(marie.Page.Locator("#person")).ToHaveTextAsync("Marie Dupont");
    }

    private static async Task<string> AddLinkAsync(ApiServer api, JsonElement meeting, object body)
    {
        using var admin = api.CreateClient();
        using var made = await admin.PostAsJsonAsync(
            new Uri(meeting.GetProperty("url").GetString() + "links/"),
            body,
            Cancellation
        );
        return (await made.Content.ReadFromJsonAsync<JsonElement>(Cancellation))
            .GetProperty("data")
            .GetProperty("url")
            .GetString()!;
    }

    private static async Task<JsonElement> CreateMeetingAsync(
        ApiServer api,
        double startsInHours,
        bool closed = false,
        bool waitsForAgent = false
    )
    {
        using var admin = api.CreateClient();
        var start = TimeProvider.System.GetUtcNow().AddHours(startsInHours);
        using var made = await admin.PostAsJsonAsync(
            "/bbb/visio/meeting/",
            new
            {
                name = "Rendez-vous <b>état civil</b>",
                idempotent_id = "1",
                wait_for_agent = waitsForAgent,
                not_after = closed ? FormatTime(start.AddHours(1)) : null,
                metadata = new
                {
                    start = FormatTime(start),
                    duration = "30",
                    place = "Mairie, bureau 4",
                    prepare = (string[])["Une pièce d'identité", "Un justificatif"],
                },
            },
            Cancellation
        );
        made.EnsureSuccessStatusCode();
        return (await made.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("data").Clone();
    }

    private static string FormatTime(DateTimeOffset time) => time.ToString("O", CultureInfo.InvariantCulture);
}
