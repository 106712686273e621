using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>An installation with one member and the terminal Hall, in which her prints are ordered by the API.</summary>
internal sealed class PrintRoom(ApiServer api, string token) : IAsyncDisposable
{
    private readonly HttpClient _staff = api.CreateClient();

    public Uri Address => api.BaseAddress;

    /// <summary>The token of the terminal Hall.</summary>
    public string Token => token;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<PrintRoom> OpenAsync()
    {
        // Held sheets are shown only for a member with a limit.
        var api = await PrintTestSetup.StartApiAsync("--Print:MonthlySheets", "100");
        return new PrintRoom(api, await PrintTestSetup.CreateMemberAndTerminalAsync(api));
    }

    /// <summary>Returns the new terminal's token.</summary>
    public async Task<string> AddTerminalAsync(string name) =>
        (string)(await PostAsync("/api/print/terminals", new { name }))["token"]!;

    /// <summary>Opens a terminal that prints through the browser.</summary>
    public async Task OpenTerminalAsync(IPage screen, string terminalToken)
    {
        await screen.GotoAsync(new Uri(Address, $"/terminal#token={terminalToken}").ToString());
        await Expect(screen.Locator("#connection")).ToHaveAttributeAsync("data-state", "connected");
    }

    /// <summary>Returns the file's PIN.</summary>
    public async Task<string> UploadAsync(string filename, int pages)
    {
        var file = await PostAsync(
            "/print/file",
            new
            {
                surname = "Ivanov",
                number = "1015000",
                filename,
            }
        );
        var pin = (string)file["pin"]!;
        using var content = new ByteArrayContent(PdfBuilder.WithPageCount(pages));
        content.Headers.ContentType = new("application/pdf");
        using var uploaded = await _staff.PostAsync($"/print/file/{pin}".ToUri(), content, Cancellation);
        uploaded.EnsureSuccessStatusCode();
        return pin;
    }

    /// <summary>Prints with the code on a terminal's screen, and waits until it shows the next code.</summary>
    public async Task PrintAsync(IPage screen, params string[] pins)
    {
        var qr = screen.Locator("#qr[data-token^=http]");
        var link = (await qr.GetAttributeAsync("data-token"))!;
        await PostAsync("/print/qr", new { qr_token = link.Split('=')[^1], files = pins });
        await Expect(qr).Not.ToHaveAttributeAsync("data-token", link);
    }

    public Task DeleteFileAsync(string pin) => DeleteAsync($"/print/file/{pin}");

    /// <summary>Cancels the newest job of the terminal Hall, as staff do.</summary>
    public async Task CancelJobAsync()
    {
        var terminal = (await GetAsync("/api/print/terminals"))["items"]![0]!;
        await DeleteAsync($"/api/print/terminals/{terminal["id"]}/jobs/{terminal["jobs"]![0]!["id"]}");
    }

    /// <summary>Waits until the kiosk has described its printer, and returns its screen.</summary>
    public async Task<IPage> WatchScreenAsync(KioskProcess kiosk)
    {
        await WaitForAsync("/api/print/terminals", list =>
            list["items"]![0] is { } hall && (bool)hall["connected"]! && hall["abilities"] is not null
        );
        return await kiosk.WatchScreenAsync();
    }

    /// <summary>Waits until the member is charged for this many sheets, and holds these others.</summary>
    public Task WaitForChargeAsync(int printed, int held = 0) =>
        WaitForAsync("/api/print/members", list =>
            list["items"]![0] is { } member && (int)member["printed"]! == printed && (int)member["held"]! == held
        );

    /// <summary>Waits until the file's latest print has this state.</summary>
    public Task WaitForStateAsync(string pin, string state) =>
        WaitForAsync($"/api/print/files/{pin}", file =>
            string.Equals((string?)file["job"]?["state"], state, StringComparison.Ordinal)
        );

    public ValueTask DisposeAsync()
    {
        _staff.Dispose();
        return api.DisposeAsync();
    }

    private Task WaitForAsync(string path, Func<JsonNode, bool> condition)
    {
        JsonNode? answer = null;
        return Poll.UntilAsync(
            async () =>
            {
                answer = await GetAsync(path);
                return condition(answer);
            },
            () => $"{path}: {answer?.ToJsonString()}",
            TimeSpan.FromMilliseconds(500),
            Cancellation
        );
    }

    private async Task<JsonNode> GetAsync(string path) =>
        (await _staff.GetFromJsonAsync<JsonNode>(path, Cancellation))!;

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await _staff.PostAsJsonAsync(path, body, Cancellation);
        response.EnsureSuccessStatusCode();
        return (await response.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!;
    }

    private async Task DeleteAsync(string path)
    {
        using var response = await _staff.DeleteAsync(path.ToUri(), Cancellation);
        response.EnsureSuccessStatusCode();
    }
}
