namespace Actors.Tallying.Tests.Api;

public sealed class EventMoveRouteTests(SharedApiFactory api)
{
    [Fact]
    public async Task Move_RepeatedAndTakenBack_MovesTicketsAndReadersOnce()
    {
        using var campaign = await api.NewCampaignAsync();
        await SetDatesAsync(campaign, "2037-03-17", "2037-03-19");
        var ticket = await IssueAsync(campaign, "2037-03-17", "2037-03-19");
        var reader = await campaign.NewReaderAsync(new { name = "Gate", validity_end = "2037-03-19" });
        var shorter = new { startDate = "2037-04-01", endDate = "2037-04-01" };

        var preview = await PostAsync(campaign, "move/preview", shorter);
        Assert.Equal((1, 1), ((int)preview["certificates"]!, (int)preview["readers"]!));
        Assert.Equal("2037-03-19T23:00:00Z", await GetEndAsync(campaign, ticket));

        await PostAsync(campaign, "move", shorter);
        await PostAsync(campaign, "move", shorter);
        Assert.Equal("2037-04-01T22:00:00Z", await GetEndAsync(campaign, ticket));
        Assert.Equal("2037-04-01T22:00:00Z", await GetEndAsync(campaign, $"/readers/{reader}"));

        await PostAsync(campaign, "move", new { startDate = "2037-03-17", endDate = "2037-03-19" });
        Assert.Equal("2037-03-19T23:00:00Z", await GetEndAsync(campaign, ticket));
        Assert.Equal("2037-03-19T23:00:00Z", await GetEndAsync(campaign, $"/readers/{reader}"));
    }

    [Fact]
    public async Task Move_AfterAPlainPut_MovesOnlyTheTicketsForTheFormerDates()
    {
        using var campaign = await api.NewCampaignAsync();
        await SetDatesAsync(campaign, "2037-03-17", "2037-03-19");
        var earlier = await IssueAsync(campaign, "2037-03-18", "2037-03-18");
        await SetDatesAsync(campaign, "2037-03-18", "2037-03-20");
        var later = await IssueAsync(campaign, "2037-03-18", "2037-03-18");
        await PostAsync(campaign, "move", new { certificates = false });
        Assert.Equal("2037-03-18T23:00:00Z", await GetEndAsync(campaign, earlier));

        await PostAsync(campaign, "move", new { });

        Assert.Equal("2037-03-19T23:00:00Z", await GetEndAsync(campaign, earlier));
        Assert.Equal("2037-03-18T23:00:00Z", await GetEndAsync(campaign, later));
    }

    [Fact]
    public async Task Move_WithAPostponedAnonymisation_MovesItOnce()
    {
        using var campaign = await api.NewCampaignAsync();
        await SetDatesAsync(campaign, "2037-03-17", "2037-03-19");
        var until = new DateOnly(TimeProvider.System.GetUtcNow().Year + 1, 6, 10);
        await campaign.PutAsync("/postponement", new { until });

        await PostAsync(campaign, "move", new { endDate = "2037-03-21" });
        await PostAsync(campaign, "move", new { endDate = "2037-03-21" });

        var moved = (DateTimeOffset)(await campaign.GetAsync("/lifecycle"))["postponedUntil"]!;
        Assert.Equal(new DateTimeOffset(until.AddDays(2), TimeOnly.MinValue, TimeSpan.FromHours(2)), moved);
    }

    private static Task SetDatesAsync(TallyCampaign campaign, string startDate, string endDate) =>
        campaign.PutAsync(
            "",
            new
            {
                name = "Fair",
                startDate,
                endDate,
            }
        );

    /// <returns>The certificate's path below the campaign.</returns>
    private static async Task<string> IssueAsync(TallyCampaign campaign, string validityStart, string validityEnd) =>
        "/certificates/"
        + await campaign.NewCertificateAsync(
            new
            {
                data = new { name = "Ada" },
                validityStart,
                validityEnd,
            }
        );

    private static async Task<string?> GetEndAsync(TallyCampaign campaign, string path) =>
        Times.Format((DateTimeOffset)(await campaign.GetAsync(path))["validityEnd"]!);

    private static async Task<JsonNode> PostAsync(TallyCampaign campaign, string path, object body)
    {
        var url = $"/api/campaigns/{campaign.Slug}/{path}".ToUri();
        using var response = await campaign.StaffClient.PostAsJsonAsync(
            url,
            body,
            TestContext.Current.CancellationToken
        );
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.ReadJsonAsync();
    }
}
