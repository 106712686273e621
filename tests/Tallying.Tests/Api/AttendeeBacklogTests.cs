namespace Actors.Tallying.Tests.Api;

[Slow]
public sealed class AttendeeBacklogTests
{
    private const int BacklogSize = AttendanceIndex.MaxCatchUpBacklog + 1;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task AttendeeListsAndExports_WithALargeIndexBacklog_CatchUpOrReturn503()
    {
        await using var api = new TallyApi
        {
            ConfigureServices = services => services.GetSettings<TallyingOptions>().AttendeeListTimeout = TimeSpan.Zero,
        };
        using var campaign = await api.NewCampaignAsync();
        var path = $"/api/campaigns/{campaign.Slug}";
        await api.FreezeAttendeeListAsync(campaign.Slug);
        await api.ExecuteSqlAsync(
            $"""
            WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < {BacklogSize})
            INSERT INTO tally_certificate
              (certificate, campaign, change, code, version, revoked, data, metadata, qr_text)
            SELECT randomblob(16), '{campaign.Slug}', n, '', 1, false, '[]', '[]', '' FROM numbers;
            UPDATE log_head SET place = {BacklogSize} WHERE name = 'certificates'
            """
        );

        string[] routes = ["certificates", "attendance", "attendance.csv", "attendance.xlsx"];
        foreach (var route in routes)
        {
            using var refused = await campaign.StaffClient.GetAsync($"{path}/{route}".ToUri(), Cancellation);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);
            Assert.Equal("attendee_list_updating", (string?)(await refused.ReadJsonAsync())["code"]);
        }

        api.Services.GetRequiredService<IOptions<TallyingOptions>>().Value.AttendeeListTimeout = Poll.Timeout;
        await api.UnfreezeAttendeeListAsync();

        var list = await campaign.StaffClient.GetFromJsonAsync<JsonNode>($"{path}/certificates", Cancellation);
        Assert.Equal(BacklogSize, (int)list!["total"]!);
    }
}
