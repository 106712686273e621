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

    public Task<JsonNode> GetStatisticsAsync() => admin.GetAsync($"{CampaignPath}/statistics");

    public async Task<JsonNode> GetLogAsync() => (await admin.GetAsync($"{CampaignPath}/events?limit=1000"))["events"]!;

    public async Task<JsonNode> GetConflictsAsync() =>
        (await admin.GetAsync($"{CampaignPath}/conflicts"))["conflicts"]!;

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
}
