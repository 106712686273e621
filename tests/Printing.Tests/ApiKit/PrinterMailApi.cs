using System.Text.RegularExpressions;

namespace Actors.ApiKit;

/// <summary>
/// An API fixture with printing by email enabled. It has one member, Ann, and sends its emails to a real SMTP server.
/// </summary>
internal partial class PrinterMailApi : IAsyncDisposable
{
    private MailServer? _smtp;
    private ApiServer? _server;

    public HttpClient Client { get; private set; } = null!;

    protected IServiceProvider Services => _server!.Services;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [GeneratedRegex("[0-9]{8}", RegexOptions.NonBacktracking)]
    private static partial Regex ConfirmationCodePattern { get; }

    /// <summary>Starts the SMTP server and the API, and adds the member Ann.</summary>
    /// <param name="settings">
    /// Additional command-line settings. To make the API fetch incoming emails, set <c>Mailbox:Port</c> and
    /// <c>Mailbox:Interval</c>.
    /// </param>
    public async Task StartApiAsync(TimeProvider clock, params string[] settings)
    {
        _smtp = await MailServer.StartAsync();
        _server = await ApiServer.StartAsync(
            services => services.AddSingleton(clock),
            [
                "--Mailbox:Host=127.0.0.1",
                "--Mailbox:Address=print@counter.test",
                "--Mailbox:Password=right",
                "--Mailbox:AuthServId=mx.test",
                "--Mailbox:Trust=AboveReceived",
                "--Mailbox:Interval=01:00:00",
                "--Mail:Host=127.0.0.1",
                $"--Mail:Port={_smtp.Port}",
                "--Mail:Security=none",
                "--Mail:From=counter@counter.test",
                .. settings,
            ]
        );
        Client = _server.CreateClient();
        var member = new { surname = "Ann", unionNumber = "7" };
        using var added = await Client.PostAsJsonAsync("/api/print/members", member, Cancellation);
        added.EnsureSuccessStatusCode();
    }

    /// <summary>Creates a printer, by default for Ann, and returns the path of its page.</summary>
    public async Task<string> CreatePrinterAsync(string surname = "Ann", string number = "7", string language = "en")
    {
        var owner = new
        {
            surname,
            number,
            language,
        };
        using var created = await Client.PostAsJsonAsync("/api/print/printers", owner, Cancellation);
        return $"/api/print/printers/{(await created.ReadJsonAsync())["secret"]}";
    }

    public async Task<JsonNode> GetAsync(string path) => (await Client.GetFromJsonAsync<JsonNode>(path, Cancellation))!;

    public async Task<string?> GetBoundEmailAddressAsync(string printer) =>
        (string?)(await GetAsync(printer))["mail"]!["from"];

    public Task<HttpResponseMessage> RequestConfirmationCodeAsync(string printer, string address) =>
        Client.PostAsJsonAsync($"{printer}/mail/codes", new { address }, Cancellation);

    /// <summary>
    /// Requests a confirmation code for an email address, and returns the code from the resulting email.
    /// </summary>
    public async Task<string> ReceiveConfirmationCodeAsync(string printer, string address)
    {
        using var requested = await RequestConfirmationCodeAsync(printer, address);
        Assert.Equal(HttpStatusCode.NoContent, requested.StatusCode);
        return ConfirmationCodePattern.Match((string)(await WaitForNextMailAsync())["text"]!).Value;
    }

    public Task<HttpResponseMessage> SubmitConfirmationCodeAsync(string printer, string code) =>
        Client.PutAsJsonAsync($"{printer}/mail", new { code }, Cancellation);

    public async Task BindEmailAddressAsync(string printer, string address)
    {
        using var confirmed = await SubmitConfirmationCodeAsync(
            printer,
            await ReceiveConfirmationCodeAsync(printer, address)
        );
        Assert.Equal(HttpStatusCode.NoContent, confirmed.StatusCode);
    }

    public Task<JsonNode> WaitForNextMailAsync() => _smtp!.WaitForNextMailAsync().WaitAsync(Poll.Timeout, Cancellation);

    public virtual async ValueTask DisposeAsync()
    {
        Client?.Dispose();
        if (_server is not null)
        {
            await _server.DisposeAsync();
        }

        if (_smtp is not null)
        {
            await _smtp.DisposeAsync();
        }

        GC.SuppressFinalize(this);
    }
}
