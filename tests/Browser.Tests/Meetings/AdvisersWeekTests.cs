using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Meetings;

/// <summary>Three advisers share 20 appointments in a week, and one of them falls ill.</summary>
public sealed class AdvisersWeekTests
{
    private const string Anna = "Anna Berg";
    private const string Karim = "Karim Benali";
    private const string Lea = "Lea Morel";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Appointments_OfAnAdviserWhoIsIll_AreHandedOverAndBack()
    {
        await using var bbb = await BbbDouble.StartAsync();
        await using var smtp = await MailServer.StartAsync();
        await using var api = await TestApi.StartAsync(
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}",
            "--Bbb:PollInterval=00:00:00.2",
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={smtp.Port}",
            "--Mail:Security=None",
            "--Mail:From=a@example.org"
        );
        using var admin = api.CreateClient();
        await using var anna = await AddAdviserAsync(admin, Anna);
        await using var karim = await AddAdviserAsync(admin, Karim);
        await using var lea = await AddAdviserAsync(admin, Lea);
        await BookThroughPortalAsync(admin);

        await BookAtTheDeskAsync(lea);
        var booked = await ReceiveAsync(smtp, count: 2);

        // Hosts are invited in the organisation's language.
        Assert.StartsWith(
            "Rendez-vous\u00a0: Housing advice – Marie Dupont",
            (string?)booked[GetEmail(Anna)]["subject"],
            StringComparison.Ordinal
        );
        await Expect(anna.Row("Housing advice")).ToHaveCountAsync(20);
        await anna.Page.AssertAccessibleAndResponsiveAsync("meetings-week", savesWholePage: true);
        await anna.ClickAsync("Mine");
        await Expect(anna.Row("Housing advice")).ToHaveCountAsync(7);

        await lea.ClickAsync("All meetings");
        await PreviewAsync(lea, Anna, Karim);
        await lea.Field("Last day").FillAsync("2099-05-05");
        await Expect(lea.Dialog).ToContainTextAsync("Hand over 4 meetings");
        await Expect(lea.Dialog.GetByText("New host is busy")).ToHaveCountAsync(1);
        await lea.Page.AssertAccessibleAndResponsiveAsync("meetings-hand-over");
        await lea.SubmitDialogAsync();
        await Expect(lea.MainContent).ToContainTextAsync("Finished. Total: 4.");
        await Expect(lea.Row("Double-booked")).ToHaveCountAsync(2);
        await Expect(anna.Row("Housing advice")).ToHaveCountAsync(3);
        await lea.Page.AssertAccessibleAndResponsiveAsync("meetings-handed-over");

        var changed = await ReceiveAsync(smtp, count: 6);
        Assert.Equal("CANCEL", GetCalendarValue(changed[GetEmail(Anna)], "method"));
        var update = changed["marie@example.org"];
        Assert.Contains($"With: {Karim}", (string)update["text"]!, StringComparison.Ordinal);
        Assert.Equal(GetCalendarValue(booked["marie@example.org"], "uid"), GetCalendarValue(update, "uid"));

        // The guest is early, so only her new host is alerted.
        using var guest = new HttpClient { BaseAddress = api.BaseAddress };
        await guest.GetStringAsync(GetCalendarValue(update, "url"), Cancellation);
        await Expect(karim.Page.Locator("#alerts")).ToContainTextAsync($"Host: {Karim}");
        await karim.Page.AssertAccessibleAndResponsiveAsync("meetings-waiting");

        await PreviewAsync(lea, Karim, Anna);
        await Expect(lea.Dialog).ToContainTextAsync("Hand over 4 meetings");
        await Expect(lea.Page.Locator("#alerts section")).ToHaveCountAsync(0);
        await lea.SubmitDialogAsync();
        await Expect(anna.Row("Housing advice")).ToHaveCountAsync(7);

        await ChooseMissingHostAsync(lea);
    }

    private static string GetEmail(string name) => $"{name.Split(' ')[0].ToLowerInvariant()}@example.org";

    private static string GetCalendarValue(JsonNode mail, string name) => mail["appointments"]![0]![name]!.ToString();

    private static async Task<ConsoleBrowser> AddAdviserAsync(HttpClient admin, string name)
    {
        var roles = new[] { new { role = "meetings", campaigns = Array.Empty<string>() } };
        var link = await PostAsync(
            admin,
            "/api/staff",
            new
            {
                name,
                email = GetEmail(name),
                roles,
            }
        );
        var adviser = await ConsoleBrowser.OpenAsync(admin.BaseAddress!, (string)link["url"]!, token: null);
        await adviser.Field("New password").FillAsync("seven green lorries at dawn");
        await adviser.ClickAsync("Save and sign in");
        await adviser.ClickMenuAsync("Meetings");
        return adviser;
    }

    /// <summary>Books four appointments a day from 09:00, for each adviser in turn. The last has no host.</summary>
    private static async Task BookThroughPortalAsync(HttpClient admin)
    {
        const int Count = 19;
        string[] advisers = [Anna, Karim, Lea];
        string[] firstNames = ["Omar", "Zoé", "Paul", "Inès", "Tom"];
        string[] lastNames = ["Haddad", "Martin", "Novak", "Silva"];
        for (var index = 0; index < Count; index++)
        {
            var metadata = new { start = $"2099-05-0{4 + (index / 4)}T{9 + (index % 4):00}:00:00+02:00" };
            var request = new
            {
                name = "Housing advice",
                idempotent_id = $"form-{index}",
                metadata,
            };
            var meeting = await PostAsync(admin, "/bbb/visio/meeting", request);
            var links = $"/api/meetings/{meeting["data"]!["guid"]}/links";
            await PostAsync(
                admin,
                links,
                new { id = "guest", name = $"{firstNames[index % 5]} {lastNames[index % 4]}" }
            );
            if (index < Count - 1)
            {
                var name = advisers[index % 3];
                await PostAsync(
                    admin,
                    links,
                    new
                    {
                        id = "host",
                        name,
                        email = GetEmail(name),
                        role = "agent",
                    }
                );
            }
        }
    }

    private static async Task BookAtTheDeskAsync(ConsoleBrowser desk)
    {
        await desk.ClickAsync("New meeting");
        await desk.Field("Subject").FillAsync("Housing advice");
        await desk.Field("Start").FillAsync("2099-05-04T10:15");
        await desk.Field("Guest").FillAsync("Marie Dupont marie@example.org");
        await desk.Field("Host").SelectOptionAsync(Karim);
        await Expect(desk.Dialog).ToContainTextAsync($"{Karim} has another meeting from 10:00 to 10:30");
        await desk.Page.AssertAccessibleAndResponsiveAsync("meetings-clash");
        await desk.Field("Host").SelectOptionAsync(Anna);
        await Expect(desk.Dialog).Not.ToContainTextAsync("another meeting");
        await desk.Field("Wait for the host").UncheckAsync();
        await desk.SubmitDialogAsync();
        await Expect(desk.DetailValue("Host")).ToHaveTextAsync(Anna);
    }

    private static async Task ChooseMissingHostAsync(ConsoleBrowser desk)
    {
        await desk.ClickAsync("Housing advice", desk.Row("No host"));
        await Expect(desk.MainContent).ToContainTextAsync("This meeting has guests but no host.");
        await desk.Page.AssertAccessibleAndResponsiveAsync("meetings-no-host");
        await desk.ClickAsync("Choose a host");
        await desk.Field("New host").SelectOptionAsync(Lea);
        await desk.SubmitDialogAsync();
        await Expect(desk.DetailValue("Host")).ToHaveTextAsync(Lea);

        await desk.ClickAsync("Edit or reschedule");
        await desk.Field("Start").FillAsync("2099-05-08T09:15");
        await desk.Field("Duration in minutes").FillAsync("60");
        await Expect(desk.Dialog).ToContainTextAsync($"{Lea} has another meeting from 10:00");
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("Change or add a host");
        await desk.Field("New host").SelectOptionAsync(Karim);
        await desk.Field("In place of").SelectOptionAsync("No one: add a host");
        await Expect(desk.Dialog).ToContainTextAsync($"{Karim} has another meeting from 09:00");
        await desk.SubmitDialogAsync();
        await Expect(desk.DetailValue("Host")).ToHaveTextAsync($"{Lea}, {Karim}");
    }

    private static async Task PreviewAsync(ConsoleBrowser desk, string from, string to)
    {
        await desk.ClickAsync("More actions");
        await desk.ClickAsync("Hand over meetings");
        await desk.Field("Current host").SelectOptionAsync(from);
        await desk.Field("New host").SelectOptionAsync(to);
    }

    /// <summary>Waits for emails with a calendar entry, and returns the last one of each recipient.</summary>
    private static async Task<Dictionary<string, JsonNode>> ReceiveAsync(MailServer smtp, int count)
    {
        var mails = new Dictionary<string, JsonNode>(StringComparer.Ordinal);
        while (count > 0)
        {
            var mail = await smtp.WaitForNextMailAsync();
            if (mail["appointments"]!.AsArray().Count > 0)
            {
                mails[(string)mail["to"]![0]!] = mail;
                count--;
            }
        }

        return mails;
    }

    private static async Task<JsonNode> PostAsync(HttpClient admin, string path, object body)
    {
        using var response = await admin.PostAsJsonAsync(path, body, Cancellation);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>(Cancellation))!;
    }
}
