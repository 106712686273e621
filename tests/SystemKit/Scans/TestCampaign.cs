namespace Actors.SystemKit;

/// <summary>A test campaign and its readers. It keeps creating certificates for the readers to scan.</summary>
internal sealed class TestCampaign
{
    private const int BatchSize = 100;
    private const int MinUnusedCertificates = 300;
    private const int RecentCertificateCount = 40;
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);

    private readonly List<Guid> _certificates = [];
    private readonly string _token;

    /// <summary>For each door, one reader per zone, in the order of <see cref="TestRules.Zones"/>.</summary>
    private readonly ImmutableArray<ImmutableArray<Guid>> _doors;

    private int _scanCount;

    private TestCampaign(string campaign, string token, int doorCount, TestRules? rules)
    {
        Slug = campaign;
        Rules = rules;
        _token = token;
        var zoneCount = rules is null ? 1 : TestRules.Zones.Length;
        _doors = [.. Enumerable.Range(0, doorCount).Select(_ => CreateIds(zoneCount))];
        Readers = [.. _doors.Select(readers => readers[0])];
    }

    public string Slug { get; }

    /// <summary>The campaign's entry rules, or null if it has no zones.</summary>
    public TestRules? Rules { get; }

    /// <summary>Each door's reader in the main zone.</summary>
    public ImmutableArray<Guid> Readers { get; }

    private int ScansPerCertificate => Rules is null ? 4 : 8;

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

    /// <summary>Creates a campaign without zones, its readers and the initial certificates.</summary>
    /// <exception cref="IOException">The API rejected a request or is unreachable.</exception>
    public static Task<TestCampaign> CreateAsync(
        Uri server,
        string token,
        string campaign,
        int readers,
        CancellationToken cancellationToken
    ) => CreateCoreAsync(server, token, campaign, readers, hasZones: false, cancellationToken);

    /// <summary>
    /// Creates a campaign with the zones of <see cref="TestRules"/>, and gives each door a reader in every zone.
    /// </summary>
    /// <exception cref="IOException">The API rejected a request or is unreachable.</exception>
    public static Task<TestCampaign> CreateWithZonesAsync(
        Uri server,
        string token,
        string campaign,
        int doors,
        CancellationToken cancellationToken
    ) => CreateCoreAsync(server, token, campaign, doors, hasZones: true, cancellationToken);

    /// <summary>Returns a certificate's ticket type in a campaign with zones. It follows from the UUID.</summary>
    public static string GetTicketType(Guid certificate) =>
        (certificate.ToByteArray()[1] % 10) switch
        {
            0 => TestRules.YesterdayType,
            < 4 => TestRules.StandardType,
            _ => TestRules.VipType,
        };

    /// <summary>Creates the source of one door's scans.</summary>
    /// <param name="door">An index into <see cref="Readers"/>.</param>
    public IScanSource CreateScanSource(int door) =>
        Rules is null ? new EntryScanSource(this, Readers[door]) : new ZoneScanSource(this, _doors[door]);

    /// <summary>Creates a client with the campaign's token. Its failures are not part of the test's history.</summary>
    public LoadClient CreateClient(IReadOnlyList<Uri> servers) => new(servers, 0, new ScanHistory(), _token);

    /// <summary>
    /// Returns the next certificate to scan. Each certificate is returned several times in a row, so that several
    /// readers scan it concurrently. If no unused certificate is left, a recent one is reused.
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

    /// <summary>Returns a certificate that has been scanned. Half of the time, it is one of the most recent.</summary>
    public Guid PickUsedCertificate()
    {
        lock (_certificates)
        {
            var usedCount = Math.Max(1, _scanCount / ScansPerCertificate);
            var first = Random.Shared.Next(2) == 0 ? 0 : Math.Max(0, usedCount - RecentCertificateCount);
            return _certificates[Random.Shared.Next(first, usedCount)];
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

    private static ImmutableArray<Guid> CreateIds(int count) =>
        [.. Enumerable.Range(0, count).Select(_ => Guid.NewGuid())];

    private static async Task<TestCampaign> CreateCoreAsync(
        Uri server,
        string token,
        string campaign,
        int doorCount,
        bool hasZones,
        CancellationToken cancellationToken
    )
    {
        using var client = new LoadClient([server], 0, new ScanHistory(), token);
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

        TestRules? rules = null;
        if (hasZones)
        {
            rules = TestRules.Create(TimeProvider.System.GetUtcNow());
            await SaveRulesAsync(client, campaign, rules, cancellationToken);
        }

        var venue = new TestCampaign(campaign, token, doorCount, rules);
        await venue.SaveReadersAsync(client, cancellationToken);
        while (venue.NeedsCertificates)
        {
            await venue.CreateCertificateBatchAsync(
                async (path, batch) => await client.SendWithRetryAsync(HttpMethod.Post, path, batch, cancellationToken)
            );
        }

        return venue;
    }

    private static async Task SaveRulesAsync(
        LoadClient client,
        string campaign,
        TestRules rules,
        CancellationToken cancellationToken
    )
    {
        await PutAsync("", new { name = campaign, timeZone = "UTC" });
        await PutAsync($"/ticket-types/{TestRules.StandardType}", new { name = "Standard" });
        await PutAsync($"/ticket-types/{TestRules.VipType}", new { name = "VIP" });
        DateTimeOffset[][] yesterday =
        [
            [rules.DayEnd.AddDays(-2), rules.DayEnd.AddDays(-1)],
        ];
        await PutAsync($"/ticket-types/{TestRules.YesterdayType}", new { name = "Yesterday", windows = yesterday });
        foreach (var zone in TestRules.Zones)
        {
            await PutAsync($"/zones/{zone.Id}", rules.CreateZoneBody(zone));
        }

        Task<JsonElement> PutAsync(string path, object content) =>
            client.SendWithRetryAsync(HttpMethod.Put, $"api/campaigns/{campaign}{path}", content, cancellationToken);
    }

    private async Task SaveReadersAsync(LoadClient client, CancellationToken cancellationToken)
    {
        foreach (var (reader, zone) in _doors.SelectMany(readers => readers.Zip(TestRules.Zones)))
        {
            var body = new Dictionary<string, object> { ["name"] = "Door", ["tally"] = true };
            if (Rules is not null)
            {
                body["zone"] = zone.Id;
                body["direction"] = "both";
                body["supervisor"] = true;
            }

            await client.SendWithRetryAsync(
                HttpMethod.Post,
                $"qrcode/{Slug}/save-reader/{reader}",
                body,
                cancellationToken
            );
        }
    }

    private async Task CreateCertificateBatchAsync(Func<string, object, Task<JsonElement?>> post)
    {
        var batch = CreateIds(BatchSize);
        var response = await post(
            $"api/campaigns/{Slug}/certificates/batch",
            batch.Select(CreateCertificateBody).ToList()
        );
        if (response?.GetProperty("saved").GetInt32() == BatchSize)
        {
            lock (_certificates)
            {
                _certificates.AddRange(batch);
            }
        }
    }

    private Dictionary<string, object> CreateCertificateBody(Guid certificate)
    {
        var body = new Dictionary<string, object> { ["id"] = certificate, ["data"] = new { name = "Ada" } };
        if (Rules is not null)
        {
            body["type"] = GetTicketType(certificate);
        }

        return body;
    }
}
