using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

/// <summary>Staff read the histories of a permit and a meeting. The pictures are saved in artifacts/pictures.</summary>
public sealed class HistoryPageTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task History_OfAPermitAndAMeeting_SaysWhoDidWhatInBothLanguages()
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
        using var admin = api.CreateClient();
        var permit = await AddRenewedPermitAsync(admin);
        await using var clerk = await AddClerkAsync(admin);

        await clerk.Page.GotoAsync(permit);
        await clerk.ClickAsync("Email the sheet");
        await clerk.SubmitDialogAsync();
        await WaitForMailAsync(smtp, "The sheet of your permit");
        await clerk.ClickMoreAsync("Withdraw the permit", clerk.MainContent);
        await clerk.Field("Reason (optional)").FillAsync("The stall was given up");
        await clerk.Field("Tell the holder by email").CheckAsync();
        await clerk.SubmitDialogAsync();
        await WaitForMailAsync(smtp, "Your permit has been withdrawn");
        await Expect(clerk.HistoryEntry("The stall was given up")).ToContainTextAsync("Inès Marchand");
        await Expect(clerk.HistoryEntry("Permit renewed")).ToContainTextAsync("API key");
        await SaveAsync(clerk, "permit-history.en");

        await AddMeetingAsync(admin);
        await clerk.Page.GotoAsync("/console/meetings/1");
        await clerk.ClickAsync("Edit or reschedule");
        await clerk.Field("Start").FillAsync("2099-05-13T14:00");
        await clerk.Field("Reason (optional)").FillAsync("The adviser is at a training");
        await clerk.SubmitDialogAsync();
        await Expect(clerk.HistoryEntry("The adviser is at a training")).ToContainTextAsync("Inès Marchand");
        await SaveAsync(clerk, "meeting-history.en");

        await using var french = await ConsoleBrowser.OpenAsync(api.BaseAddress, permit, locale: "fr-FR");
        await Expect(french.HistoryEntry("Autorisation retirée")).ToContainTextAsync("Inès Marchand");
        await SaveAsync(french, "permit-history.fr");
        await french.Page.GotoAsync(clerk.Page.Url);
        await Expect(french.HistoryEntry("Usager ajouté")).ToContainTextAsync("Marie Dupont");
        await SaveAsync(french, "meeting-history.fr");
    }

    /// <summary>Skips other emails, such as the clerk's security notice.</summary>
    private static Task WaitForMailAsync(MailServer smtp, string subject) =>
        Eventually.TrueAsync(async () => (string?)(await smtp.WaitForNextMailAsync())["subject"] == subject);

    private static async Task SaveAsync(ConsoleBrowser desk, string name)
    {
        await desk.Page.ScreenshotAsync(
            new() { Path = Repository.PathOf($"artifacts/pictures/{name}.png"), FullPage = true }
        );
        await desk.Page.AssertAccessibleAndResponsiveAsync(name);
    }

    private static async Task<ConsoleBrowser> AddClerkAsync(HttpClient admin)
    {
        string[] roles = ["permits", "meetings"];
        var clerk = new
        {
            name = "Inès Marchand",
            email = "ines@example.org",
            roles = roles.Select(role => new { role, campaigns = Array.Empty<string>() }),
        };
        var link = await PostAsync(admin, "/api/staff", clerk);
        var browser = await ConsoleBrowser.OpenAsync(admin.BaseAddress!, (string)link["url"]!, token: null);
        await browser.Field("New password").FillAsync("seven green lorries at dawn");
        await browser.ClickAsync("Save and sign in");
        await browser.ClickMenuAsync("Permits");
        return browser;
    }

    /// <returns>The path of its page.</returns>
    private static async Task<string> AddRenewedPermitAsync(HttpClient admin)
    {
        var request = new
        {
            firstName = "Amara",
            lastName = "Okafor",
            birthDate = "1990-12-10",
            starts = "2026-01-01",
            ends = "2097-12-31",
            purpose = "Market stall",
            email = "amara@example.org",
            locale = "en",
        };
        var id = (await PostAsync(admin, "/api/permits", request))["id"];
        await PostAsync(admin, $"/api/permits/{id}/renew", new { starts = "2098-01-01", ends = "2098-12-31" });
        return $"/console/permits/{id}";
    }

    private static async Task AddMeetingAsync(HttpClient admin)
    {
        var request = new
        {
            slug = "visio",
            idempotentId = "form-1",
            name = "Housing benefit",
            start = "2099-05-06T10:00:00+02:00",
            duration = 30,
        };
        var id = (await PostAsync(admin, "/api/meetings", request))["id"];
        await PostAsync(admin, $"/api/meetings/{id}/links", new { id = "marie", name = "Marie Dupont" });
    }

    private static async Task<JsonNode> PostAsync(HttpClient admin, string path, object body)
    {
        using var response = await admin.PostAsJsonAsync(path, body, Cancellation);
        response.EnsureSuccessStatusCode();
        return await response.ReadJsonAsync();
    }
}
