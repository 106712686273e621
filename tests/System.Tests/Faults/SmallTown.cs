using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Faults;

/// <summary>One process with a mail server, an administrator, an event and a door, as most installations are.</summary>
internal sealed class SmallTown(ApiProcess api, MailServer mail, string[] settings, string dataPath) : IAsyncDisposable
{
    public const string CampaignPath = "/api/campaigns/fair";
    public const string AdminEmail = "ada@example.org";

    public ApiProcess Api => api;

    public JsonClient Admin { get; } = new(api.BaseAddress, ApiProcess.AdminToken);

    public Installation Installation { get; } = new(dataPath, Database: null);

    public Guid Door { get; } = Guid.NewGuid();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <param name="launcher">A command that starts the process, or none.</param>
    /// <param name="dataPath">The data folder, or null for a temporary one.</param>
    public static async Task<SmallTown> StartAsync(string[] launcher, string? dataPath = null)
    {
        var mail = await MailServer.StartAsync();
        string[] settings =
        [
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={mail.Port}",
            "--Mail:Security=none",
            "--Mail:From=counter@example.org",
            "--Public:Language=en",
            "--Public:Url=http://counter.example.org",
            .. dataPath is null ? (string[])[] : ["--Data:Path", dataPath],
        ];
        var api = await ApiProcess.StartWithLauncherAsync(launcher, publishFolder: null, Cancellation, settings);
        var town = new SmallTown(api, mail, settings, dataPath ?? api.DataPath);
        await town.SetUpAsync();
        return town;
    }

    public Task StartAgainAsync() => api.RestartAsync(Cancellation, settings);

    /// <summary>Starts the process, and waits for a path instead of its readiness.</summary>
    public async Task StartAgainAsync(string path)
    {
        api.StartProcess(settings);
        await Poll.UntilAsync(
            async () =>
            {
                Assert.False(api.HasExited, api.Output);
                try
                {
                    using var response = await Admin.Http.GetAsync(path, Cancellation);
                    return response.IsSuccessStatusCode;
                }
                catch (HttpRequestException)
                {
                    return false;
                }
            },
            Cancellation,
            $"{path} is available"
        );
    }

    public async Task<string> IssueTicketAsync(DateTimeOffset? validityEnd = null)
    {
        var id = Guid.NewGuid().ToString();
        await Admin.PostAsync(
            $"{CampaignPath}/certificates/batch",
            new[]
            {
                new
                {
                    id,
                    data = new { name = "Ada" },
                    validityEnd,
                },
            }
        );
        return id;
    }

    /// <summary>
    /// Asks the API to decide an entry, as a phone with a correct clock does, and returns the answer.
    /// </summary>
    public async Task<string?> ScanAsync(string certificate)
    {
        var id = Guid.NewGuid().ToString();
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        var scan = new
        {
            @event = id,
            certificate,
            type = "seen",
            answer = "ask",
            timestamp = now,
        };
        var response = await Admin.PostAsync(
            $"/pointage/?uuid={Door}",
            new
            {
                protocol = 2,
                now,
                events = new[] { scan },
            }
        );
        var outcome = response["data"]!["outcomes"]![id]!;
        return (string?)(outcome["answer"] ?? outcome["outcome"]);
    }

    public async Task<JsonNode?> FindFindingAsync(string text) =>
        (await Admin.GetAsync("/api/status"))["findings"]!
            .AsArray()
            .FirstOrDefault(finding => $"{finding!["message"]!["en"]}".Contains(text, StringComparison.Ordinal));

    public async Task<JsonNode> WaitForFindingAsync(string text)
    {
        JsonNode? finding = null;
        await Poll.UntilAsync(
            async () =>
            {
                finding = await FindFindingAsync(text);
                return finding is not null;
            },
            Cancellation,
            $"the status says '{text}'"
        );
        return finding!;
    }

    /// <summary>Returns the text of the next email to the administrator about a fault or its end.</summary>
    public async Task<string> WaitForAlertAsync()
    {
        while (true)
        {
            var received = await mail.WaitForNextMailAsync();
            var subject = (string)received["subject"]!;
            if (
                subject.StartsWith("Fault", StringComparison.Ordinal)
                || subject.StartsWith("Resolved", StringComparison.Ordinal)
            )
            {
                Assert.Equal(AdminEmail, (string?)received["to"]![0]);
                return (string)received["text"]!;
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        Admin.Dispose();
        await api.DisposeAsync();
        await mail.DisposeAsync();
    }

    private async Task SetUpAsync()
    {
        await Admin.WaitUntilAvailableAsync("/api/tokens");
        var roles = new[] { new { role = "admin", campaigns = Array.Empty<string>() } };
        var invitation = await Admin.PostAsync(
            "/api/staff",
            new
            {
                email = AdminEmail,
                name = "Ada",
                roles,
            }
        );
        var secret = new Uri((string)invitation["url"]!).Fragment[1..];
        using var form = new FormUrlEncodedContent([
            new("secret", secret),
            new("password", "violet tractor under rain"),
        ]);
        using var browser = api.CreateClient(admin: false);
        using var joined = await browser.PostAsync("/console/link".ToUri(), form, Cancellation);
        joined.EnsureSuccessStatusCode();

        await Admin.PutAsync(CampaignPath, new { name = "Fair" });
        await Admin.PostAsync($"/qrcode/fair/save-reader/{Door}", new { direction = "both", enable_tallying = true });
    }
}
