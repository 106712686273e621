namespace Actors.Api.Chaos;

/// <summary>A test campaign and its readers. It keeps creating certificates for the readers to scan.</summary>
internal sealed class TestCampaign
{
    private const int BatchSize = 100;
    private const int MinUnusedCertificates = 300;
    private const int ScansPerCertificate = 4;
    private const int RecentCertificateCount = 40;
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);

    private readonly List<Guid> _certificates = [];
    private readonly string _token;
    private int _scanCount;

    private TestCampaign(string campaign, string token, ImmutableArray<Guid> readers)
    {
        Slug = campaign;
        _token = token;
        Readers = readers;
    }

    public string Slug { get; }

    public ImmutableArray<Guid> Readers { get; }

    private bool NeedsCertificates
    {
        get
        {
            lock (_certificates)
            {
                return _certificates.Count - (_scanCount / ScansPerCertificate) < MinUnusedCertificates;
            }
        }
    }

    /// <summary>Creates the campaign, its readers and the initial certificates.</summary>
    /// <exception cref="IOException">The API rejected a request or is unreachable.</exception>
    public static async Task<TestCampaign> CreateAsync(
        Uri server,
        string token,
        string campaign,
        int readers,
        CancellationToken cancellationToken
    )
    {
        using var client = new LoadClient([server], 0, new ScanHistory(), token);
        var venue = new TestCampaign(campaign, token, [.. Enumerable.Range(0, readers).Select(_ => Guid.NewGuid())]);
        await client.SendWithRetryAsync(
            HttpMethod.Put,
            $"api/campaigns/{campaign}",
            new { name = campaign },
            cancellationToken
        );
        // Fail before the load starts if the token cannot read the log.
        await client.SendWithRetryAsync(
            HttpMethod.Get,
            $"api/campaigns/{campaign}/events",
            body: null,
            cancellationToken
        );
        foreach (var reader in venue.Readers)
        {
            await client.SendWithRetryAsync(
                HttpMethod.Post,
                $"qrcode/{campaign}/save-reader/{reader}",
                new { name = "Door", tally = true },
                cancellationToken
            );
        }

        while (venue.NeedsCertificates)
        {
            await venue.CreateCertificateBatchAsync(
                async (path, batch) => await client.SendWithRetryAsync(HttpMethod.Post, path, batch, cancellationToken)
            );
        }

        return venue;
    }

    /// <summary>
    /// Returns the next certificate to scan. Each certificate is returned four times in a row, so that several readers
    /// scan it concurrently. If no unused certificate is left, a recent one is reused.
    /// </summary>
    public Guid NextCertificate()
    {
        lock (_certificates)
        {
            var index = _scanCount / ScansPerCertificate;
            if (index < _certificates.Count)
            {
                _scanCount++;
                return _certificates[index];
            }

            return _certificates[^Random.Shared.Next(1, RecentCertificateCount)];
        }
    }

    /// <summary>Creates more certificates whenever few unscanned ones are left, until the test stops.</summary>
    public async Task ReplenishCertificatesAsync(
        IReadOnlyList<Uri> servers,
        ScanHistory history,
        CancellationToken stopToken,
        CancellationToken abortToken
    )
    {
        using var client = new LoadClient(servers, 0, history, _token);
        while (!stopToken.IsCancellationRequested)
        {
            if (NeedsCertificates)
            {
                await CreateCertificateBatchAsync(
                    (path, batch) => client.TrySendAsync(HttpMethod.Post, path, batch, abortToken)
                );
            }
            else
            {
                await Task.Delay(s_pollInterval, TimeProvider.System, abortToken);
            }
        }
    }

    /// <summary>Reads all of the campaign's entry scans from the scan log.</summary>
    public async Task<List<(Guid Certificate, Guid Event, string Outcome)>> ReadLogAsync(
        IReadOnlyList<Uri> servers,
        CancellationToken cancellationToken
    )
    {
        using var client = new LoadClient(servers, 0, new ScanHistory(), _token);
        var scans = new List<(Guid Certificate, Guid Event, string Outcome)>();
        var page = new Tallying.EventsResponse([], "", More: true);
        while (page.More)
        {
            var response = await client.SendWithRetryAsync(
                HttpMethod.Get,
                $"api/campaigns/{Slug}/events?limit=1000&cursor={page.Cursor}",
                body: null,
                cancellationToken
            );
            page = response.Deserialize<Tallying.EventsResponse>(JsonSerializerOptions.Web)!;
            scans.AddRange(
                page.Events.Where(row => row.Type == "seen")
                    .Select(row => (row.CertificateId, row.EventId, row.Outcome))
            );
        }

        return scans;
    }

    private async Task CreateCertificateBatchAsync(Func<string, object, Task<JsonElement?>> post)
    {
        var batch = Enumerable.Range(0, BatchSize).Select(_ => Guid.NewGuid()).ToList();
        var response = await post(
            $"api/campaigns/{Slug}/certificates",
            batch.ConvertAll(uuid => new { uuid, data = new { name = "Ada" } })
        );
        if (response?.GetProperty("saved").GetInt32() == BatchSize)
        {
            lock (_certificates)
            {
                _certificates.AddRange(batch);
            }
        }
    }
}
