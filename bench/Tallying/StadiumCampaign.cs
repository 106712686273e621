namespace Actors.Bench.Tallying;

/// <summary>An API process with a campaign of 100,000 tickets, half of which have been used.</summary>
internal sealed class StadiumCampaign : IAsyncDisposable
{
    public const int TicketCount = 100_000;

    private const string Slug = TallyBenchFixture.CampaignSlug;
    private const int ImportBatchSize = 10_000;
    private const int ScanBatchSize = 100;
    private const int ScanningReaderCount = 10;

    private readonly TallyBenchFixture _fixture;
    private readonly StadiumTicket[] _tickets;
    private int _lastUsedIndex = -1;

    private StadiumCampaign(TallyBenchFixture fixture)
    {
        _fixture = fixture;
        var random = new Random(Seed: 1);
        _tickets = [.. Enumerable.Range(0, TicketCount).Select(number => StadiumTicket.Create(number, random))];
    }

    public ApiProcess Api => _fixture.Api;

    public StadiumTicket UsedTicket => _tickets[0];

    /// <param name="publishFolder">The published programs to run, or null for the default ones.</param>
    public static async Task<StadiumCampaign> CreateAsync(string? publishFolder)
    {
        var stadium = new StadiumCampaign(await TallyBenchFixture.StartAsync(ScanningReaderCount, publishFolder));
        try
        {
            await stadium.ImportAsync();
            await stadium.ScanUnusedAsync(TicketCount / 2);
            await stadium.WaitForAttendeeListAsync();
            return stadium;
        }
        catch
        {
            await stadium.DisposeAsync();
            throw;
        }
    }

    /// <summary>Creates a reader that holds the attendees' names, and returns the URL of its page.</summary>
    public async Task<Uri> AddReaderAsync()
    {
        var body = new { enable_tallying = true, offline_roster = true };
        using var response = await _fixture.Client.PostAsJsonAsync($"/qrcode/{Slug}/save-reader/", body);
        var saved = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>();
        return new(saved.GetProperty("data").GetProperty("url").GetString()!);
    }

    /// <summary>Creates another campaign on the same API process, with as many readers.</summary>
    public Task<TallyBenchFixture> CreateOtherCampaignAsync() => _fixture.SpreadOverCampaignsAsync(1);

    public StadiumTicket TakeUnusedTicket() => _tickets[Interlocked.Increment(ref _lastUsedIndex)];

    public Task<string> TakeUnusedQrTextAsync() => ReadQrTextAsync(TakeUnusedTicket());

    public async Task<string> ReadQrTextAsync(StadiumTicket ticket)
    {
        var read = await _fixture.Client.GetFromJsonAsync<JsonElement>($"/qrcode/{Slug}/get-certificate/{ticket.Id}");
        return read.GetProperty("data").GetProperty("qrcode_text").GetString()!;
    }

    /// <summary>Checks attendees in at other doors, as fast as possible.</summary>
    public Task ScanUnusedAsync(int count) =>
        Task.Run(() =>
        {
            using var load = new TallyLoad(_fixture);
            load.MeasureSyncs(ScanBatchSize, TimeSpan.MaxValue, count, _ => TakeUnusedTicket().Id);
        });

    /// <summary>Restarts the API process, which empties its caches.</summary>
    public Task RestartAsync() => _fixture.RestartAsync();

    public ValueTask DisposeAsync() => _fixture.DisposeAsync();

    private async Task ImportAsync()
    {
        foreach (var batch in _tickets.Chunk(ImportBatchSize))
        {
            var rows = batch.Select(ticket => new
            {
                id = ticket.Id,
                data = new { name = ticket.Name },
                metadata = new { email = ticket.Email, reference = ticket.Reference },
            });
            using var response = await _fixture.Client.PostAsJsonAsync(
                $"/api/campaigns/{Slug}/certificates/batch",
                rows
            );
            response.EnsureSuccessStatusCode();
        }
    }

    /// <summary>Waits for the background job that indexes the scans. It would otherwise slow the first phone.</summary>
    private async Task WaitForAttendeeListAsync()
    {
        using var client = Api.CreateClient();
        await Poll.UntilAsync(
            async () =>
            {
                using var response = await client.GetAsync($"/api/campaigns/{Slug}/certificates");
                return response.IsSuccessStatusCode;
            },
            CancellationToken.None
        );
    }
}
