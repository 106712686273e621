namespace Actors.SystemTests.Cluster;

/// <summary>A test scenario that uploads files and sends them to print terminals while a process is killed.</summary>
internal sealed class PrintScenario : IAsyncDisposable
{
    private const string MemberNumber = "1815";

    private readonly List<(WindowsTerminal Terminal, string Code)> _terminals = [];
    private readonly byte[] _content;
    private readonly List<string> _pins = [];

    private PrintScenario(byte[] content) => _content = content;

    /// <param name="terminals">Each terminal gets a file of its own, because a second request replaces the first.</param>
    public static async Task<PrintScenario> UploadAsync(
        ApiProcess api,
        byte[] content,
        int terminals,
        CancellationToken cancellationToken
    )
    {
        var scenario = new PrintScenario(content);
        for (var i = 0; i < terminals; i++)
        {
            scenario._pins.Add(await CreateFileAsync(api, content, cancellationToken));
        }

        return scenario;
    }

    public async Task ConnectTerminalsAsync(ApiProcess api, CancellationToken cancellationToken)
    {
        for (var i = 0; i < _pins.Count; i++)
        {
            var token = await CreateTerminalAsync(api, cancellationToken);
            var terminal = await WindowsTerminal.ConnectAsync(api.BaseAddress, token, cancellationToken);
            var message = await terminal.ReadUntilMessageWithAsync("qr_token", cancellationToken);
            _terminals.Add((terminal, (string)message["qr_token"]!));
        }
    }

    /// <summary>Submits a file to every terminal.</summary>
    public Task SubmitJobsAsync(ApiProcess api, CancellationToken cancellationToken) =>
        Task.WhenAll(_terminals.Zip(_pins, (terminal, pin) => PrintAsync(api, terminal.Code, pin, cancellationToken)));

    public async Task AssertJobsArriveAsync(CancellationToken cancellationToken)
    {
        Assert.NotEmpty(_terminals);
        foreach (var (terminal, _) in _terminals)
        {
            var job = await terminal.ReadUntilMessageWithAsync("files", cancellationToken);
            Assert.Equal(_content, Assert.Single(await terminal.DownloadFilesAsync(job, cancellationToken)));
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var (terminal, _) in _terminals)
        {
            await terminal.DisposeAsync();
        }
    }

    private static async Task PrintAsync(ApiProcess api, string code, string pin, CancellationToken cancellationToken)
    {
        using var client = api.CreateClient(admin: false);
        using var printed = await client.PostAsJsonAsync(
            "/print/qr".ToUri(),
            new { qr_token = code, files = new[] { pin } },
            cancellationToken
        );
        Assert.True(printed.IsSuccessStatusCode, await printed.Content.ReadAsStringAsync(cancellationToken));
    }

    private static async Task<string> CreateTerminalAsync(ApiProcess api, CancellationToken cancellationToken)
    {
        using var admin = api.CreateClient();
        using var created = await admin.PostAsJsonAsync(
            "/api/print/terminals".ToUri(),
            new { name = "Hall" },
            cancellationToken
        );
        return (string)(await created.ReadJsonAsync())["token"]!;
    }

    private static async Task<string> CreateFileAsync(
        ApiProcess api,
        byte[] content,
        CancellationToken cancellationToken
    )
    {
        using var admin = api.CreateClient();
        var members = new
        {
            users = new[]
            {
                new
                {
                    username = "ADA",
                    union_number = MemberNumber,
                    student_number = (string?)null,
                },
            },
        };
        using var put = await admin.PostAsJsonAsync("/print/is_union_member".ToUri(), members, cancellationToken);
        put.EnsureSuccessStatusCode();
        using var registered = await admin.PostAsJsonAsync(
            "/print/file".ToUri(),
            new
            {
                surname = "Ada",
                number = MemberNumber,
                filename = "a.pdf",
            },
            cancellationToken
        );
        var pin = (string)(await registered.Content.ReadFromJsonAsync<JsonNode>(cancellationToken))!["pin"]!;
        using var part = new ByteArrayContent(content)
        {
            Headers = { ContentType = MediaTypeHeaderValue.Parse("application/pdf") },
        };
        using var body = new MultipartFormDataContent { { part, "file", "a.pdf" } };
        using var uploaded = await admin.PostAsync($"/print/file/{pin}".ToUri(), body, cancellationToken);
        Assert.True(uploaded.IsSuccessStatusCode, await uploaded.Content.ReadAsStringAsync(cancellationToken));
        return pin;
    }
}
