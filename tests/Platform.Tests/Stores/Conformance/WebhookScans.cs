using Actors.Webhooks;

namespace Actors.Platform.Tests.Stores;

/// <summary>Queues scan events as a webhook's grain does.</summary>
internal static class WebhookScans
{
    /// <summary>Queues all unread scans. Each batch starts from the stored cursors, as after a crash.</summary>
    /// <returns>A field of each first entry that was read, including events that the queue already had.</returns>
    public static async Task<List<string>> QueueAsync(IStorageHarness storage, string id, int limit, string field)
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        var scans = storage.GetService<IWebhookFeed>();
        var hook = (await storage.GetService<WebhookStore>().FindAsync(id, cancellationToken))!;
        var values = new List<string>();
        var unread = await scans.ListUnreadAsync(id, cancellationToken);
        while (!unread.IsEmpty)
        {
            var batch = await scans.ReadAsync(unread, limit, hook.GetCampaigns(), cancellationToken);
            Assert.True(
                await storage.GetService<WebhookQueue>().AddFromFeedAsync(id, hook.Version, batch, cancellationToken)
            );
            var firstEntries = batch.Events.Where(raised => raised.Type == "tally.first_entry");
            values.AddRange(firstEntries.Select(raised => $"{JsonNode.Parse(raised.Body)!["data"]![field]}"));
            unread = await scans.ListUnreadAsync(id, cancellationToken);
            Assert.Equal(batch.Remaining.AsEnumerable(), unread);
        }

        return values;
    }
}
