namespace Actors.SystemTests.Cluster;

/// <summary>
/// A test scenario that keeps reader pages connected to an API process while another process is killed.
/// </summary>
internal sealed class HubScenario : IAsyncDisposable
{
    // Enough pages, each in its own campaign, to place reader grains on every silo.
    private const int PageCount = 12;
    private static readonly TimeSpan s_retryInterval = TimeSpan.FromMilliseconds(200);

    private readonly List<(Guid Reader, HubClient Page)> _pages = [];

    public static async Task<HubScenario> ConnectAsync(ApiProcess api, CancellationToken cancellationToken)
    {
        var scenario = new HubScenario();
        using var client = api.CreateClient();
        for (var i = 0; i < PageCount; i++)
        {
            var reader = Guid.NewGuid();
            using var created = await client.PutAsJsonAsync(
                $"/api/campaigns/{GetCampaign(reader)}",
                new { name = "Door" },
                cancellationToken
            );
            created.EnsureSuccessStatusCode();
            using var saved = await RenameReaderAsync(client, reader, "new", cancellationToken);
            saved.EnsureSuccessStatusCode();
            scenario._pages.Add(
                (
                    reader,
                    await HubClient.ConnectAsync(
                        new Uri(api.BaseAddress, $"/hubs/readers?reader={reader}"),
                        cancellationToken
                    )
                )
            );
        }

        await scenario.AssertUpdatesArriveAsync(api, cancellationToken);
        return scenario;
    }

    /// <summary>
    /// Renames each reader through the given API process, and asserts that its page receives the change as a live
    /// update.
    /// </summary>
    /// <remarks>
    /// The rename is repeated until an update arrives. After a silo is killed, updates are lost until the page has been
    /// resubscribed on another silo.
    /// </remarks>
    public async Task AssertUpdatesArriveAsync(ApiProcess through, CancellationToken cancellationToken)
    {
        var name = $"{Guid.NewGuid():N}";
        using var client = through.CreateClient();
        await Task.WhenAll(
            _pages.Select(async page =>
            {
                var received = WaitForRenameAsync(page.Page, name, cancellationToken);
                for (var i = 0; !received.IsCompleted; i++)
                {
                    using var saved = await RenameReaderAsync(client, page.Reader, $"{name} {i}", cancellationToken);
                    saved.EnsureSuccessStatusCode();
                    await Task.WhenAny(received, Task.Delay(s_retryInterval, TimeProvider.System, cancellationToken));
                }

                await received;
            })
        );
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var (_, page) in _pages)
        {
            await page.DisposeAsync();
        }
    }

    private static async Task WaitForRenameAsync(HubClient page, string name, CancellationToken cancellationToken)
    {
        while (true)
        {
            var received = await page.Events.ReadAsync(cancellationToken);
            if (received.Argument.ToString().Contains(name, StringComparison.Ordinal))
            {
                return;
            }
        }
    }

    private static string GetCampaign(Guid reader) => $"pages-{reader:N}";

    private static Task<HttpResponseMessage> RenameReaderAsync(
        HttpClient client,
        Guid reader,
        string name,
        CancellationToken cancellationToken
    ) =>
        client.PostAsJsonAsync(
            $"/qrcode/{GetCampaign(reader)}/save-reader/{reader}",
            new { name, tally = true },
            cancellationToken
        );
}
