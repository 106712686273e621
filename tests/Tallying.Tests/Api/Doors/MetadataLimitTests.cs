namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the rate limit on a reader's requests for ticket metadata, which prevents bulk extraction.</summary>
public sealed class MetadataLimitTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ReadMetadata_MoreTicketsThanTheLimit_IsRefusedAndAudited()
    {
        using var campaign = await api.NewCampaignAsync();
        var (reader, otherReader) = (await campaign.NewReaderAsync(), await campaign.NewReaderAsync());
        var tickets = await Task.WhenAll(Enumerable.Range(0, 120).Select(_ => campaign.NewCertificateAsync()));
        var excess = await campaign.NewCertificateAsync();
        // Scanning a ticket must not exempt it from the limit, because an attacker could submit fake scans in bulk.
        await campaign.SyncAsync(reader, new { events = new[] { TallyCampaign.CreateScan(excess) } });
        foreach (var ticket in tickets.Prepend(tickets[0]).Append(tickets[0]))
        {
            Assert.Equal("12", (string?)(await TallyCampaign.ReadDataAsync(await ReadAsync(reader, ticket)))["seat"]);
        }

        var refused = await ReadAsync(reader.Replace("-", "", StringComparison.Ordinal), excess);

        Assert.Equal(HttpStatusCode.TooManyRequests, refused.StatusCode);
        Assert.InRange(refused.Headers.RetryAfter!.Delta!.Value.TotalSeconds, 1, 60);
        await TallyCampaign.AssertErrorAsync(refused, HttpStatusCode.TooManyRequests, "too_many_reads");
        await TallyCampaign.ReadDataAsync(await ReadAsync(otherReader, excess));
        var audit = (await campaign.StaffClient.WaitForAuditRecordAsync("metadata over the limit")).ToJsonString();
        Assert.Contains(await campaign.GetPublicIdAsync(reader), audit, StringComparison.Ordinal);
        Assert.DoesNotContain(reader, audit, StringComparison.Ordinal);

        Task<HttpResponseMessage> ReadAsync(string by, string ticket) =>
            campaign.AnonymousClient.GetAsync(
                $"/qrcode/{campaign.Slug}/read-metadata/{by}?certificate={ticket}".ToUri(),
                Cancellation
            );
    }
}
