namespace Actors.SystemTests.Upgrades;

/// <summary>
/// Every call that the upgrade test makes to the current version's own API. When a route changes, adapt this class, and
/// return what version 1.0.0 returned. The other classes call only version 1.0.0, links that it issued, and the
/// protocols of other people's clients, so they must not change.
/// </summary>
internal sealed class CurrentApi(JsonClient admin)
{
    private const string CampaignPath = "/api/campaigns/fair";

    /// <summary>Waits until the silo serves requests, and the attendee list is up to date.</summary>
    public Task WaitUntilAvailableAsync() => admin.WaitUntilAvailableAsync($"{CampaignPath}/attendance");

    public async Task<JsonNode> GetStatisticsAsync()
    {
        var statistics = (await admin.GetAsync($"{CampaignPath}/statistics")).AsObject();
        var outcomes = ListObjects(statistics["breakdown"])
            .GroupBy(GetOutcome, StringComparer.Ordinal)
            .ToDictionary(rows => rows.Key, rows => rows.Sum(row => (long)row["count"]!), StringComparer.Ordinal);
        statistics["outcomes"] = JsonSerializer.SerializeToNode(outcomes);
        statistics.Remove("answers");
        statistics.Remove("breakdown");
        Rename(statistics, "checkIns", "certificates");
        foreach (var counts in ListObjects(statistics["hours"]).Concat(ListObjects(statistics["readers"])))
        {
            Rename(counts, "checkIns", "first");
        }

        await RestoreReaderUuidsAsync(statistics["readers"]!);
        return statistics;
    }

    public async Task<JsonNode> GetLogAsync()
    {
        var log = (await admin.GetAsync($"{CampaignPath}/events?limit=1000"))["items"]!;
        foreach (var row in ListObjects(log))
        {
            row["outcome"] = GetOutcome(row);
            row.Remove("effect");
            row.Remove("conflictReason");
            Rename(row, "id", "eventId");
        }

        await RestoreReaderUuidsAsync(log);
        return log;
    }

    public async Task<JsonNode> GetConflictsAsync()
    {
        var conflicts = (await admin.GetAsync($"{CampaignPath}/conflicts"))["items"]!;
        foreach (var conflict in ListObjects(conflicts))
        {
            Rename(conflict, "id", "eventId");
        }

        return conflicts;
    }

    public async Task<int> CountArrivedAsync() => (int)(await admin.GetAsync($"{CampaignPath}/attendance"))["came"]!;

    public async Task<int> CountAttendeesAsync() =>
        (int)(await admin.GetAsync($"{CampaignPath}/certificates"))["total"]!;

    public async Task ImportAsync(string csv)
    {
        using var file = new StringContent(csv);
        await admin.PostAsync($"{CampaignPath}/import", file);
    }

    public Task NotifyAsync(string user, string id) =>
        admin.PostAsync(
            "/api/notifications",
            new
            {
                id,
                user,
                origin = "permits",
                summary = id,
            }
        );

    public async Task<HttpStatusCode> SignInAsync(HttpClient browser, string email, string password)
    {
        using var form = new FormUrlEncodedContent([new("email", email), new("password", password)]);
        using var response = await browser.PostAsync(new Uri(admin.Address, "/console/sign-in/password"), form);
        return response.StatusCode;
    }

    public async Task<HttpStatusCode> OpenConsoleAsync(HttpClient browser)
    {
        using var response = await browser.GetAsync(new Uri(admin.Address, "/console/campaigns"));
        return response.StatusCode;
    }

    private static IEnumerable<JsonObject> ListObjects(JsonNode? array) =>
        array!.AsArray().Select(item => item!.AsObject());

    private static string GetOutcome(JsonObject row) => row.Deserialize<JsonElement>().GetOutcome();

    private static void Rename(JsonObject row, string name, string formerName)
    {
        row[formerName] = row[name]!.DeepClone();
        row.Remove(name);
    }

    /// <summary>Version 1.0.0 showed administrators each reader's UUID instead of its public ID.</summary>
    private async Task RestoreReaderUuidsAsync(JsonNode rows)
    {
        var readers = ListObjects(rows).ToLookup(row => (Guid)row["readerId"]!);
        foreach (var reader in readers.Where(group => group.Key != Guid.Empty))
        {
            var link = await admin.GetAsync($"{CampaignPath}/readers/{reader.Key}/link");
            foreach (var row in reader)
            {
                row["readerId"] = new Uri((string)link["url"]!).Segments[^1];
            }
        }
    }
}
