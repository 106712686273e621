namespace Actors.SystemKit;

/// <summary>Reads what the API reports about a test campaign.</summary>
internal sealed class CampaignResults(LoadClient client, string slug)
{
    /// <summary>Reads the whole scan log.</summary>
    public Task<List<LoggedEvent>> ReadEventsAsync(CancellationToken cancellationToken) =>
        ReadFeedAsync<LoggedEvent>("events", cancellationToken);

    /// <summary>Reads the campaign's scans, in the order of the scan log.</summary>
    public async Task<List<StoredScan>> ReadLogAsync(CancellationToken cancellationToken)
    {
        var events = await ReadEventsAsync(cancellationToken);
        return
        [
            .. events
                .Where(row => row.Type != "reorder")
                .Select(row => new StoredScan(row.CertificateId, row.Id, row.GetOutcome(), row.Answer, row.Time)),
        ];
    }

    /// <summary>Reads the event IDs of the campaign's conflicts.</summary>
    public async Task<List<Guid>> ReadConflictsAsync(CancellationToken cancellationToken)
    {
        var conflicts = await ReadFeedAsync<ConflictView>("conflicts", cancellationToken);
        return conflicts.ConvertAll(conflict => conflict.Id);
    }

    /// <summary>Reads the counts by zone ID.</summary>
    public async Task<Dictionary<string, ZoneTotals>> ReadZoneTotalsAsync(CancellationToken cancellationToken)
    {
        var statistics = await GetAsync("statistics", cancellationToken);
        return statistics.GetProperty("zones").Deserialize<Dictionary<string, ZoneTotals>>(JsonSerializerOptions.Web)!;
    }

    /// <summary>Reads all pages of a feed.</summary>
    private async Task<List<T>> ReadFeedAsync<T>(string name, CancellationToken cancellationToken)
    {
        var items = new List<T>();
        var cursor = "";
        while (true)
        {
            var page = await GetAsync($"{name}?limit=1000&cursor={cursor}", cancellationToken);
            var read = page.GetProperty("items").Deserialize<List<T>>(LoggedOutcomes.JsonOptions)!;
            if (read.Count == 0)
            {
                return items;
            }

            items.AddRange(read);
            cursor = page.GetProperty("cursor").GetString();
        }
    }

    private Task<JsonElement> GetAsync(string path, CancellationToken cancellationToken) =>
        client.SendWithRetryAsync(HttpMethod.Get, $"api/campaigns/{slug}/{path}", body: null, cancellationToken);
}
