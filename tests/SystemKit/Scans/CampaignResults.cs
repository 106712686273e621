namespace Actors.SystemKit;

/// <summary>Reads what the API reports about a test campaign.</summary>
internal sealed class CampaignResults(LoadClient client, string slug)
{
    /// <summary>Reads the campaign's scans, in the order of the scan log.</summary>
    public async Task<List<StoredScan>> ReadLogAsync(CancellationToken cancellationToken)
    {
        var events = await ReadListAsync("events", cancellationToken);
        return
        [
            .. events
                .Where(row => row.GetProperty("type").GetString() != "reorder")
                .Select(row => new StoredScan(
                    row.GetProperty("certificateId").GetGuid(),
                    row.GetProperty("eventId").GetGuid(),
                    row.GetProperty("outcome").GetString()!,
                    row.TryGetProperty("answer", out var answer) ? answer.GetString() : null,
                    row.GetProperty("time").GetDateTimeOffset()
                )),
        ];
    }

    /// <summary>Reads the event IDs of the campaign's conflicts.</summary>
    public async Task<List<Guid>> ReadConflictsAsync(CancellationToken cancellationToken)
    {
        var conflicts = await ReadListAsync("conflicts", cancellationToken);
        return conflicts.ConvertAll(conflict => conflict.GetProperty("eventId").GetGuid());
    }

    /// <summary>Reads the counts by zone ID.</summary>
    public async Task<Dictionary<string, ZoneTotals>> ReadZoneTotalsAsync(CancellationToken cancellationToken)
    {
        var statistics = await GetAsync("statistics", cancellationToken);
        return statistics.GetProperty("zones").Deserialize<Dictionary<string, ZoneTotals>>(JsonSerializerOptions.Web)!;
    }

    /// <summary>Reads all pages of a list.</summary>
    /// <param name="name">The last segment of the route, which is also the name of the list in its response.</param>
    public async Task<List<JsonElement>> ReadListAsync(string name, CancellationToken cancellationToken)
    {
        var items = new List<JsonElement>();
        var cursor = "";
        while (true)
        {
            var page = await GetAsync($"{name}?limit=1000&cursor={cursor}", cancellationToken);
            items.AddRange(page.GetProperty(name).EnumerateArray());
            if (!page.GetProperty("more").GetBoolean())
            {
                return items;
            }

            cursor = page.GetProperty("cursor").GetString();
        }
    }

    private Task<JsonElement> GetAsync(string path, CancellationToken cancellationToken) =>
        client.SendWithRetryAsync(HttpMethod.Get, $"api/campaigns/{slug}/{path}", body: null, cancellationToken);
}
