using System.Text.RegularExpressions;
using Microsoft.AspNetCore.SignalR;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

public sealed class PrintConsoleTests : IAsyncLifetime
{
    private ApiServer _api = null!;
    private Uri _site = null!;
    private HttpClient _admin = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _api = await TestApi.StartAsync();
        _site = _api.BaseAddress;
        _admin = _api.CreateClient();
    }

    public ValueTask DisposeAsync()
    {
        _admin.Dispose();
        return _api.DisposeAsync();
    }

    [Fact]
    public async Task File_IsFoundByName_ItsPinIsShown_ItsPrintIsCancelledAndRefunded()
    {
        var member = await PostAsync("/api/print/members", new { surname = "Lefèvre", unionNumber = "8000042" }, "id");
        using var limited = await _admin.PutAsJsonAsync(
            $"/api/print/members/by-id/{member}/limit",
            new { monthlySheets = 3 },
            Cancel
        );
        await UploadAsync("Lefèvre", "8000042", "thesis.pdf");
        var letter = await UploadAsync("Lefèvre", "8000042", "letter.pdf");
        await using var kiosk = await ConnectAsync(
            await PostAsync("/api/print/terminals", new { name = "Library" }, "token")
        );
        await using var desk = await ConsoleBrowser.OpenAsync(_site, "/console/print/files");
        var thesis = desk.Row("thesis.pdf");

        await desk.Field("Search").FillAsync("lefevre");
        await Expect(desk.Row()).ToHaveCountAsync(2);
        await desk.ClickAsync("Show PIN", thesis);
        var pin = await desk.Value("PIN").InnerTextAsync();
        await desk.Page.CheckAppearanceAsync("console-print-pin");
        await desk.ClickAsync("Close");

        await PrintAsync(kiosk, pin, "stopped", "paper-jam");
        await desk.Field("Show").SelectOptionAsync("Failed or stopped");
        await Expect(thesis).ToContainTextAsync("stopped · paper jam");
        await Expect(desk.Row()).ToHaveCountAsync(1);
        await desk.ClickAsync("Cancel print", thesis);
        await desk.SubmitAsync();

        await PrintAsync(kiosk, pin);
        await Assert.ThrowsAsync<HubException>(() => PrintAsync(kiosk, pin));
        await desk.Field("Show").SelectOptionAsync("All");
        await desk.ClickAsync("Refund", thesis);
        await desk.SubmitAsync();
        await Expect(thesis).ToContainTextAsync("refunded: 3");
        await PrintAsync(kiosk, pin);
        await desk.Page.CheckAppearanceAsync("console-print-files");

        await desk.ClickAsync("Remove", desk.Row("letter.pdf"));
        await desk.SubmitAsync();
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
        await using var kiosk = await ConnectAsync(
            await PostAsync("/api/print/terminals", new { name = "Cafeteria" }, "token")
        );
        await using var desk = await ConsoleBrowser.OpenAsync(_site, "/console/print/members", locale: "fr-FR");
        await desk.ClickAsync("Ajouter un membre");
        await desk.Field("Nom de famille").FillAsync("N’Guessan");
        await desk.Field("Numéro de carte syndicale").FillAsync("9000017");
        await desk.SubmitAsync();
        var pin = await UploadAsync("Nguessan", "9000017", "cv.pdf");
        await desk.Field("Rechercher").FillAsync("nguessan");
        await Expect(desk.Row()).ToHaveCountAsync(1);

        await desk.ClickAsync("Fixer la limite");
        await desk.Field("Feuilles par mois").FillAsync("2");
        await desk.SubmitAsync();
        await Assert.ThrowsAsync<HubException>(() => PrintAsync(kiosk, pin));
        await desk.ClickAsync("Donner ou retirer");
        await desk.Field("Feuilles").FillAsync("10");
        await desk.SubmitAsync();
        await PrintAsync(kiosk, pin);

        await desk.ClickAsync("Donner ou retirer");
        await desk.Field("Action").SelectOptionAsync("Retirer");
        await desk.Field("Feuilles").FillAsync("10");
        await desk.ClickAsync("Enregistrer");
        await Expect(desk.Dialog).ToContainTextAsync("Retirez-en moins.");
        await desk.Field("Feuilles").FillAsync("7");
        await desk.SubmitAsync();
        await Expect(desk.Row()).ToContainTextAsync("reste 2 feuilles");
        await Assert.ThrowsAsync<HubException>(() => PrintAsync(kiosk, pin));
        await desk.Page.CheckAppearanceAsync("console-print-members");

        await desk.ClickAsync("Русский", desk.Page.Locator("header"));
        await Expect(desk.Row("9000017")).ToContainTextAsync("остаток: 2 листа");
        await desk.Page.CheckAppearanceAsync("console-print-members-ru");
        await desk.ClickMenuAsync("Файлы");
        await Expect(desk.Row("cv.pdf").First)
            .ToContainTextAsync(new Regex(@"\d\d\.\d\d\.\d{4}", RegexOptions.None, TimeSpan.FromSeconds(1)));
        // Pages that are not offered in Russian use the browser's language.
        await desk.ClickMenuAsync("Journal de sécurité");
        await Expect(desk.Main).ToHaveAttributeAsync("lang", "fr");
        await Expect(desk.Field("Rechercher")).ToBeVisibleAsync();
        await using var visitor = await ConsoleBrowser.OpenAsync(_site, token: null, locale: "ru-RU");
        await Expect(visitor.Main).ToContainTextAsync("Вход в консоль");

        await desk.ClickMenuAsync("Пользователи");
        await desk.ClickAsync("Удалить", desk.Row("9000017"));
        await desk.SubmitAsync();
        Assert.False(
            await _admin.GetFromJsonAsync<bool>("/print/is_union_member?surname=Nguessan&number=9000017&v=1", Cancel)
        );
    }

    [Fact]
    public async Task Terminals_AreAddedRenamedCommandedAndRemoved_AndShowPaperAndStatistics()
    {
        await using var desk = await ConsoleBrowser.OpenAsync(_site, "/terminals");
        await using var kiosk = await ConsoleBrowser.OpenAsync(_site, token: null);
        await kiosk.Page.GotoAsync("/terminal#simulate");
        var code = kiosk.Page.Locator("#pairing-code");
        await Expect(code).ToContainTextAsync("-");
        await desk.ClickAsync("Add a kiosk");
        await desk.Field("Code on its screen").FillAsync(await code.InnerTextAsync());
        await desk.Field("Name").FillAsync("Lobby");
        await desk.SubmitAsync();

        await desk.ClickAsync("Add with a token");
        await desk.Field("Name").FillAsync("Basement");
        await desk.SubmitAsync();
        await using (var basement = await ConnectAsync(await desk.Main.Locator("code").InnerTextAsync()))
        {
            var pin = await UploadAsync(surname: null, number: null, "notice.pdf");
            await PrintAsync(basement, pin);
            await PrintAsync(basement, pin, "stopped", "paper-out");
        }

        await Expect(desk.Row("Basement"))
            .ToContainTextAsync(
                new Regex(@"offline.*\d\d:\d\d\s*no paper", RegexOptions.Singleline, TimeSpan.FromSeconds(1))
            );
        await Expect(desk.Row("Lobby")).ToContainTextAsync("online");
        await desk.Page.CheckAppearanceAsync("console-print-terminals");
        await desk.ClickAsync("Jobs", desk.Row("Basement"));
        await Expect(desk.Row("printed")).ToBeVisibleAsync();
        await desk.Page.CheckAppearanceAsync("console-print-jobs");
        await desk.ClickAsync("Cancel print");
        await desk.SubmitAsync();
        await Expect(desk.Row("cancelled")).ToBeVisibleAsync();
        await desk.ClickAsync("All terminals");

        await desk.ClickAsync("Rename", desk.Row("Lobby"));
        await desk.Field("Name").FillAsync("East wing");
        await desk.SubmitAsync();
        await desk.ClickAsync("Update", desk.Row("East wing"));
        await desk.SubmitAsync();
        await Expect(kiosk.Page.Locator("#name")).ToHaveTextAsync("East wing");
        await desk.ClickAsync("Reboot", desk.Row("East wing"));
        await desk.SubmitAsync();
        await kiosk.Page.WaitForFunctionAsync("() => actorsMachine() === 'reboot'");
        await desk.ClickAsync("Remove", desk.Row("East wing"));
        await desk.SubmitAsync();

        await desk.ClickAsync("Statistics");
        await Expect(desk.Main.GetByRole(AriaRole.Img, new() { Name = "Sheets by day" })).ToBeVisibleAsync();
        await desk.Page.CheckAppearanceAsync("console-print-statistics");
        await desk.Field("By").SelectOptionAsync("Terminal");
        await Expect(desk.Row("Basement").Locator("td")).ToHaveTextAsync(["Basement", "1", "3"]);
        Assert.Contains(
            "\"Basement\",1,3",
            Encoding.UTF8.GetString(await desk.DownloadAsync("Download as CSV")),
            StringComparison.Ordinal
        );
        await desk.Field("To").FillAsync("2001-01-01");
        await Expect(desk.Main.GetByRole(AriaRole.Alert)).ToContainTextAsync("Choose a period");
        await Expect(code).ToBeVisibleAsync();
    }

    /// <summary>
    /// Acts as a kiosk: requests the print job for a PIN, acknowledges it and reports the given state.
    /// </summary>
    private static async Task PrintAsync(HubClient kiosk, string pin, string state = "done", string? reason = null)
    {
        var id = (await kiosk.InvokeAsync("Print", Cancel, pin)).GetProperty("id").GetString();
        await kiosk.InvokeAsync("Acknowledge", Cancel, id);
        await kiosk.InvokeAsync(
            "Progress",
            Cancel,
            new
            {
                id,
                state,
                reason,
            }
        );
    }

    private Task<HubClient> ConnectAsync(string token) =>
        HubClient.ConnectAsync(new Uri(_site, $"/hubs/terminals?access_token={token}"), Cancel);

    /// <summary>Uploads a three-page file and returns its PIN.</summary>
    private async Task<string> UploadAsync(string? surname, string? number, string filename)
    {
        var pin = await PostAsync(
            "/print/file",
            new
            {
                surname,
                number,
                filename,
            },
            "pin"
        );
        using var part = new ByteArrayContent(PdfBuilder.Pages(3))
        {
            Headers = { ContentType = new("application/pdf") },
        };
        using var body = new MultipartFormDataContent { { part, "file", filename } };
        using var uploaded = await _admin.PostAsync($"/print/file/{pin}", body, Cancel);
        uploaded.EnsureSuccessStatusCode();
        return pin;
    }

    private async Task<string> PostAsync(string path, object body, string property)
    {
        using var response = await _admin.PostAsJsonAsync(path, body, Cancel);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(Cancel))
            .GetProperty(property)
            .ToString();
    }
}
