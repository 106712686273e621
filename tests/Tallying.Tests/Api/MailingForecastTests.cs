namespace Actors.Tallying.Tests.Api;

public sealed class MailingForecastTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Mailings_AboveTheDailyLimit_SayWhenTheyWillEnd()
    {
        await using var smtp = await MailServer.StartAsync();
        await using var api = MailFixture.CreateApi(smtp.Port);
        api.Settings["Mail:MaxPerDay"] = "5";
        using var campaign = await api.NewCampaignAsync();
        foreach (var email in Enumerable.Range(0, 6).Select(number => $"guest{number}@example.org"))
        {
            await campaign.NewCertificateAsync(new { data = new { name = "Ada" }, metadata = new { email } });
        }

        var message = new { subject = "Gala", text = "Hello" };
        using var started = await campaign.StaffClient.PostAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}/mailing",
            message,
            Cancellation
        );
        started.EnsureSuccessStatusCode();
        await api.Clock.SettleAsync();

        var mailing = await campaign.GetAsync("/mailing");
        Assert.Equal(4, (int)mailing["counts"]!["sent"]!);
        Assert.Equal(1, CountDaysToEnd(mailing));

        // The two remaining tickets and the six messages share the next two days.
        var path = $"/messages/{Guid.NewGuid()}";
        await campaign.PutAsync(path, new { message });
        await api.Clock.SettleAsync();
        Assert.Equal(2, CountDaysToEnd(await campaign.GetAsync(path)));

        int CountDaysToEnd(JsonNode progress) =>
            (int)Math.Round(((DateTimeOffset)progress["estimatedEnd"]! - api.Clock.GetUtcNow()).TotalDays);
    }
}
