namespace Actors.Bench.Tallying;

/// <summary>
/// A benchmark fixture that runs an API process and creates campaigns, readers and certificates on it.
/// </summary>
/// <param name="api">The API process.</param>
/// <param name="client">A client that is authenticated as an administrator.</param>
/// <param name="campaigns">The campaigns.</param>
/// <param name="readers">The readers, assigned round-robin to the campaigns.</param>
/// <param name="parts">The resources that are disposed with the fixture.</param>
internal sealed class TallyBenchFixture(
    ApiProcess api,
    HttpClient client,
    string[] campaigns,
    string[] readers,
    params IAsyncDisposable[] parts
) : IAsyncDisposable
{
    public const string CampaignSlug = "bench";

    public ApiProcess Api => api;

    public HttpClient Client => client;

    public string FirstCampaign => campaigns[0];

    public string[] Readers => readers;

    /// <summary>Kills and restarts the processes, which clears all in-memory state.</summary>
    public Func<Task> RestartAsync { get; private init; } =
        async () =>
        {
            await api.KillAsync();
            await api.RestartAsync(CancellationToken.None, SiloProcess.FastReadersSetting);
        };

    /// <summary>Starts a single API process on SQLite.</summary>
    /// <param name="publishFolder">The published programs to run, or null for the default ones.</param>
    public static async Task<TallyBenchFixture> StartAsync(int readerCount, string? publishFolder = null)
    {
        var api = await ApiProcess.StartPublishedAsync(
            publishFolder,
            CancellationToken.None,
            SiloProcess.FastReadersSetting
        );
        return await CreateWithCampaignsAndReadersAsync(api, readerCount, [CampaignSlug], "entry", api);
    }

    /// <summary>Creates a campaign on a running API process, which is not disposed with the fixture.</summary>
    public static Task<TallyBenchFixture> CreateCampaignAsync(ApiProcess api, string slug, int readerCount) =>
        CreateWithCampaignsAndReadersAsync(api, readerCount, [slug], "entry");

    /// <summary>Starts an API process and a silo on PostgreSQL.</summary>
    public static async Task<TallyBenchFixture> StartOnPostgresAsync(int readerCount)
    {
        var postgres = await PostgresServer.StartAsync();
        var database = await postgres.CreateDatabaseAsync();
        var silo = await SiloProcess.StartAsync(database, CancellationToken.None);
        var api = await ApiProcess.StartAsync(CancellationToken.None, "--ConnectionStrings:Actors", database);
        var door = await CreateWithCampaignsAndReadersAsync(api, readerCount, [CampaignSlug], "entry");
        return new(api, door.Client, [CampaignSlug], door.Readers, api, new DeferredDisposable(() => silo), postgres)
        {
            RestartAsync = async () =>
            {
                await Task.WhenAll(api.KillAsync(), silo.KillAsync());
                silo = await SiloProcess.StartAsync(database, CancellationToken.None);
                await api.RestartAsync(CancellationToken.None, "--ConnectionStrings:Actors", database);
            },
        };
    }

    /// <summary>
    /// Creates a fixture on the same API process, with the same number of readers spread over <paramref name="count"/>
    /// new campaigns.
    /// </summary>
    public Task<TallyBenchFixture> SpreadOverCampaignsAsync(int count) =>
        CreateWithCampaignsAndReadersAsync(
            api,
            readers.Length,
            [.. Enumerable.Range(0, count).Select(i => $"{CampaignSlug}-{i}")],
            "entry"
        );

    /// <summary>Creates a fixture on the same API process, with a new campaign and two-way readers.</summary>
    public Task<TallyBenchFixture> CreateTwoWayCampaignAsync() =>
        CreateWithCampaignsAndReadersAsync(api, readers.Length, [$"{CampaignSlug}-two-way"], "both");

    /// <summary>Creates new campaigns with two-way readers on an API process that the caller owns.</summary>
    public static Task<TallyBenchFixture> CreateTwoWayAsync(ApiProcess api, int readerCount, string[] campaigns) =>
        CreateWithCampaignsAndReadersAsync(api, readerCount, campaigns, "both");

    private static async Task<TallyBenchFixture> CreateWithCampaignsAndReadersAsync(
        ApiProcess api,
        int readerCount,
        string[] campaigns,
        string direction,
        params IAsyncDisposable[] parts
    )
    {
        var client = api.CreateClient();
        foreach (var campaign in campaigns)
        {
            (
                await client.PutAsJsonAsync($"/api/campaigns/{campaign}", new { name = "Bench" })
            ).EnsureSuccessStatusCode();
        }

        var readers = new string[readerCount];
        for (var i = 0; i < readerCount; i++)
        {
            using var response = await client.PostAsJsonAsync(
                $"/qrcode/{campaigns[i % campaigns.Length]}/save-reader/",
                new
                {
                    name = $"Door {i}",
                    readable_metadatas = "",
                    enable_tallying = true,
                    direction,
                }
            );
            response.EnsureSuccessStatusCode();
            var saved = await response.Content.ReadFromJsonAsync<JsonElement>();
            readers[i] = saved.GetProperty("data").GetProperty("uuid").GetString()!;
        }

        return new(api, client, campaigns, readers, parts);
    }

    /// <summary>
    /// Creates certificates in batches, assigned round-robin to the campaigns, and returns their UUIDs.
    /// </summary>
    public async Task<Guid[]> CreateCertificatesAsync(int count)
    {
        const int Batch = 10_000;
        var created = new List<Guid>(count);
        for (var done = 0; done < count; done += Batch)
        {
            var ids = Enumerable.Range(0, Math.Min(Batch, count - done)).Select(_ => Guid.NewGuid()).ToArray();
            for (var i = 0; i < campaigns.Length; i++)
            {
                var rows = ids.Where((_, row) => row % campaigns.Length == i)
                    .Select(id => new { id, data = new { name = "Ada Lovelace" } });
                using var response = await client.PostAsJsonAsync(
                    $"/api/campaigns/{campaigns[i]}/certificates/batch",
                    rows
                );
                response.EnsureSuccessStatusCode();
            }

            created.AddRange(ids);
        }

        return [.. created];
    }

    public async ValueTask DisposeAsync()
    {
        client.Dispose();
        foreach (var part in parts)
        {
            await part.DisposeAsync();
        }
    }

    private sealed class DeferredDisposable(Func<IAsyncDisposable> part) : IAsyncDisposable
    {
        public ValueTask DisposeAsync() => part().DisposeAsync();
    }
}
