namespace Actors.Tallying.Tests.Api;

public sealed class SessionStaffApiTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Import_WithoutSessions_IgnoresTheirColumns()
    {
        using var campaign = await api.NewCampaignAsync();

        var result = await PostCsvAsync(campaign, "import", "Name,Date,Session,Time\nAda,03/04/2130,Keynote,noon");

        Assert.DoesNotContain("\"session", result, StringComparison.Ordinal);
        Assert.Equal([null], await ListSessionIdsAsync(campaign));
    }

    [Fact]
    public async Task Export_ImportedWithAnotherDate_MovesTheTicket()
    {
        using var campaign = await api.NewCampaignAsync();
        var sessions = await AddWeeksAsync(campaign, new(2130, 1, 4), count: 2);
        await PostCsvAsync(campaign, "import", "Name,Date\nAda,2130-01-04\nBob,2130-01-11");
        var url = $"/api/campaigns/{campaign.Slug}/attendance.csv?status=all&sessionId={sessions[0]}";

        var export = await campaign.StaffClient.GetStringAsync(url.ToUri(), Cancellation);
        await PostCsvAsync(
            campaign,
            "import?suggestions=true",
            export.Replace("2130-01-04", "2130-01-11", StringComparison.Ordinal)
        );

        Assert.Contains("2130-01-04 14:00–16:00", export, StringComparison.Ordinal);
        Assert.DoesNotContain("Bob", export, StringComparison.Ordinal);
        Assert.Equal([sessions[1], sessions[1]], await ListSessionIdsAsync(campaign));
    }

    [Fact]
    public async Task Batch_WithASession_IssuesATicketThatCannotBeRenewed()
    {
        using var campaign = await api.NewCampaignAsync();
        var sessions = await AddWeeksAsync(campaign, new(2130, 1, 4), count: 1);
        var id = Guid.NewGuid();

        var report = await PostCsvAsync(
            campaign,
            "certificates/batch",
            $"id,data.name,sessionId\n{id},Ada,{sessions[0]}\n,Bob,{Guid.NewGuid()}"
        );
        using var renewal = await campaign.StaffClient.PutAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}/certificates/{id}/pass/extensions/{Guid.NewGuid()}",
            new { renew = true, lastDay = "2131-01-01" },
            Cancellation
        );

        Assert.Contains("event_session_unknown", report, StringComparison.Ordinal);
        Assert.Equal(sessions, await ListSessionIdsAsync(campaign));
        Assert.Equal("validity_from_session", (string?)(await renewal.ReadJsonAsync())["code"]);
    }

    [Theory]
    [InlineData(12, 1, true)]
    [InlineData(12, 4, false)]
    [InlineData(6, 1, false)]
    public async Task Readiness_NearTheEndOfALongSeries_SaysSo(int weeksAgo, int weeksLeft, bool isReported)
    {
        using var campaign = await api.NewCampaignAsync();
        var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);
        await AddWeeksAsync(campaign, today.AddDays(-7 * weeksAgo), weeksAgo + 1 + weeksLeft);

        var findings = await campaign.StaffClient.GetStringAsync(
            $"/api/campaigns/{campaign.Slug}/readiness".ToUri(),
            Cancellation
        );

        Assert.Equal(isReported, findings.Contains("sessions_running_out", StringComparison.Ordinal));
        Assert.Equal(isReported, await IsOnTheStatusPageAsync());
        foreach (var finding in JsonNode.Parse(findings)!["items"]!.AsArray())
        {
            using var dismissed = await campaign.StaffClient.PutAsJsonAsync(
                $"/api/campaigns/{campaign.Slug}/readiness/{finding!["id"]}/dismissal",
                new { fingerprint = (string?)finding["fingerprint"] },
                Cancellation
            );
            dismissed.EnsureSuccessStatusCode();
        }

        Assert.False(await IsOnTheStatusPageAsync());

        async Task<bool> IsOnTheStatusPageAsync()
        {
            var status = await api
                .Services.GetRequiredService<Actors.Api.Operations.StatusService>()
                .ReadStatusAsync(Cancellation);
            return status.Findings.Any(finding => finding.Detail == $"/console/campaigns/{campaign.Slug}/sessions");
        }
    }

    private static async Task<List<string?>> AddWeeksAsync(TallyCampaign campaign, DateOnly first, int count)
    {
        using var response = await campaign.StaffClient.PostAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}/sessions",
            new
            {
                start = $"{first:O}T14:00",
                end = $"{first:O}T16:00",
                repeat = $"FREQ=WEEKLY;COUNT={count}",
            },
            Cancellation
        );
        return [.. (await response.ReadJsonAsync())["items"]!.AsArray().Select(item => (string?)item!["id"])];
    }

    private static async Task<List<string?>> ListSessionIdsAsync(TallyCampaign campaign)
    {
        var list = await campaign.StaffClient.GetFromJsonAsync<JsonNode>(
            $"/api/campaigns/{campaign.Slug}/certificates",
            Cancellation
        );
        return [.. list!["items"]!.AsArray().Select(item => (string?)item!["sessionId"])];
    }

    private static async Task<string> PostCsvAsync(TallyCampaign campaign, string path, string csv)
    {
        using var content = new StringContent(csv, Encoding.UTF8, "text/csv");
        using var response = await campaign.StaffClient.PostAsync(
            $"/api/campaigns/{campaign.Slug}/{path}".ToUri(),
            content,
            Cancellation
        );
        var body = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.IsSuccessStatusCode, body);
        return body;
    }
}
