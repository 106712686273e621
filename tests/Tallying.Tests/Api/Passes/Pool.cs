namespace Actors.Tallying.Tests.Api;

/// <summary>An event in Auckland, far from UTC, with season passes, cards and single tickets.</summary>
internal sealed class Pool(TallyCampaign campaign, TimeProvider clock) : IDisposable
{
    private const string ZoneId = "Pacific/Auckland";

    public TallyCampaign Campaign => campaign;

    public DateOnly Today => DateOnly.FromDateTime(TimeZones.Find(ZoneId).ToLocalTime(clock.GetUtcNow()));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<Pool> OpenAsync(TallyApi api, TimeProvider clock)
    {
        var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("", new { name = "Pool", timeZone = ZoneId });
        await campaign.PutAsync("/ticket-types/season", new { policy = "unlimited", isPass = true });
        await campaign.PutAsync("/ticket-types/card", new { policy = "limited", max = 2 });
        await campaign.PutAsync("/ticket-types/single", new { policy = "once" });
        return new(campaign, clock);
    }

    public static DateTimeOffset GetTime(DateOnly day, int hour = 0) =>
        TimeZones.Find(ZoneId).ToInstant(day.ToDateTime(new TimeOnly(hour, 0)));

    /// <param name="days">How many days from today its last day is, or null for no end.</param>
    /// <returns>The path of the ticket.</returns>
    public async Task<string> IssueAsync(string name, string type, int? days, string locale = "en")
    {
        var ticket = new
        {
            data = new { name },
            metadata = new { email = $"{name.ToLowerInvariant()}@example.org", locale },
            type,
            validityEnd = days is { } count ? $"{Today.AddDays(count):O}" : null,
        };
        return $"/certificates/{await campaign.NewCertificateAsync(ticket)}";
    }

    public Task RenewAsync(string ticket, int days) =>
        campaign.PutAsync(
            $"{ticket}/pass/extensions/{Guid.NewGuid()}",
            new { renew = true, lastDay = $"{Today.AddDays(days):O}" }
        );

    public async Task<JsonNode> PostAsync(string path, object? body = null)
    {
        using var content = body is null ? null : JsonContent.Create(body);
        using var response = await campaign.StaffClient.PostAsync(GetUri(path), content, Cancellation);
        response.EnsureSuccessStatusCode();
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        return text.Length == 0 ? new JsonObject() : JsonNode.Parse(text)!;
    }

    public Uri GetUri(string path) => $"/api/campaigns/{campaign.Slug}{path}".ToUri();

    public void Dispose() => campaign.Dispose();
}
