using System.Text.RegularExpressions;
using Microsoft.AspNetCore.SignalR;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

public sealed class PrintConsoleTests : IAsyncLifetime
{
    private ApiServer _api = null!;
    private Uri _apiAddress = null!;
    private HttpClient _admin = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _api = await TestApi.StartAsync();
        _apiAddress = _api.BaseAddress;
        _admin = _api.CreateClient();
    }

    public ValueTask DisposeAsync()
    {
        _admin.Dispose();
        return _api.DisposeAsync();
    }

    [Fact]
    public async Task TerminalsPage_OfANewInstallation_LeadsToGuestPrinting()
    {
        await using var desk = await ConsoleBrowser.OpenAsync(_apiAddress, "/console/print/terminals");

        var note = desk.Page.GetByText("Visitors cannot print yet.");

        await Expect(note.Locator("a")).ToHaveAttributeAsync("href", "/console/print/guests");
    }

    [Fact]
    public async Task FilesPage_LetsStaffFindAFile_ShowItsPin_AndCancelAndRefundItsJobs()
    {
        var member = await PostAndReadPropertyAsync(
            "/api/print/members",
            new { surname = "Lefèvre", unionNumber = "8000042" },
            "id"
        );
        using var limited = await _admin.PutAsJsonAsync(
            $"/api/print/members/by-id/{member}/limit",
            new { monthlySheets = 3 },
            Cancellation
        );
        await UploadAsync("Lefèvre", "8000042", "thesis.pdf");
        var letter = await UploadAsync("Lefèvre", "8000042", "letter.pdf");
        await using var kiosk = await ConnectKioskAsync(
            await PostAndReadPropertyAsync("/api/print/terminals", new { name = "Library" }, "token")
        );
        await using var desk = await ConsoleBrowser.OpenAsync(_apiAddress, "/console/print/files");
        var thesis = desk.Row("thesis.pdf");

        await desk.Field("Search").FillAsync("lefevre");
        await Expect(desk.Row()).ToHaveCountAsync(2);
        await desk.ClickAsync("thesis.pdf");
        await desk.ClickAsync("Show PIN");
        var pin = await desk.DetailValue("PIN").InnerTextAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-print-pin");
        await desk.ClickAsync("Close");
        await desk.ClickAsync("Close panel");

        await PrintAsync(kiosk, pin, "stopped", "paper-jam");
        await desk.MainContent.Locator(".segments").GetByText("Failed or stopped").ClickAsync();
        await Expect(thesis).ToContainTextAsync("Stopped · paper jam");
        await Expect(desk.Row()).ToHaveCountAsync(1);
        await desk.ClickAsync("thesis.pdf");
        await desk.ClickAsync("Cancel print");
        await desk.SubmitDialogAsync();
        await Expect(thesis).ToContainTextAsync("Cancelled");
        await desk.ClickAsync("Close panel");

        await PrintAsync(kiosk, pin);
        await Assert.ThrowsAsync<HubException>(() => PrintAsync(kiosk, pin));
        await desk.ClickAsync("All");
        await Expect(desk.Row()).ToHaveCountAsync(2);
        await desk.ClickAsync("thesis.pdf");
        await desk.ClickAsync("Refund");
        await desk.SubmitDialogAsync();
        await Expect(thesis).ToContainTextAsync("Sheets refunded: 3");
        await PrintAsync(kiosk, pin);
        await Expect(thesis).ToContainTextAsync("Prints: 2 · Sheets counted: 3 · Sheets refunded: 3");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-print-files");

        await desk.ClickAsync("letter.pdf");
        await Expect(desk.MainContent.Locator(".panel h2")).ToHaveTextAsync("letter.pdf");
        await desk.ClickAsync("Remove");
        await desk.SubmitDialogAsync();
        await Expect(desk.Row()).ToHaveCountAsync(1);
        Assert.StartsWith(
            "files_unknown",
            (await Assert.ThrowsAsync<HubException>(() => PrintAsync(kiosk, letter))).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Member_IsAddedAndFound_AndSheetsAreGrantedAndDeducted_InFrenchAndRussian()
    {
        await using var kiosk = await ConnectKioskAsync(
            await PostAndReadPropertyAsync("/api/print/terminals", new { name = "Cafeteria" }, "token")
        );
        await using var desk = await ConsoleBrowser.OpenAsync(_apiAddress, "/console/print/members", locale: "fr-FR");
        await desk.ClickAsync("Ajouter un membre");
        await desk.Field("Nom de famille").FillAsync("N’Guessan");
        await desk.Field("Numéro de membre").FillAsync("9000017");
        await desk.SubmitDialogAsync();
        var pin = await UploadAsync("Nguessan", "9000017", "cv.pdf");
        await desk.Field("Rechercher").FillAsync("nguessan");
        await Expect(desk.Row()).ToHaveCountAsync(1);

        await desk.Row("9000017").Locator(".row-link").ClickAsync();
        await desk.ClickAsync("Fixer la limite");
        await desk.Field("Feuilles par mois").FillAsync("2");
        await desk.SubmitDialogAsync();
        await Assert.ThrowsAsync<HubException>(() => PrintAsync(kiosk, pin));
        await desk.ClickAsync("Ajuster le quota");
        await desk.Field("Feuilles").FillAsync("10");
        await desk.SubmitDialogAsync();
        await PrintAsync(kiosk, pin);

        await desk.ClickAsync("Ajuster le quota");
        await desk.Field("Action").SelectOptionAsync("Retirer des feuilles");
        await desk.Field("Feuilles").FillAsync("10");
        await desk.ClickAsync("Enregistrer");
        await Expect(desk.Dialog).ToContainTextAsync("Retirez-en moins.");
        await desk.Field("Feuilles").FillAsync("7");
        await desk.SubmitDialogAsync();
        await Expect(desk.Row()).ToContainTextAsync("reste 2 feuilles");
        await Assert.ThrowsAsync<HubException>(() => PrintAsync(kiosk, pin));
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-print-members");

        await desk.ClickAsync("Русский", desk.Page.Locator("footer"));
        await Expect(desk.Row("9000017")).ToContainTextAsync("остаток: 2 листа");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-print-members-ru");
        await desk.ClickAsync("Файлы");
        await Expect(desk.Row("cv.pdf").First)
            .ToContainTextAsync(new Regex(@"\d\d:\d\d", RegexOptions.None, TimeSpan.FromSeconds(1)));
        // Pages that are not offered in Russian use the browser's language.
        await desk.ClickMenuAsync("Journal d’audit");
        await Expect(desk.MainContent).ToHaveAttributeAsync("lang", "fr");
        await Expect(desk.Field("Rechercher")).ToBeVisibleAsync();
        await using var visitor = await ConsoleBrowser.OpenAsync(_apiAddress, token: null, locale: "ru-RU");
        await Expect(visitor.MainContent).ToContainTextAsync("Вход в консоль");

        await desk.ClickMenuAsync("Печать");
        await desk.ClickAsync("Пользователи");
        await desk.Row("9000017").Locator(".row-link").ClickAsync();
        await desk.ClickAsync("Другие действия");
        await desk.ClickAsync("Удалить");
        await desk.SubmitDialogAsync();
        Assert.False(
            await _admin.GetFromJsonAsync<bool>(
                "/print/is_union_member?surname=Nguessan&number=9000017&v=1",
                Cancellation
            )
        );
    }

    [Fact]
    public async Task TerminalsPage_LetsStaffManageTerminals_AndShowsPaperStatusAndStatistics()
    {
        await using var desk = await ConsoleBrowser.OpenAsync(_apiAddress, "/terminals");
        await using var kiosk = await ConsoleBrowser.OpenAsync(_apiAddress, token: null);
        await kiosk.Page.GotoAsync("/terminal");
        var code = kiosk.Page.Locator("#pairing-code");
        await Expect(code).ToContainTextAsync("-");
        await desk.ClickAsync("Add print terminal");
        await desk.Field("Pairing code").FillAsync(await code.InnerTextAsync());
        await desk.Field("Name").FillAsync("Lobby");
        await desk.SubmitDialogAsync();

        await desk.ClickAsync("More actions");
        await desk.ClickAsync("Add with an API key");
        await desk.Field("Name").FillAsync("Basement");
        await desk.SubmitDialogAsync();
        await using (var basement = await ConnectKioskAsync(await desk.MainContent.Locator("code").InnerTextAsync()))
        {
            var pin = await UploadAsync(surname: null, number: null, "notice.pdf");
            await PrintAsync(basement, pin);
            await PrintAsync(basement, pin, "stopped", "paper-out");
        }

        await Expect(desk.Row("Basement"))
            .ToContainTextAsync(
                new Regex(@"Offline.*\d\d:\d\d\s*Fault: no paper", RegexOptions.Singleline, TimeSpan.FromSeconds(1))
            );
        await Expect(desk.Row("Lobby")).ToContainTextAsync("Online");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-print-terminals");
        await desk.ClickAsync("Jobs", desk.Row("Basement"));
        await Expect(desk.Row("printed")).ToBeVisibleAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-print-jobs");
        await desk.Row("no paper").Locator(".row-link").ClickAsync();
        await desk.ClickAsync("Cancel print");
        await desk.SubmitDialogAsync();
        await Expect(desk.Row("cancelled")).ToBeVisibleAsync();
        await desk.ClickAsync("All print terminals");

        await desk.ClickAsync("Lobby");
        await desk.ClickAsync("Rename");
        await desk.Field("Name").FillAsync("East wing");
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("Update");
        await desk.SubmitDialogAsync();
        await Expect(kiosk.Page.Locator("#name")).ToHaveTextAsync("East wing");
        await desk.ClickAsync("More actions", desk.MainContent.Locator(".panel"));
        await desk.ClickAsync("Reboot");
        await desk.SubmitDialogAsync();
        await kiosk.Page.WaitForFunctionAsync("() => actorsLauncher({ printer: null, job: null }).reboot");
        await desk.ClickAsync("More actions", desk.MainContent.Locator(".panel"));
        await desk.ClickAsync("Remove");
        await desk.SubmitDialogAsync();

        await desk.ClickAsync("Statistics");
        await Expect(desk.MainContent.GetByRole(AriaRole.Img, new() { Name = "Sheets by day" })).ToBeVisibleAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-print-statistics");
        await Expect(desk.Row("Basement").Locator("td")).ToHaveTextAsync(["1", "3", "0"]);
        Assert.Contains(
            "Total|Basement|1|3|0|0",
            PrintReport.ReadRows(await desk.DownloadAsync("Download Excel file"))
        );
        await desk.Field("To").FillAsync("2001-01-01");
        await Expect(desk.MainContent.GetByRole(AriaRole.Alert)).ToContainTextAsync("Choose a period");
        await Expect(code).ToBeVisibleAsync();
    }

    /// <summary>
    /// Acts as a kiosk: requests the print job for a PIN, acknowledges it and reports the given state.
    /// </summary>
    private static async Task PrintAsync(HubClient kiosk, string pin, string state = "done", string? reason = null)
    {
        var id = (await kiosk.InvokeAsync("Print", Cancellation, pin)).GetProperty("id").GetString();
        await kiosk.InvokeAsync("Acknowledge", Cancellation, id);
        await kiosk.InvokeAsync(
            "Progress",
            Cancellation,
            new
            {
                id,
                state,
                reason,
            }
        );
    }

    private Task<HubClient> ConnectKioskAsync(string token) =>
        HubClient.ConnectAsync(new Uri(_apiAddress, $"/hubs/terminals?access_token={token}"), Cancellation);

    /// <summary>Uploads a three-page file and returns its PIN.</summary>
    private async Task<string> UploadAsync(string? surname, string? number, string filename)
    {
        var pin = await PostAndReadPropertyAsync(
            "/print/file",
            new
            {
                surname,
                number,
                filename,
            },
            "pin"
        );
        using var part = new ByteArrayContent(PdfBuilder.WithPageCount(3))
        {
            Headers = { ContentType = new("application/pdf") },
        };
        using var body = new MultipartFormDataContent { { part, "file", filename } };
        using var uploaded = await _admin.PostAsync($"/print/file/{pin}", body, Cancellation);
        uploaded.EnsureSuccessStatusCode();
        return pin;
    }

    private async Task<string> PostAndReadPropertyAsync(string path, object body, string property)
    {
        using var response = await _admin.PostAsJsonAsync(path, body, Cancellation);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(Cancellation))
            .GetProperty(property)
            .ToString();
    }
}
