using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Meetings;

/// <summary>Guests and hosts come, or do not, in a browser. Staff then read what became of each appointment.</summary>
public sealed class OutcomePageTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Appointments_WithARestartAndAnOutage_EachHaveTheirOutcome()
    {
        await using var bbb = await BbbDouble.StartAsync();
        string[] settings =
        [
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}",
            "--Bbb:PollInterval=00:00:00.2",
        ];
        await using var api = await TestApi.StartAsync(settings);
        using var admin = api.CreateClient();
        await using var guest = await Phone.CreateAsync();
        await guest.OpenAsync("en-GB", cameras: 0);
        await using var host = await Phone.CreateAsync();
        await host.OpenAsync("en-GB", cameras: 0);
        var interrupted = await BookAsync(admin, "Debt advice");

        await RunAsync("Housing", async booking =>
        {
            await JoinAsHostAsync(booking);
            await WaitAsync(booking);
            await guest.Page.Locator("#enter-button").ClickAsync();
            await Expect(guest.Page.Locator("#person")).ToHaveTextAsync("Marie Dupont");
        });
        await RunAsync("Benefits", WaitAsync);
        await RunAsync("Childcare", JoinAsHostAsync);
        await RunAsync("Pension", _ => Task.CompletedTask);
        await RunAsync("Passport", booking => PostAsync(admin, $"{booking.Path}/cancel", new { }));
        await RunAsync("Training", async booking =>
        {
            // With a host in the conference, the link opens a page with only the button, which she does not press.
            await JoinAsHostAsync(booking);
            await guest.Page.GotoAsync(booking.GuestLink);
            await Expect(guest.Page.Locator("h1")).ToHaveTextAsync("Your personal link");
            await TouchUntilSeenAsync(booking, "h1");
        });
        await RunAsync("Health", async booking =>
        {
            bbb.Fault = BbbFault.Status500;
            await admin.GetUntilAsync(booking.Path, meeting => meeting["unavailableSince"] is not null);
            await WaitAsync(booking);
            bbb.Fault = BbbFault.None;
        });
        await api.RestartAsync(settings);
        await PostAsync(admin, $"{interrupted.Path}/close", new { });

        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/meetings");
        await desk.ClickAsync("Past");
        await Expect(desk.Row("Housing")).ToContainTextAsync("Held");
        await Expect(desk.Row("Benefits")).ToContainTextAsync("Host did not come");
        await Expect(desk.Row("Childcare")).ToContainTextAsync("Guest did not come");
        await Expect(desk.Row("Pension")).ToContainTextAsync("No one came");
        await Expect(desk.Row("Passport")).ToContainTextAsync("Cancelled");
        await Expect(desk.Row("Training")).ToContainTextAsync("Missed each other");
        await Expect(desk.Row("Health")).ToContainTextAsync("Could not connect");
        await Expect(desk.Row("Debt advice")).ToContainTextAsync("Outcome unknown");
        await desk.Page.AssertAccessibleAndResponsiveAsync("meetings-outcomes");

        await desk.Field("Outcome").SelectOptionAsync("Host did not come");
        await Expect(desk.Row()).ToHaveCountAsync(1);
        Assert.NotEmpty(await desk.DownloadAsync("Download (XLSX)"));
        await desk.ClickAsync("Benefits");
        await Expect(desk.MainContent).ToContainTextAsync("Marie Dupont · Guest");
        await Expect(desk.MainContent).ToContainTextAsync("Waited:");
        await desk.Page.AssertAccessibleAndResponsiveAsync("meeting-outcome");

        async Task RunAsync(string subject, Func<Booking, Task> story)
        {
            var booking = await BookAsync(admin, subject);
            await story(booking);
            await PostAsync(admin, $"{booking.Path}/close", new { });
        }

        async Task JoinAsHostAsync(Booking booking)
        {
            await host.Page.GotoAsync(booking.HostUrl);
            await admin.GetUntilAsync($"{booking.Path}/attendance", found => found["history"]!.AsArray().Count > 0);
        }

        async Task WaitAsync(Booking booking)
        {
            await guest.Page.GotoAsync(booking.GuestUrl);
            await Expect(guest.Page.Locator("#when")).ToContainTextAsync("30 minutes");
            await TouchUntilSeenAsync(booking, "#name");
        }

        async Task TouchUntilSeenAsync(Booking booking, string selector)
        {
            await Eventually.TrueAsync(async () =>
            {
                await guest.Page.Locator(selector).ClickAsync();
                var attendance = await admin.GetFromJsonAsync<JsonNode>($"{booking.Path}/attendance", Cancellation);
                return attendance!["waits"]!.AsArray().Count > 0;
            });
        }
    }

    private static async Task<Booking> BookAsync(HttpClient admin, string name)
    {
        var start = TimeProvider.System.GetUtcNow();
        var request = new
        {
            slug = "visio",
            idempotentId = name,
            name,
            start,
            duration = 30,
            waitForAgent = true,
        };
        var meeting = await PostAsync(admin, "/api/meetings", request);
        var path = $"/api/meetings/{meeting!["id"]}";
        var link = await PostAsync(admin, $"{path}/links", new { id = "marie", name = "Marie Dupont" });
        var key = new Uri((string)link!["url"]!).Segments[^1].TrimEnd('/');
        var lobby = new Uri(admin.BaseAddress!, $"/meeting/{meeting["id"]}#link={key}");
        return new(path, lobby.AbsoluteUri, (string)link["url"]!, (string)meeting["joinAgentUrl"]!);
    }

    private static async Task<JsonNode?> PostAsync(HttpClient admin, string path, object body)
    {
        using var response = await admin.PostAsJsonAsync(path, body, Cancellation);
        response.EnsureSuccessStatusCode();
        return response.StatusCode is HttpStatusCode.NoContent ? null : await response.ReadJsonAsync();
    }

    private sealed record Booking(string Path, string GuestUrl, string GuestLink, string HostUrl);
}
