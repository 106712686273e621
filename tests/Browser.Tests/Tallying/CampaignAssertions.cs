namespace Actors.Browser.Tests.Tallying;

internal static class CampaignAssertions
{
    /// <summary>
    /// Waits until the scan log has this many entries that are not undone. On a slow machine, a phone may withdraw a
    /// question that the API has admitted, and record the entry itself.
    /// </summary>
    public static Task ExpectEntriesAsync(this CampaignClient campaign, int count)
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        string[] log = [];
        async Task<bool> HasEntriesAsync()
        {
            var rows = await campaign.ReadEventsAsync(cancellationToken);
            log = [.. rows.Select(row => $"{row.GetProperty("type")} {row.GetOutcome()}")];
            return log.Count(line => line == "seen first") - log.Count(line => line == "undo undone") == count;
        }

        return Poll.UntilAsync(
            HasEntriesAsync,
            () => $"Expected {count} entries in: {string.Join(", ", log)}",
            TimeSpan.FromMilliseconds(200),
            cancellationToken
        );
    }
}
